// Text fields: this script opens the keyboard of a phone.
//
// A phone shows its keyboard while an element for text has the focus, and only if the element
// received the focus during a gesture. The program draws its fields on the canvas. If a tap opens
// such a field, this script therefore moves the focus to an invisible input element over the field,
// and both keep their contents equal. Without a touch, the canvas receives the keys as usual.
//
// window.raftariumHost provides, in addition to the functions in loader.js:
//   field(json)        describes the open field as JSON text: {label, mode, before, after,
//                      selected, rect: [x, y, w, h] in screen pixels}; "" for none. before and after
//                      are the texts before and after the caret. selected means that the whole
//                      text is selected. mode is the inputmode of HTML.
// The program sets:
//   textAt(x, y)       returns the mode of the field that is at this place or that a tap
//                      there opens, or "". The place is in CSS pixels. After a mode, the
//                      program calls field within a few frames, even if no field opened.
//   typed(before, after)  receives the new contents of the field.
//   enter(), leave()   submit the field and close it.
//   pasted(text)       receives a text that the user pasted outside the input element.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const input = document.getElementById('typed');
  const canvas = () => document.querySelector('canvas');

  let finger = null;   // the start position of a single touch
  let lent = false;    // the canvas has the focus while a finger is down
  let closing = false;

  function open(mode, x, y) {
    input.inputMode = mode;
    input.style.left = x * host.ratio() + 'px';
    input.style.top = y * host.ratio() + 'px';
    // A keyboard that the user has closed opens again only with a new focus.
    if (document.activeElement === input) { closing = true; input.blur(); closing = false; }
    input.hidden = false;
    input.focus({ preventScroll: true });
  }

  function close() {
    lent = false;
    if (input.hidden) return;
    closing = true;
    if ([input, document.body].includes(document.activeElement) && canvas()) canvas().focus({ preventScroll: true });
    input.hidden = true;
    closing = false;
  }

  host.field = (json) => {
    if (!json) {
      close();
      return;
    }
    const { label, mode, before, after, selected, rect } = JSON.parse(json);
    const style = input.style;
    [style.left, style.top, style.width, style.height] = rect.map((n) => n + 'px');
    input.setAttribute('aria-label', label);
    input.inputMode = mode;
    // While the text is the same, the page knows the position of the caret better.
    if (input.value !== before + after) {
      input.value = before + after;
      input.setSelectionRange(before.length, before.length);
    }
    if (selected) input.setSelectionRange(0, input.value.length);
  };

  function tell() {
    if (input.hidden || !host.typed) return;
    const at = input.selectionEnd;
    host.typed(input.value.slice(0, at), input.value.slice(at));
    if (input.selectionStart === 0 && at > 0 && at === input.value.length) host.shortcut?.('A');
  }
  input.addEventListener('input', tell);
  document.addEventListener('selectionchange', () => { if (document.activeElement === input) tell(); });

  input.addEventListener('keydown', (event) => {
    if (event.isComposing) return;
    const act = { Enter: host.enter, Escape: host.leave }[event.key];
    if (act) {
      event.preventDefault();
      act();
    } else if (event.key === 'Tab' && canvas()) {
      // The program moves the focus to the next control.
      event.preventDefault();
      close();
      canvas().dispatchEvent(new KeyboardEvent('keydown', event));
    }
  });
  // The user closed the keyboard. If the window lost the focus, the input gets it back with the
  // window.
  input.addEventListener('blur', () => { if (!closing && !lent && document.hasFocus()) close(); });

  addEventListener('paste', (event) => {
    if (event.target !== input && host.pasted) host.pasted(event.clipboardData.getData('text/plain'));
  });

  // ---- Gestures

  const tremble = 6; // in CSS pixels, the same tolerance as in the program

  addEventListener('touchstart', (event) => {
    const t = event.touches[0];
    finger = event.touches.length === 1 ? { x: t.clientX, y: t.clientY } : null;
    lent = document.activeElement === input; // Ebitengine is about to take the focus
  }, { passive: true, capture: true });
  addEventListener('touchstart', () => {
    if (lent) input.focus({ preventScroll: true });
    lent = false;
  }, { passive: true });
  addEventListener('touchcancel', () => { finger = null; }, { passive: true, capture: true });
  addEventListener('touchend', (event) => {
    const began = finger;
    const t = event.changedTouches[0];
    finger = null;
    if (!began || !t) return;
    if (Math.hypot(t.clientX - began.x, t.clientY - began.y) <= tremble) ask(t.clientX, t.clientY);
  }, { passive: true, capture: true });

  function ask(x, y) {
    const mode = host.textAt ? host.textAt(x, y) : '';
    if (mode) open(mode, x, y);
  }

  // Assistive technology presses a control by its element in the mirror.
  document.getElementById('nodes').addEventListener('click', (event) => {
    const node = event.target.closest('[data-id]');
    if (!node) return;
    const { left, top, width, height } = node.getBoundingClientRect();
    ask(left + width / 2, top + height / 2);
  }, true);
})();
