
// The address of the page contains the run.
//
// Firefox adds each address to its history, also one that replaces another. The address of a playing
// run therefore stays the same while only time passes. The session's storage keeps the newest
// position for a reload, Back and Forward.
//
// window.raftariumHost provides:
//   hash()             returns the address after its "#", or else the initial run of the
//                      site: "s=" and a scenario (base64url of raw deflate, or
//                      percent-encoded text), "at=" and a time, joined by "&"; "" for
//                      neither. Package web/link encodes and decodes it.
//   setHash(text, visit)  sets the address after the "#". With visit, it is a new entry in
//                      the history. Other frequent calls are merged.
//   keepHash(text)     keeps a later position of the same run. The address gets it only
//                      when the user leaves the page, for example to copy the address.
//   setTitle(text)     sets the title of the run's entry in the history.
//   cover(on)          gives the library an entry in the history while it covers the run, so
//                      that Back closes it. The entry has the address of the run.
//   address()          returns the address before its "#".
//   manual(page)       returns the address of a page of the manual, by default the first, or
//                      "" if the site has none. The page "" is the manual's folder.
//   presenting()       reports whether the address selects the presentation mode.
// The program sets:
//   navigated(text)    receives hash() after Back, Forward or an edit. Without it, the page
//                      reloads.
//   covered(on)        closes the library after Back, and opens it again after Forward.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const { start, manual } = document.currentScript.dataset;
  const shown = () => location.hash.slice(1);

  // ---- The position of a playing run

  const key = 'raftarium.position ' + location.pathname;

  // position is {hash, later}: the run with the address hash has played on to later.
  let position = storedPosition();

  // storedPosition returns null for a link that was just opened, because a link means its own moment.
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
      // Storage is forbidden or full. A reload then continues at the last action or pause.
    }
  }

  const hasPlayedOn = () => position !== null && position.hash === shown();

  // ---- Writing

  let pending = null;  // the address after the "#" that waits to be written
  // Browsers refuse more than about 100 changes of the address in 30 s. So after a change, the next one
  // waits for 400 ms, and throttled is true for that time.
  let throttled = false;
  let belowCover = null; // the present address, if Forward leads to the library's entry

  function write(text, method) {
    if (belowCover !== null) belowCover = method === 'replaceState' ? text : null;
    if (hasPlayedOn()) setPosition(null);
    try {
      history[method](null, '', text ? '#' + text : location.pathname + location.search);
    } catch (e) {
      console.warn('raftarium: the address cannot be changed:', e);
    }
  }

  // catchUp puts the newest position into the address.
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
  // A reload has chosen its address before this event, so that address must keep its position.
  addEventListener('pagehide', () => {
    if (pending !== null) setPosition({ hash: shown(), later: pending });
  });

  // ---- The entry of the library

  const coverState = 'library';

  // cover is null outside the library's entry. Inside, changes of the address belong to the entry below, so
  // they wait: {hash, leaving, waiting}.
  let cover = null;
  const enterCover = (hash) => { cover = { hash, leaving: false, waiting: [] }; };
  // outsideCover wraps a change of the address, so that it waits while the library's entry is the present one.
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

  // leaveCover reports whether the step in the history has only left the library.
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
  host.presenting = () => /(^|&)present(=1)?(&|$)/.test(pending === null ? host.hash() : pending);

  // popstate comes at once, before the program can write its own address again.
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
