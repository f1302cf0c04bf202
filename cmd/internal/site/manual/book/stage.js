// Divides a slide between its picture and its words, so that the picture becomes as large as it can. present.css has the layouts.
(() => {
  'use strict';

  // The smallest texts of a picture have 12 pixels, and need 16 on a screen of 1024 x 768.
  const legibleScale = 16 / 12;

  // A layout with a lower weight must give a larger picture to be chosen, because its words or its picture have less room.
  // Only a still picture has its variant for phones at hand, which is the last resort for a high one with many words.
  const layouts = [
    { name: 'above', weight: 1 },
    { name: 'beside half', weight: 0.98 },
    { name: 'beside', weight: 0.96 },
    { name: 'beside half compact', weight: 0.7 },
    { name: 'beside compact', weight: 0.68 },
  ];

  // shrinkWords makes the font of a long text smaller until the text fits, but at most by half. It returns that factor.
  function shrinkWords(stage) {
    const words = stage.querySelector('.words');
    for (let percent = 100; ; percent -= 5) {
      words.style.setProperty('--shrink', percent / 100);
      if (words.scrollHeight <= words.clientHeight || percent === 50) return percent / 100;
    }
  }

  // tryLayout gives the stage a layout, and returns a number that is higher for a better one.
  function tryLayout(stage, { name, weight }) {
    stage.dataset.layout = name;
    const shrink = shrinkWords(stage);
    const svg = [...stage.querySelectorAll('.figure svg')].find((variant) => variant.getClientRects().length > 0);
    const scale = svg?.getScreenCTM()?.a ?? 0;
    const bonus = scale >= legibleScale ? 2 : 1;
    return bonus * scale * weight * shrink ** 2;
  }

  // arrange chooses the best layout for the present contents of the stage.
  function arrange(stage) {
    const hasWords = stage.querySelector('.words *, .now') !== null;
    const candidates = hasWords ? layouts : layouts.slice(0, 1);
    const scores = candidates.map((layout) => tryLayout(stage, layout));
    tryLayout(stage, candidates[scores.indexOf(Math.max(...scores))]);
  }

  // cropFilm lets the pictures in an element show only the box in which any of their frames draws.
  function cropFilm(element) {
    for (const svg of element.querySelectorAll('svg[data-used]')) {
      svg.dataset.whole ??= svg.getAttribute('viewBox');
      svg.setAttribute('viewBox', svg.dataset.used);
    }
  }

  function uncropFilm(element) {
    for (const svg of element.querySelectorAll('svg[data-whole]')) svg.setAttribute('viewBox', svg.dataset.whole);
  }

  // cropStill cuts off the room that a copy of a picture keeps for the other frames of its film. The copy must be in the page.
  function cropStill(picture) {
    const margin = 4;
    for (const variant of picture.querySelectorAll('span')) {
      const svg = variant.firstElementChild;
      if (!svg.querySelector(':scope > .drawing')) {
        const drawing = document.createElementNS(svg.namespaceURI, 'g');
        drawing.classList.add('drawing');
        drawing.append(...[...svg.children].slice(1)); // the first one is the background
        svg.replaceChildren(drawing);
      }

      variant.style.display = 'block'; // a hidden element has no box
      const { x, y, width, height } = svg.firstElementChild.getBBox();
      variant.style.display = '';
      svg.setAttribute('viewBox', [x - margin, y - margin, width + 2 * margin, height + 2 * margin].join(' '));
    }
  }

  window.raftariumStage = { arrange, shrinkWords, cropFilm, uncropFilm, cropStill };
})();
