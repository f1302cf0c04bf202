
// The clipboard, the file dialog and new tabs, all of which need a user gesture.
//
// The program handles input on the next frame, which is soon enough for Chromium and Firefox. But WebKit allows copying
// only during the input event, or in a timer that the event starts and that fires within a second.
//
// window.raftariumHost provides:
//   copy(text)         copies text to the clipboard; resolves to whether that worked.
//   choose(input)      opens a file input's dialog.
//   browse(address)    opens a URL in a new tab.
(() => {
  'use strict';
  const host = window.raftariumHost;

  // ---- Timers that inherit a user gesture

  const delays = [0, 20, 40, 70, 100, 150, 200, 300, 400, 500, 600, 700, 800, 900]; // in ms
  let timers = [];  // pending timers, in order
  let waiting = []; // callbacks for the next timer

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

  // withGesture calls run from the last input event's next timer, or immediately if none is left.
  function withGesture(run) {
    if (timers.length > 0) waiting.push(run);
    else run();
  }

  // ---- The clipboard

  // copyByCommand copies with the legacy execCommand and reports success. It works even without HTTPS, as in a
  // classroom.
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
      input.showPicker(); // WebKit allows this for a few seconds, even outside a timer
    } catch {
      withGesture(() => input.click()); // older browsers
    }
  };

  // ---- New tabs

  host.browse = (address) => withGesture(() => window.open(address, '_blank', 'noopener,noreferrer'));
})();
