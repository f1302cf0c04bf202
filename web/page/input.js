// Input events. The program listens only to the canvas, and uses the wheel's distances directly.
// This script adds the end of presses outside the canvas, converts the wheel to notches, and lets
// the wheel and swipes scroll the page around a frame.
//
// The program sets on window.raftariumHost:
//   interrupted()      called when the system has ended all presses, so that none of them
//                      counts as a click.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const canvas = () => document.querySelector('canvas');

  // ---- The mouse

  const bits = [1, 4, 2, 8, 16]; // the bits of the buttons in MouseEvent.buttons
  let held = 0;                  // the buttons that were pressed on the canvas
  let at = {};                   // the last position of the mouse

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
      else if (held & ~event.buttons) interrupt(); // the release was not reported
    }, true);
  }

  // On macOS, Control and a click open the menu, as the right button does. On other systems, no
  // button is held in this event.
  addEventListener('contextmenu', (event) => {
    if (event.target !== canvas() || !(held & 1)) return;
    interrupt();
    for (const type of ['mousedown', 'mouseup']) canvas().dispatchEvent(new MouseEvent(type, { ...at, button: 2 }));
  }, true);

  // ---- Interruptions by the system

  function interrupt() {
    if (host.interrupted) host.interrupted();
    held = 0;
  }
  addEventListener('blur', (event) => { if (event.target === window) interrupt(); });
  document.addEventListener('visibilitychange', () => { if (document.hidden) interrupt(); });
  addEventListener('touchcancel', interrupt, { passive: true, capture: true });

  // ---- Swipes

  // In a frame, the browser may take a touch to scroll the surrounding page. The program prevents that
  // for the touches that it needs: see viz/app/devices_js.go.
  const framed = window.parent !== window;
  document.documentElement.classList.toggle('framed', framed);
  addEventListener('pointercancel', (event) => { if (event.pointerType === 'touch') interrupt(); }, true);

  // ---- The wheel

  let converted = null; // the converted event, on its way to the canvas

  // In a frame, the wheel scrolls the surrounding page, unless the program marks the event as used. It
  // then keeps the wheel for a moment, so that the page does not jump at the end of a list.
  const keepMillis = 400;
  let lastUsed = -Infinity;

  addEventListener('wheel', (event) => {
    if (event === converted || event.target !== canvas()) return;
    event.stopImmediatePropagation();
    if (event.ctrlKey) return; // the browser's zoom
    const { deltaMode } = event; // Firefox uses lines if this is read before the deltas
    const notches = (delta, wheelDelta) => {
      if (deltaMode === WheelEvent.DOM_DELTA_LINE) return delta / 3;
      if (deltaMode === WheelEvent.DOM_DELTA_PAGE) return delta * 10;
      // The number of pixels per notch differs between systems. A wheelDelta of 120 is always one
      // notch.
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
