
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
//   address()          returns the address before its "#".
//   manual(page)       returns the address of a page of the manual, by default the first, or
//                      "" if the site has none. The page "" is the manual's folder.
//   presenting()       reports whether the address selects the presentation mode.
// The program sets:
//   navigated(text)    receives hash() after Back, Forward or an edit. Without it, the page
//                      reloads.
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

  let pending = null;  // the address after the "#" that waits for the end of a rest
  let resting = false; // browsers refuse more than about 100 changes in 30 s

  function write(text, method) {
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

  function writeAndRest() {
    resting = pending !== null;
    if (!resting) return;
    setTimeout(writeAndRest, 400);
    catchUp();
  }

  host.setHash = (text, visit) => {
    if (visit) {
      catchUp();
      write(String(text), 'pushState');
      return;
    }
    pending = String(text);
    if (!resting) writeAndRest();
  };
  host.keepHash = (text) => {
    if (pending !== null) pending = text;
    else if (text !== shown()) setPosition({ hash: shown(), later: text });
  };
  addEventListener('blur', (event) => { if (event.target === window) catchUp(); });
  // A reload has chosen its address before this event, so that address must keep its position.
  addEventListener('pagehide', () => {
    if (pending !== null) setPosition({ hash: shown(), later: pending });
  });

  // ---- Reading

  host.hash = () => (hasPlayedOn() ? position.later : shown()) || start || '';
  host.address = () => location.href.split('#')[0];
  host.manual = (page = 'index.html') => (manual ? manual + page : '');
  host.presenting = () => /(^|&)present(=1)?(&|$)/.test(pending === null ? host.hash() : pending);

  // popstate comes at once, before the program can write its own address again.
  addEventListener('popstate', () => {
    pending = null;
    if (host.navigated) host.navigated(host.hash());
  });
  addEventListener('hashchange', () => { if (!host.navigated) location.reload(); });
})();
