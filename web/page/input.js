// Input events. The program listens only on the canvas and uses raw wheel deltas. This script forwards drags that leave
// the canvas, converts wheel deltas to notches, and lets the wheel and swipes scroll the parent page of an iframe.
//
// The program sets on window.raftariumHost:
//   interrupted()      called when the system cancels all presses, so that none counts as a click.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const canvas = () => document.querySelector('canvas');

  // ---- The mouse

  const bits = [1, 4, 2, 8, 16]; // maps MouseEvent.button to its bit in MouseEvent.buttons
  let held = 0;                  // bitmask of buttons pressed on the canvas
  let at = {};                   // last mouse position

  addEventListener('mousedown', (event) => {
    at = { clientX: event.clientX, clientY: event.clientY };
    if (event.target === canvas()) held |= bits[event.button];
  }, true);
  for (const type of ['mousemove', 'mouseup']) {
    addEventListener(type, (event) => {
      at = { clientX: event.clientX, clientY: event.clientY };
      if (!held || !canvas()) return;
      // During a drag outside the page, the document receives the events.
      if (event.target !== canvas()) canvas().dispatchEvent(new MouseEvent(type, event));
      if (type === 'mouseup') held &= ~bits[event.button];
      else if (held & ~event.buttons) interrupt(); // we missed the mouseup
    }, true);
  }

  // On macOS, Control-click acts as a right click. On other systems, no button is held during this event.
  addEventListener('contextmenu', (event) => {
    if (event.target !== canvas() || !(held & 1)) return;
    interrupt();
    for (const type of ['mousedown', 'mouseup']) canvas().dispatchEvent(new MouseEvent(type, { ...at, button: 2 }));
  }, true);

  // ---- System interruptions

  function interrupt() {
    if (host.interrupted) host.interrupted();
    held = 0;
  }
  addEventListener('blur', (event) => { if (event.target === window) interrupt(); });
  document.addEventListener('visibilitychange', () => { if (document.hidden) interrupt(); });
  addEventListener('touchcancel', interrupt, { passive: true, capture: true });

  // ---- Swipes

  // In an iframe, the browser may use a touch to scroll the parent page. The program prevents that for the touches it
  // needs; see viz/app/devices_js.go.
  const framed = window.parent !== window;
  document.documentElement.classList.toggle('framed', framed);
  addEventListener('pointercancel', (event) => { if (event.pointerType === 'touch') interrupt(); }, true);

  // ---- The wheel

  let converted = null; // our synthetic event, which must pass through

  // In an iframe, the wheel scrolls the parent page unless the program marks the event as used. We then capture the
  // wheel briefly, so the page doesn't jump when a list reaches its end.
  const keepMillis = 400;
  let lastUsed = -Infinity;

  // isMagnified reports whether a pinch has enlarged the page. Pinching back may leave the scale slightly above 1.
  const isMagnified = () => window.visualViewport?.scale > 1.01;

  addEventListener('wheel', (event) => {
    if (event === converted || event.target !== canvas()) return;
    event.stopImmediatePropagation();
    if (event.ctrlKey) return; // browser zoom
    if (isMagnified()) return; // the user needs the wheel to reach the rest of the page
    const { deltaMode } = event; // Firefox uses lines if this is read before the deltas
    const notches = (delta, wheelDelta) => {
      if (deltaMode === WheelEvent.DOM_DELTA_LINE) return delta / 3;
      if (deltaMode === WheelEvent.DOM_DELTA_PAGE) return delta * 10;
      // Pixels per notch vary between systems, but a wheelDelta of 120 is always one notch.
      return wheelDelta ? -wheelDelta / 120 : delta / 100;
    };
    // The mouse may not have moved since the page opened, so report its position first.
    canvas().dispatchEvent(new MouseEvent('mousemove', event));
    converted = new WheelEvent('wheel', {
      clientX: event.clientX, clientY: event.clientY, shiftKey: event.shiftKey, cancelable: true,
      deltaX: notches(event.deltaX, event.wheelDeltaX), deltaY: notches(event.deltaY, event.wheelDeltaY),
    });
    converted.framed = framed;
    canvas().dispatchEvent(converted);
    if (converted.used) lastUsed = event.timeStamp;
    if (!framed || event.timeStamp - lastUsed < keepMillis) event.preventDefault();
  }, { passive: false, capture: true });
})();
