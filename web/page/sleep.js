// Suspends the program's animation frames while nothing can change.
//
// Ebitengine captures window.requestAnimationFrame at startup and calls it at the end of each frame. We give it a
// wrapper that holds the request back while the page is asleep.
//
// window.raftariumHost provides:
//   sleep(on)          suspends or resumes frames. The program calls it from each of its functions and listeners.
//                      This script wakes the program for changes that it only polls for during a frame.
//   withSleep(start)   calls start, which must start the program, and returns its result.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const ownRequest = window.requestAnimationFrame;
  const request = ownRequest.bind(window);

  let asleep = false;
  let frame = null; // the callback being held until we wake

  host.withSleep = (start) => {
    window.requestAnimationFrame = (run) => {
      if (asleep) frame = run;
      else request(run);
    };
    try {
      return start();
    } finally {
      window.requestAnimationFrame = ownRequest; // don't affect other scripts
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

  // Moving to a screen with a different pixel ratio doesn't resize the window.
  function watchRatio() {
    wake();
    matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', watchRatio, { once: true });
  }
  watchRatio();
})();
