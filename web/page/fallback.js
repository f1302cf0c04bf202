// This inline script runs after the others, and does nothing unless the loader failed to load.
//
// Some hosts serve a directory's index page without the trailing slash, so the browser looks for scripts in the parent
// directory. A redirect could loop on such hosts, so we fix the URL in place and retry.
(() => {
  'use strict';
  if (window.raftariumHost) return;
  const original = location.href;
  const scripts = [...document.querySelectorAll('script[data-build], script[src^="wasm_exec."]')];

  // Other pages' scripts await raftarium.ready. The loader replaces this stub.
  let settle;
  const ready = new Promise((resolve) => { settle = resolve; });
  ready.catch(() => {}); // avoid an unhandled rejection; the overlay shows the error
  window.raftarium = { ready };

  function giveUp() {
    const title = 'raftarium cannot be loaded.';
    const text = 'One of the scripts is missing or damaged. The site may be incomplete. Reload the page to try again.';
    document.getElementById('loader').className = 'failed';
    document.getElementById('loader-title').textContent = title;
    const box = document.getElementById('loader-text');
    box.setAttribute('role', 'alert');
    box.textContent = text;
    settle(Promise.reject(new Error(title + ' ' + text)));
  }

  // loadAgain reloads a script, and resolves once it has run or failed.
  const loadAgain = (script) => new Promise((done) => {
    const copy = document.createElement('script');
    for (const { name, value } of script.attributes) copy.setAttribute(name, value);
    copy.async = false; // run in order
    copy.onload = copy.onerror = done;
    script.replaceWith(copy);
  });

  const mayBeFolder = location.protocol.startsWith('http') && !/(\/|\.html?)$/.test(location.pathname);
  if (!mayBeFolder) {
    giveUp();
    return;
  }
  history.replaceState(history.state, '', location.origin + location.pathname + '/' + location.search + location.hash);
  Promise.all(scripts.map(loadAgain)).then(() => {
    if (window.raftariumHost) {
      settle(window.raftarium.ready);
      return;
    }
    history.replaceState(history.state, '', original);
    giveUp();
  });
})();
