// Shows glossary definitions as tooltips, so that the reader doesn't have to leave the chapter.
(() => {
  'use strict';

  const box = document.createElement('div');
  box.id = 'definition';
  box.setAttribute('role', 'tooltip');
  box.hidden = true;
  document.querySelector('main').append(box);

  let shown = null; // the word whose tooltip is open
  let closing = 0; // timer ID

  function show(word) {
    hide();
    shown = word;
    word.setAttribute('aria-describedby', box.id);
    box.textContent = word.dataset.definition;
    box.hidden = false;

    // Put the box below the word if it fits. The link may wrap across lines.
    const gap = 6;
    const lines = [...word.getClientRects()];
    const fitsBelow = lines.at(-1).bottom + gap + box.offsetHeight <= innerHeight;
    const line = fitsBelow ? lines.at(-1) : lines[0];
    const top = fitsBelow ? line.bottom + gap : line.top - gap - box.offsetHeight;
    const rightmost = document.documentElement.clientWidth - box.offsetWidth - gap;
    box.style.top = `${scrollY + top}px`;
    const left = scrollX + Math.max(Math.min(line.left, rightmost), gap);
    box.style.left = `min(${left}px, 100% - ${box.offsetWidth + gap}px)`; // stays on screen if the window narrows
  }

  function hide() {
    clearTimeout(closing);
    shown?.removeAttribute('aria-describedby');
    shown = null;
    box.hidden = true;
  }

  // Give the mouse time to move from the word into the box.
  function hideSoon(event) {
    if (event.pointerType === 'mouse') closing = setTimeout(hide, 200);
  }

  for (const word of document.querySelectorAll('a[data-definition]')) {
    word.addEventListener('pointerenter', (event) => {
      if (event.pointerType === 'mouse') show(word);
    });
    word.addEventListener('pointerleave', hideSoon);
    word.addEventListener('focus', () => show(word));
    word.addEventListener('blur', hide);
    word.addEventListener('click', (event) => {
      const opensAnotherTab = event.ctrlKey || event.metaKey || event.shiftKey;
      if (opensAnotherTab) return;
      event.preventDefault();
      show(word);
    });
  }
  box.addEventListener('pointerenter', () => clearTimeout(closing));
  box.addEventListener('pointerleave', hideSoon);

  addEventListener('pointerdown', (event) => {
    if (!event.target.closest('a[data-definition], #definition')) hide();
  });
  // Hide on rotation, or the box's old position could widen the page.
  matchMedia('(orientation: portrait)').addEventListener('change', hide);
  addEventListener('keydown', (event) => {
    if (event.key === 'Escape') hide();
  });
})();
