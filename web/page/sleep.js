// The page sleeps while nothing can change: the program then gets no frames.
//
// Ebitengine asks for the next frame at the end of each one, with the requestAnimationFrame that it took
// from the window at its start. So it gets a function of ours, which keeps the request back during the sleep.
//
// window.raftariumHost provides:
//   sleep(on)          stops the frames, or continues them. The program calls it in each of its
//                      functions and listeners. This script wakes it for the things that it
//                      reads only in a frame.
//   withSleep(start)   calls start, which must start the program, and returns its result.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const ownRequest = window.requestAnimationFrame;
  const request = ownRequest.bind(window);

  let asleep = false;
  let frame = null; // the program's request that waits for the end of the sleep

  host.withSleep = (start) => {
    window.requestAnimationFrame = (run) => {
      if (asleep) frame = run;
      else request(run);
    };
    try {
      return start();
    } finally {
      window.requestAnimationFrame = ownRequest; // other scripts must get their frames
    }
  };

  host.sleep = (on) => {
    asleep = on;
    if (asleep || frame === null) return;
    request(frame);
    frame = null;
  };

  const wake = () => host.sleep(false);
  for (const type of ['resize', 'drop', 'visibilitychange', 'pageshow']) addEventListener(type, wake, true);
  for (const query of ['(prefers-color-scheme: dark)', '(prefers-reduced-motion: reduce)']) {
    matchMedia(query).addEventListener('change', wake);
  }

  // A window that moves to a screen with another pixel ratio keeps its size.
  function watchRatio() {
    wake();
    matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', watchRatio, { once: true });
  }
  watchRatio();
})();
