// Plays a puzzle in the place of its picture. Until the click, the page loads nothing of the visualizer.
(() => {
  'use strict';

  // A browser loads no WebAssembly from a file, and the visualizer's own page explains that.
  if (location.protocol === 'file:') return;

  const smallWindow = matchMedia('(max-width: 40rem), (max-height: 30rem)');
  let running = null; // the dialog of the one puzzle that runs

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

  // passFocus lets the keys reach the puzzle once it is drawn, unless the reader has gone elsewhere meanwhile.
  async function passFocus(frame) {
    const isReady = await frame.contentWindow.raftarium?.ready.catch(() => false); // the frame shows its own errors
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
      if (running !== dialog) return; // another puzzle has closed this one, and has the focus
      running = null;
      poster.focus({ preventScroll: !isOutOfView(poster) });
    });
  }

  // storedBookmarks returns the reader's progress by the name of the scenario. The visualizer's library stores it.
  function storedBookmarks() {
    try {
      return JSON.parse(localStorage.getItem('raftarium.course'))?.lessons ?? {};
    } catch {
      return {}; // storage is forbidden, or the text is damaged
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
  addEventListener('storage', markSolved); // the frame of a puzzle, or another tab, has stored something
  addEventListener('pageshow', markSolved); // the page has loaded, or the reader has come back to it

  // A phone that was turned during the puzzle has laid the page out anew.
  function isOutOfView(element) {
    const { top, bottom } = element.getBoundingClientRect();
    return bottom < 0 || top > innerHeight;
  }
})();
