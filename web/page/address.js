
// Keeps the current run in the page's URL.
//
// Firefox records every URL in its history, even with replaceState, so we don't update the URL just because time has
// passed. Instead, sessionStorage holds the latest position for reloads, Back and Forward.
//
// window.raftariumHost provides:
//   hash()             returns the URL fragment, or else the site's initial run, or "". The format is "s=" and a
//                      scenario (base64url of raw deflate, or percent-encoded text) and "at=" and a time, joined
//                      by "&". Package internal/format/link encodes and decodes it.
//   setHash(text, visit)  sets the fragment. If visit is true, it adds a history entry; otherwise calls are
//                      throttled.
//   keepHash(text)     records a later position in the same run. It's written to the URL only when the page loses
//                      focus, for example because the user is about to copy the URL.
//   setTitle(text)     sets the title of the run's history entry.
//   cover(on)          adds a history entry while the library covers the run, so that Back closes the library. The
//                      entry keeps the run's URL.
//   address()          returns the URL without its fragment.
//   manual(page)       returns the URL of a manual page (by default the front page), or "" if the site has no
//                      manual. Pass "" for the manual's directory.
//   presenting()       reports whether the URL selects presentation mode.
// The program sets:
//   navigated(text)    receives hash() after Back, Forward or an edit. If it isn't set, the page reloads.
//   covered(on)        closes the library after Back, and reopens it after Forward.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const { start, manual } = document.currentScript.dataset;
  const shown = () => location.hash.slice(1);

  // ---- Playback position

  const key = 'raftarium.position ' + location.pathname;

  // position is {hash, later}: the run whose fragment is hash has since played on to later.
  let position = storedPosition();

  // storedPosition returns null for a freshly opened link, which should open at its own position.
  function storedPosition() {
    const [navigation] = performance.getEntriesByType('navigation');
    if (!navigation || navigation.type === 'navigate') return null;
    try {
      return JSON.parse(sessionStorage.getItem(key));
    } catch {
      return null;
    }
  }

  function setPosition(value) {
    position = value;
    try {
      sessionStorage.setItem(key, JSON.stringify(value));
    } catch {
      // Storage is blocked or full, so a reload will resume at the last action or pause.
    }
  }

  const hasPlayedOn = () => position !== null && position.hash === shown();

  // ---- Writing

  let pending = null;  // the fragment waiting to be written
  // Browsers reject more than about 100 URL changes in 30 s, so we wait 400 ms between changes.
  let throttled = false;
  let belowCover = null; // the current fragment, if Forward leads to the library's entry

  function write(text, method) {
    if (belowCover !== null) belowCover = method === 'replaceState' ? text : null;
    if (hasPlayedOn()) setPosition(null);
    try {
      history[method](null, '', text ? '#' + text : location.pathname + location.search);
    } catch (e) {
      console.warn('raftarium: the address cannot be changed:', e);
    }
  }

  // catchUp flushes the latest position to the URL.
  function catchUp() {
    if (pending !== null) write(pending, 'replaceState');
    else if (hasPlayedOn()) write(position.later, 'replaceState');
    pending = null;
  }

  function writeThrottled() {
    throttled = pending !== null;
    if (!throttled) return;
    setTimeout(writeThrottled, 400);
    catchUp();
  }

  const setHash = (text, visit) => {
    if (visit) {
      catchUp();
      write(String(text), 'pushState');
      return;
    }
    pending = String(text);
    if (!throttled) writeThrottled();
  };
  const keepHash = (text) => {
    if (pending !== null) pending = text;
    else if (text !== shown()) setPosition({ hash: shown(), later: text });
  };
  addEventListener('blur', (event) => { if (event.target === window) catchUp(); });
  // A reload has already picked its URL by now, so save the position under that URL.
  addEventListener('pagehide', () => {
    if (pending !== null) setPosition({ hash: shown(), later: pending });
  });

  // ---- The library's history entry

  const coverState = 'library';

  // cover is {hash, leaving, waiting} while the library's entry is current, and null otherwise. URL changes belong to
  // the run's entry, so they queue up in waiting.
  let cover = null;
  const enterCover = (hash) => { cover = { hash, leaving: false, waiting: [] }; };
  // outsideCover wraps a function so that calls are deferred while the library's entry is current.
  const outsideCover = (change) => function attempt(...args) {
    if (cover) cover.waiting.push(() => attempt(...args));
    else change(...args);
  };

  function pushCover() {
    catchUp();
    try {
      history.pushState(coverState, '');
      enterCover(shown());
    } catch (e) {
      console.warn('raftarium: the history cannot be changed:', e);
    }
  }

  host.setHash = outsideCover(setHash);
  host.keepHash = outsideCover(keepHash);
  host.setTitle = outsideCover((text) => { document.title = text; });
  host.cover = (on) => {
    if (cover && cover.leaving) {
      cover.waiting.push(() => host.cover(on));
    } else if (on && !cover) {
      pushCover();
    } else if (!on && cover) {
      cover.leaving = true;
      history.back();
    }
  };

  // leaveCover reports whether the navigation merely closed the library.
  function leaveCover() {
    const { hash, leaving, waiting } = cover;
    cover = null;
    if (!leaving) host.covered(false);
    if (shown() !== hash) return false;
    belowCover = hash;
    for (const change of waiting) change();
    return true;
  }

  // ---- Reading

  host.hash = () => (hasPlayedOn() ? position.later : shown()) || start || '';
  host.address = () => location.href.split('#')[0];
  host.manual = (page = 'index.html') => (manual ? manual + page : '');
  host.presenting = () => /(^|&)(amp;)*present(=1)?(&|[^\w=]*$)/.test(pending === null ? host.hash() : pending);

  // popstate fires immediately, before the program can overwrite the URL.
  addEventListener('popstate', (event) => {
    pending = null;
    const from = belowCover;
    belowCover = null;
    if (cover && leaveCover()) return;
    if (event.state === coverState && from !== null) {
      enterCover(from);
      host.covered(true);
      return;
    }
    if (host.navigated) host.navigated(host.hash());
  });
  addEventListener('hashchange', () => { if (!host.navigated) location.reload(); });
})();
