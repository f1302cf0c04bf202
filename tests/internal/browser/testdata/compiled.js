// Hands the loader a program that is already compiled. The tab that opened this one keeps it: see keeper_test.go.
// Pages of other origins can't reach that tab, so they download the program as usual.
(() => {
  const keeper = top.opener;
  if (!keeper || self.origin !== 'KEEPER_ORIGIN') return;

  const { fetch } = window;
  let program;
  window.fetch = async (name, options) => {
    if (!String(name).endsWith('.wasm')) return fetch(name, options);
    program = keeper.compiled(new URL(name, location.href).href);
    return new Response('\0', { headers: { 'Content-Type': 'application/wasm', 'Content-Encoding': 'br' } });
  };
  WebAssembly.instantiateStreaming = async (_, imports) => ({ instance: await WebAssembly.instantiate(await program, imports) });
})();
