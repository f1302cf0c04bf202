// The probe lets a test observe the page in a browser without a remote control: see probe_test.go.
// It posts a report several times a second. The reply may name an address to open.
(() => {
  'use strict';
  const report = { page: location.search, ready: false, failure: '', pointer: null };
  let started = false;
  raftarium.ready.then(() => { started = true; }, () => {});
  addEventListener('mousemove', (event) => { report.pointer = { x: event.clientX, y: event.clientY }; }, true);

  // A toast may come and go between two reports.
  report.announced = [];
  const status = document.getElementById('status');
  new MutationObserver(() => report.announced.push(status.textContent)).observe(status, { childList: true });

  function node(element) {
    const { x, y, width, height } = element.getBoundingClientRect();
    const label = element.getAttribute('aria-label') || element.textContent;
    return { id: element.dataset.id, label, x, y, w: width, h: height };
  }

  async function post() {
    const loader = document.getElementById('loader');
    if (loader.className === 'failed') {
      report.failure = loader.innerText;
    } else if (started) {
      report.ready = true;
      report.width = innerWidth;
      report.hash = location.hash;
      // After a change of size, the program needs a frame for its new layout.
      for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
      raftarium.mirror();
      report.state = JSON.parse(raftarium.state());
      report.nodes = [...document.querySelectorAll('#nodes [data-id]')].map(node);
    }
    const reply = await fetch('probe', { method: 'POST', body: JSON.stringify(report) });
    const address = await reply.text();
    if (address) location.assign(address);
  }

  const repeat = () => post().finally(() => setTimeout(repeat, 200));
  repeat();
})();
