
// requestProgram requests the WebAssembly in a compressed form. A host that does not compress it
// still has the file with the suffix .gz, and then the body of the response is a gzip stream.
//
// The loader and the service worker both contain this function. So the worker requests the file that
// the browser has just cached.
async function requestProgram(name) {
  if (typeof DecompressionStream === 'function') {
    const head = await fetch(name, { method: 'HEAD' });
    if (!head.ok || !head.headers.has('Content-Encoding')) {
      const packed = await fetch(name + '.gz');
      // Some hosts answer with a page in place of a missing file.
      if (packed.ok && !/html/i.test(packed.headers.get('Content-Type'))) return packed;
    }
  }
  return fetch(name);
}
