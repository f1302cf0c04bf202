// Replaces a puzzle's screenshot with the visualizer, which isn't loaded until the reader clicks.
(() => {
  'use strict';

  // WebAssembly can't load from file: URLs. Keep the plain link, whose target explains that.
  if (location.protocol === 'file:') return;

  const smallWindow = matchMedia('(max-width: 40rem), (max-height: 30rem)');
  let running = null; // the running puzzle's dialog, if any

  function play(puzzle) {
    running?.close();
    const dialog = puzzle.querySelector('dialog');
    running = dialog;

    const frame = document.createElement('iframe');
    frame.title = dialog.getAttribute('aria-label');
    frame.src = puzzle.dataset.address;
    frame.addEventListener('load', () => passFocus(frame));
    dialog.prepend(frame);

    if (smallWindow.matches) {
      dialog.showModal();
    } else {
      puzzle.scrollIntoView({ block: 'nearest' });
      dialog.show();
    }
    frame.focus({ preventScroll: true });
  }

  // passFocus focuses the puzzle's canvas once it's ready, unless the reader has moved on.
  async function passFocus(frame) {
    const isReady = await frame.contentWindow.raftarium?.ready.catch(() => false); // the iframe shows its own errors
    if (isReady && document.activeElement === frame) frame.contentDocument.querySelector('canvas').focus({ preventScroll: true });
  }

  for (const puzzle of document.querySelectorAll('.puzzle')) {
    const poster = puzzle.querySelector('.poster');
    const dialog = puzzle.querySelector('dialog');
    poster.setAttribute('role', 'button');

    poster.addEventListener('click', (event) => {
      const opensAnotherTab = event.ctrlKey || event.metaKey || event.shiftKey;
      if (opensAnotherTab) return;
      event.preventDefault();
      play(puzzle);
    });
    poster.addEventListener('keydown', (event) => {
      if (event.key !== ' ') return;
      event.preventDefault();
      play(puzzle);
    });

    dialog.querySelector('.close').addEventListener('click', () => dialog.close());
    dialog.addEventListener('close', () => {
      dialog.querySelector('iframe').remove();
      if (running !== dialog) return; // another puzzle replaced this one and has focus
      running = null;
      poster.focus({ preventScroll: !isOutOfView(poster) });
    });
  }

  // storedBookmarks returns the progress saved by the visualizer's library, keyed by scenario name.
  function storedBookmarks() {
    try {
      return JSON.parse(localStorage.getItem('raftarium.course'))?.lessons ?? {};
    } catch {
      return {}; // storage is blocked, or the data is corrupt
    }
  }

  function markSolved() {
    const bookmarks = storedBookmarks();
    for (const puzzle of document.querySelectorAll('.puzzle')) {
      const isSolved = bookmarks[puzzle.dataset.name]?.done === true;
      puzzle.querySelector('.unsolved').hidden = isSolved;
      puzzle.querySelector('.solved').hidden = !isSolved;
    }
  }
  addEventListener('storage', markSolved); // a puzzle's iframe or another tab saved something
  addEventListener('pageshow', markSolved); // the page has loaded, or the reader has come back to it

  // Rotating a phone during a puzzle reflows the page, which can move it out of view.
  function isOutOfView(element) {
    const { top, bottom } = element.getBoundingClientRect();
    return bottom < 0 || top > innerHeight;
  }
})();
