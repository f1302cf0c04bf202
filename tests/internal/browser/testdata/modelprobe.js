// This probe reports on the model of a chapter, as probe.js does on the visualizer. A node is a piece of the picture,
// a side of the switch, or the whole model with its position as the label.
(() => {
  'use strict';
  const figure = document.querySelector('[data-model]');
  const report = { page: figure.dataset.model, failure: '', pointer: null };
  addEventListener('mousemove', (event) => { report.pointer = { x: event.clientX, y: event.clientY }; }, true);
  addEventListener('error', (event) => { report.failure = event.message; });

  function node(id, element, label) {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { id, label, x, y, w: width, h: height };
  }

  async function post() {
    scrollBy(0, figure.getBoundingClientRect().top);
    report.ready = Boolean(figure.dataset.position);
    report.width = innerWidth;
    report.announced = [figure.querySelector('[role=status]')?.textContent ?? ''];
    report.nodes = [
      node('model', figure, figure.dataset.position),
      ...[...figure.querySelectorAll('.rules button')].map((button) => node(`rule${button.value}`, button)),
      ...[...figure.querySelectorAll('.live > [data-key]')].map((piece) => node(piece.dataset.key, piece)),
    ];
    const reply = await fetch('/probe', { method: 'POST', body: JSON.stringify(report) });
    const address = await reply.text();
    if (address) location.assign(address);
  }

  const repeat = () => post().finally(() => setTimeout(repeat, 200));
  repeat();
})();
