
// requestProgram fetches the WebAssembly, compressed if possible. If the host doesn't compress it, we fetch the .gz
// file instead, and the response body is a gzip stream.
//
// The loader and the service worker both include this function, so the worker requests the same file that the browser
// has just cached.
async function requestProgram(name) {
  if (typeof DecompressionStream === 'function') {
    const head = await fetch(name, { method: 'HEAD' });
    if (!head.ok || !head.headers.has('Content-Encoding')) {
      const packed = await fetch(name + '.gz');
      // Some hosts serve an HTML page for a missing file.
      if (packed.ok && !/html/i.test(packed.headers.get('Content-Type'))) return packed;
    }
  }
  return fetch(name);
}
