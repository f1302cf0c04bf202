// Replaces a puzzle's screenshot with the visualizer, which isn't loaded until the reader clicks. It also applies the
// progress that the visualizer has saved to the puzzles and to the links that play a chapter as a lesson.
(() => {
  'use strict';

  // WebAssembly can't load from file: URLs. Keep the plain link, whose target explains that.
  if (location.protocol === 'file:') return;

  const smallWindow = matchMedia('(max-width: 40rem), (max-height: 30rem)');
  let running = null; // the running puzzle's dialog, if any

  // play starts a puzzle. hash is the position to continue from after a reload.
  function play(puzzle, hash) {
    running?.close();
    const dialog = puzzle.querySelector('dialog');
    running = dialog;

    const frame = document.createElement('iframe');
    frame.title = dialog.getAttribute('aria-label');
    const address = new URL(puzzle.dataset.address, location.href);
    if (hash) address.hash = hash;
    frame.src = address;
    frame.addEventListener('load', () => passFocus(frame));
    dialog.prepend(frame);

    if (smallWindow.matches || hasHistoryEntry) {
      dialog.showModal();
      if (!hasHistoryEntry) addHistoryEntry(puzzle);
    } else {
      puzzle.scrollIntoView({ block: 'nearest' });
      dialog.show();
    }
    frame.focus({ preventScroll: true });
  }

  // A puzzle that fills the window looks like a page of its own, so it gets a history entry, and Back closes it.
  let hasHistoryEntry = false;

  function addHistoryEntry(puzzle) {
    history.scrollRestoration = 'manual'; // the old position is wrong if the reader rotates the phone
    history.pushState({ puzzle: puzzle.dataset.name }, '');
    hasHistoryEntry = true;
  }

  addEventListener('popstate', () => {
    setTimeout(() => { history.scrollRestoration = 'auto'; });
    if (!hasHistoryEntry) return;
    hasHistoryEntry = false;
    running?.close();
  });

  // After a reload, the puzzle that was running continues with the reader's moves.
  const positionKey = `raftarium.puzzle ${location.pathname}`;

  function keepPosition() {
    const frame = running?.querySelector('iframe');
    const position = frame && {
      name: frame.closest('.puzzle').dataset.name,
      hash: frame.contentWindow.raftariumHost?.hash?.() || new URL(frame.src).hash, // it may still be loading
    };
    try {
      sessionStorage.setItem(positionKey, JSON.stringify(position ?? null));
    } catch {
      // Storage is blocked, so a reload will start the puzzle again.
    }
  }
  addEventListener('pagehide', keepPosition);
  document.addEventListener('visibilitychange', keepPosition); // a phone may discard a hidden page without pagehide

  // storedPosition returns null on a fresh visit, which should open the chapter at its own address.
  function storedPosition() {
    if (performance.getEntriesByType('navigation')[0]?.type === 'navigate') return null;
    try {
      return JSON.parse(sessionStorage.getItem(positionKey));
    } catch {
      return null;
    }
  }

  function continueAfterReload() {
    const { name, hash } = storedPosition() ?? { name: history.state?.puzzle };
    const puzzle = [...document.querySelectorAll('.puzzle')].find((p) => p.dataset.name === name);
    if (!puzzle) return;
    hasHistoryEntry = history.state?.puzzle === name;
    puzzle.scrollIntoView({ block: 'center' });
    play(puzzle, hash);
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
      if (hasHistoryEntry) history.back();
      poster.focus({ preventScroll: !isOutOfView(poster) });
    });
  }

  continueAfterReload();

  // storedBookmarks returns the progress saved by the visualizer's library, keyed by scenario name.
  function storedBookmarks() {
    try {
      return JSON.parse(localStorage.getItem('raftarium.course'))?.lessons ?? {};
    } catch {
      return {}; // storage is blocked, or the data is corrupt
    }
  }

  function showProgress() {
    const bookmarks = storedBookmarks();
    for (const link of document.querySelectorAll('.chapter a[href*="#open="]')) {
      const name = new URLSearchParams(link.hash.slice(1)).get('open');
      const { step, done } = bookmarks[name] ?? {};
      const resumes = Number.isInteger(step) && step > 1 && !done; // as in the library, a finished lesson starts again
      link.hash = resumes ? `open=${name}&step=${step}` : `open=${name}`;
    }
    for (const puzzle of document.querySelectorAll('.puzzle')) {
      const isSolved = bookmarks[puzzle.dataset.name]?.done === true;
      puzzle.querySelector('.unsolved').hidden = isSolved;
      puzzle.querySelector('.solved').hidden = !isSolved;
    }
  }
  addEventListener('storage', showProgress); // a puzzle's iframe or another tab saved something
  addEventListener('pageshow', showProgress); // the page has loaded, or the reader has come back to it

  // Rotating a phone during a puzzle reflows the page, which can move it out of view.
  function isOutOfView(element) {
    const { top, bottom } = element.getBoundingClientRect();
    return bottom < 0 || top > innerHeight;
  }
})();
