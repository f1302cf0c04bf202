// Fills the screen with one figure, and lets the keys of a presenter's remote go through its beats.
(() => {
  'use strict';

  // A modal dialog keeps the focus. It cannot go to full screen itself, so the element inside it does.
  const dialog = document.createElement('dialog');
  dialog.className = 'presenting';
  dialog.setAttribute('aria-label', 'Presentation of a figure');
  dialog.innerHTML = '<div class="presentation" tabindex="-1" autofocus><button type="button" class="close">Close</button></div>';
  document.querySelector('main').append(dialog);
  const presentation = dialog.firstElementChild;

  // The figure moves into the dialog with its choices, and so keeps its state and its listeners.
  let shown = null; // {element, gap, top}: its stand-in on the page, and its distance from the top of the window

  const visibleFigure = () => [...presentation.querySelectorAll('figure')].find((figure) => figure.offsetParent);
  const choices = () => [...presentation.querySelectorAll('[type=radio]')];

  function open(figure) {
    const element = figure.closest('.runs') ?? figure;
    const { top, height } = element.getBoundingClientRect();
    const gap = document.createElement('div');
    gap.style.height = `${height}px`;
    shown = { element, gap, top };
    element.replaceWith(gap);
    presentation.prepend(element);
    presentation.classList.remove('blank');

    dialog.showModal();
    presentation.requestFullscreen?.().catch(() => {}); // without it, the dialog still fills the window
    figure.dispatchEvent(new Event('rewind'));
  }

  async function putBack() {
    const { element, gap, top } = shown;
    presentation.querySelectorAll('figure').forEach((figure) => figure.dispatchEvent(new Event('hold')));
    gap.replaceWith(element);
    if (document.fullscreenElement) await document.exitFullscreen(); // until then, the page takes no focus

    scrollBy(0, element.getBoundingClientRect().top - top);
    [...element.querySelectorAll('.present')].find((button) => button.offsetParent)?.focus({ preventScroll: true });
  }

  // go moves one beat on (direction 1) or back (direction -1). Past an end of a run, it takes the neighbouring choice.
  function go(direction) {
    if (presentation.querySelector('.loading')) return;
    const button = visibleFigure().querySelector(direction > 0 ? '.next:not(.restarts)' : '.back');
    if (button && button.getAttribute('aria-disabled') !== 'true') {
      button.click();
    } else {
      choices()[choices().findIndex((radio) => radio.checked) + direction]?.click();
    }
  }

  const directions = { PageDown: 1, ArrowRight: 1, ArrowDown: 1, ' ': 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1 };

  function pressKey(event) {
    const pressesControl = event.key === ' ' && event.target.matches('button, summary, [type=checkbox]');
    if (event.ctrlKey || event.metaKey || event.altKey || pressesControl) return;

    const direction = directions[event.key];
    const blanks = event.code === 'KeyB' || event.code === 'Period'; // remotes send the keys of an American keyboard
    const startsShow = event.key === 'F5'; // a remote sends it too, and must not reload the page
    if (!direction && !blanks && !startsShow) return;
    event.preventDefault();
    event.stopPropagation(); // the slider and the buttons have their own use for the arrows
    if (event.repeat) return;

    if (blanks || presentation.matches('.blank')) {
      presentation.classList.toggle('blank');
    } else if (direction) {
      go(direction);
    }
  }

  for (const button of document.querySelectorAll('figure .present')) {
    button.addEventListener('click', () => open(button.closest('figure')));
  }
  addEventListener('keydown', (event) => { if (dialog.open) pressKey(event); }, { capture: true });
  presentation.querySelector('.close').addEventListener('click', () => dialog.close());
  presentation.addEventListener('pointerdown', () => presentation.classList.remove('blank'));
  dialog.addEventListener('close', putBack);

  // In full screen, the browser takes Escape for itself.
  document.addEventListener('fullscreenchange', () => {
    if (!document.fullscreenElement) dialog.close();
  });
})();
