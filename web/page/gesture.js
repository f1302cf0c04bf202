
// The clipboard, the file dialog and new tabs, which a browser allows only after a click or a key.
//
// The program handles input in the next frame. That is soon enough for Chromium and Firefox. WebKit
// allows a copy only during the input event, or in a timer that starts there and fires within a second.
//
// window.raftariumHost provides:
//   copy(text)         puts a text on the clipboard; returns a promise of whether it is there.
//   choose(input)      opens the dialog of an input element for files.
//   browse(address)    opens a web page in a new tab.
(() => {
  'use strict';
  const host = window.raftariumHost;

  // ---- Timers with the rights of an input event

  const delays = [0, 20, 40, 70, 100, 150, 200, 300, 400, 500, 600, 700, 800, 900]; // in ms
  let timers = [];  // those that have not fired, in order
  let waiting = []; // the functions for the next timer

  function fire() {
    timers.shift();
    const due = waiting;
    waiting = [];
    for (const run of due) run();
  }

  for (const type of ['mouseup', 'touchend', 'keydown']) {
    addEventListener(type, (event) => {
      if (!event.isTrusted) return;
      timers.forEach((id) => clearTimeout(id));
      timers = delays.map((delay) => setTimeout(fire, delay));
    }, { capture: true, passive: true });
  }

  // withGesture calls a function in a timer of the last input event, or at once if none is left.
  function withGesture(run) {
    if (timers.length > 0) waiting.push(run);
    else run();
  }

  // ---- The clipboard

  // copyByCommand reports whether it has copied. The old command also works on a page without
  // https, as in a classroom.
  function copyByCommand(text) {
    let filled = false;
    const fill = (event) => {
      event.clipboardData.setData('text/plain', text);
      event.preventDefault();
      filled = true;
    };
    addEventListener('copy', fill, true);
    document.execCommand('copy');
    removeEventListener('copy', fill, true);
    return filled;
  }

  async function copyByAnyMeans(text) {
    if (copyByCommand(text)) return true;
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch (e) {
      console.info('raftarium: not copied:', e.message);
      return false;
    }
  }

  host.copy = (text) => new Promise((resolve) => {
    if (copyByCommand(text)) resolve(true);
    else withGesture(() => resolve(copyByAnyMeans(text)));
  });

  // ---- The file dialog

  host.choose = (input) => {
    try {
      input.showPicker(); // WebKit allows it for some seconds, and also outside a timer
    } catch {
      withGesture(() => input.click()); // an older browser
    }
  };

  // ---- New tabs

  host.browse = (address) => withGesture(() => window.open(address, '_blank', 'noopener,noreferrer'));
})();
