// Saves a figure's current image as SVG or PNG.
(() => {
  'use strict';

  const pngScale = 3; // enough to fill a 1920 x 1080 slide without blurring

  // Browsers stretch text to its layout width, but many other programs don't, so use fonts whose natural widths are
  // close.
  const fonts = "Arial, Helvetica, 'Liberation Sans', 'DejaVu Sans Condensed', sans-serif";

  const modelStyles = [
    'fill', 'fill-opacity', 'opacity', 'stroke', 'stroke-width', 'stroke-opacity', 'stroke-dasharray', 'stroke-dashoffset',
    'stroke-linecap', 'stroke-linejoin', 'font-size', 'font-weight', 'text-anchor',
  ];

  // copyOfModel copies a model's drawing without the controls, inlining the model.css styles as attributes.
  function copyOfModel(figure) {
    const live = figure.querySelector('svg.live');
    const svg = live.cloneNode(true);
    const originals = live.querySelectorAll('*');
    svg.querySelectorAll('*').forEach((shape, i) => {
      const style = getComputedStyle(originals[i]);
      shape.removeAttribute('style');
      for (const name of modelStyles) shape.setAttribute(name, style.getPropertyValue(name));
    });
    for (const control of svg.querySelectorAll('[data-slider], [data-to]')) control.parentNode.remove();
    for (const halo of svg.querySelectorAll('.halo text')) halo.parentNode.appendChild(halo.cloneNode(true)).setAttribute('stroke', 'none');

    const paper = figure.querySelector('.paper');
    svg.insertBefore(paper.cloneNode(), svg.firstChild).setAttribute('fill', getComputedStyle(paper).fill);
    for (const side of ['width', 'height']) svg.setAttribute(side, live.viewBox.baseVal[side]);
    return svg;
  }

  // pictureOf returns a self-contained copy of the visible image, with the caption as its title.
  function pictureOf(figure) {
    const shown = [...figure.querySelectorAll('.figure svg')].find((variant) => variant.getClientRects().length > 0);
    const svg = figure.dataset.model ? copyOfModel(figure) : shown.cloneNode(true);
    const sentence = figure.querySelector('.now > :not([aria-hidden=true]), .outcome .live')?.textContent;
    const title = document.createElementNS(svg.namespaceURI, 'title');
    title.textContent = sentence || figure.querySelector('.figure').getAttribute('aria-label');
    svg.prepend(title);
    svg.setAttribute('font-family', fonts);
    return svg;
  }

  const textOf = (svg) => `<?xml version="1.0" encoding="UTF-8"?>\n${new XMLSerializer().serializeToString(svg)}\n`;

  const formats = {
    svg: async (svg) => new Blob([textOf(svg)], { type: 'image/svg+xml' }),

    png: async (svg) => {
      const image = new Image();
      image.src = `data:image/svg+xml,${encodeURIComponent(textOf(svg))}`;
      await image.decode();

      const canvas = document.createElement('canvas');
      canvas.width = pngScale * image.naturalWidth;
      canvas.height = pngScale * image.naturalHeight;
      canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
      return new Promise((resolve) => canvas.toBlob(resolve));
    },
  };

  const figures = [...document.querySelectorAll('figure')];

  // nameOf returns a name such as "lesson-8-figure-2-step-3", so that a film's files sort in order.
  function nameOf(figure) {
    const page = decodeURIComponent(location.pathname.split('/').pop()).replace(/\.html$/, '');
    const name = `${page}-figure-${figures.indexOf(figure) + 1}`;
    const step = figure.querySelector('.count')?.textContent.match(/\d+/);
    return step ? `${name}-step-${step[0]}` : name;
  }

  async function save(figure, format) {
    figure.player?.hold?.();
    const link = document.createElement('a');
    link.download = `${nameOf(figure)}.${format}`;
    link.href = URL.createObjectURL(await formats[format](pictureOf(figure)));
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 10000);
  }

  const menus = [...document.querySelectorAll('figure .save')];
  for (const menu of menus) {
    const figure = menu.closest('figure');
    const summary = menu.querySelector('summary');
    summary.addEventListener('click', () => figure.player?.hold?.());
    menu.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || !menu.open) return;
      event.preventDefault();
      menu.open = false;
      summary.focus();
    });
    for (const button of menu.querySelectorAll('button')) {
      button.addEventListener('click', () => {
        menu.open = false;
        summary.focus({ preventScroll: true });
        save(figure, button.value);
      });
    }
  }

  addEventListener('click', (event) => {
    for (const menu of menus) {
      if (!menu.contains(event.target)) menu.open = false;
    }
  });
})();
