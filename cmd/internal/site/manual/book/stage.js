// Lays out a slide's image and text to make the image as large as possible. The layouts are defined in present.css.
(() => {
  'use strict';

  // An image's smallest text is 12 pixels, and must reach 16 on a 1024 x 768 screen.
  const legibleScale = 16 / 12;

  // More cramped layouts have lower weights, so they win only by giving a larger image. The compact ones use the phone
  // variant, which only still images have, as a last resort for a tall image with a lot of text.
  const layouts = [
    { name: 'above', weight: 1 },
    { name: 'beside half', weight: 0.98 },
    { name: 'beside', weight: 0.96 },
    { name: 'beside half compact', weight: 0.7 },
    { name: 'beside compact', weight: 0.68 },
  ];

  // shrinkWords reduces the font size until the text fits, by at most half, and returns the scale factor.
  function shrinkWords(stage) {
    const words = stage.querySelector('.words');
    for (let percent = 100; ; percent -= 5) {
      words.style.setProperty('--shrink', percent / 100);
      if (words.scrollHeight <= words.clientHeight || percent === 50) return percent / 100;
    }
  }

  // tryLayout applies a layout and returns its score. Higher is better.
  function tryLayout(stage, { name, weight }) {
    stage.dataset.layout = name;
    const shrink = shrinkWords(stage);
    const svg = [...stage.querySelectorAll('.figure svg')].find((variant) => variant.getClientRects().length > 0);
    const scale = svg?.getScreenCTM()?.a ?? 0;
    const bonus = scale >= legibleScale ? 2 : 1;
    return bonus * scale * weight * shrink ** 2;
  }

  // arrange applies the best layout for the current slide.
  function arrange(stage) {
    const hasWords = stage.querySelector('.words *, .now') !== null;
    const candidates = hasWords ? layouts : layouts.slice(0, 1);
    const scores = candidates.map((layout) => tryLayout(stage, layout));
    tryLayout(stage, candidates[scores.indexOf(Math.max(...scores))]);
  }

  // cropFilm crops the images in element to the area that their frames draw in.
  function cropFilm(element) {
    for (const svg of element.querySelectorAll('svg[data-used]')) {
      svg.dataset.whole ??= svg.getAttribute('viewBox');
      svg.setAttribute('viewBox', svg.dataset.used);
    }
  }

  function uncropFilm(element) {
    for (const svg of element.querySelectorAll('svg[data-whole]')) svg.setAttribute('viewBox', svg.dataset.whole);
  }

  // cropStill trims the space that a copied image reserved for its film's other frames. The copy must be in the DOM.
  function cropStill(picture) {
    const margin = 4;
    for (const variant of picture.querySelectorAll('span')) {
      const svg = variant.firstElementChild;
      if (!svg.querySelector(':scope > .drawing')) {
        const drawing = document.createElementNS(svg.namespaceURI, 'g');
        drawing.classList.add('drawing');
        drawing.append(...[...svg.children].slice(1)); // skip the background
        svg.replaceChildren(drawing);
      }

      variant.style.display = 'block'; // hidden elements can't be measured
      const { x, y, width, height } = svg.firstElementChild.getBBox();
      variant.style.display = '';
      svg.setAttribute('viewBox', [x - margin, y - margin, width + 2 * margin, height + 2 * margin].join(' '));
    }
  }

  window.raftariumStage = { arrange, shrinkWords, cropFilm, uncropFilm, cropStill };
})();
