// Text fields: opens the on-screen keyboard and handles composed input.
//
// A phone shows its keyboard only while a text element has focus, and only if it got focus during a user gesture. The
// program draws its fields on the canvas, so when a tap opens one, we focus an invisible input element on top of it and
// keep the two in sync.
//
// Dead keys and input methods need a real input element too, so with a mouse and keyboard it has focus whenever a field
// is open. It takes the characters and forwards all other keys to the canvas.
//
// window.raftariumHost provides, in addition to the functions in loader.js:
//   field(json)        describes the open field as JSON, or "" for none: {label, mode, before, after, selection,
//                      onButton, rect: [x, y, w, h] in screen pixels}. before and after surround the selection, which
//                      is "" for a plain caret. mode is an HTML inputmode. onButton means that a button beside the
//                      field has focus.
// The program sets:
//   textAt(x, y)       returns the mode of the field that a tap at (x, y), in CSS pixels, would hit or open, or
//                      "". After returning a mode, the program calls field within a few frames, even if no field
//                      opened.
//   typed(before, after)  receives the field's new contents.
//   enter(), leave()   submit and close the field, respectively.
//   pasted(text)       receives pasted text, unless it came from a phone's keyboard or went into the text area.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const input = document.getElementById('typed');
  const canvas = () => document.querySelector('canvas');

  let finger = null;   // the start position of a single touch
  // Ebitengine focuses the canvas when a touch starts. If the input had focus, we give it straight back, and
  // restoringFocus keeps the field open in the meantime.
  let restoringFocus = false;
  let closing = false;   // we're blurring the input ourselves
  let touched = false;   // the last input on the canvas was a touch
  let composing = false; // an input method or dead key is mid-composition

  function open(mode, x, y) {
    input.inputMode = mode;
    input.style.left = x * host.ratio() + 'px';
    input.style.top = y * host.ratio() + 'px';
    // If the user dismissed the keyboard, only refocusing brings it back.
    if (document.activeElement === input) { closing = true; input.blur(); closing = false; }
    input.hidden = false;
    input.focus({ preventScroll: true });
  }

  function close() {
    restoringFocus = false;
    if (input.hidden) return;
    closing = true;
    if ([input, document.body].includes(document.activeElement) && canvas()) canvas().focus({ preventScroll: true });
    input.hidden = true;
    composing = false;
    closing = false;
  }

  host.field = (json) => {
    const field = json && JSON.parse(json);
    if (!field || field.onButton && !touched) {
      close();
      return;
    }
    const style = input.style;
    [style.left, style.top, style.width, style.height] = field.rect.map((n) => n + 'px');
    input.setAttribute('aria-label', field.label);
    input.inputMode = field.mode;
    if (!touched && document.activeElement === canvas()) {
      input.hidden = false;
      input.focus({ preventScroll: true });
    }
    // Changing the text would end the composition.
    if (!composing || touched) show(field);
  };

  // show copies the program's text and selection into the input element.
  function show({ before, selection, after }) {
    const text = before + selection + after;
    const changed = input.value !== text;
    if (changed) input.value = text;
    const [start, end] = [before.length, before.length + selection.length];
    // On a phone, trust the input's own caret unless the text has changed.
    const decides = changed || selection || !touched;
    if (decides && (input.selectionStart !== start || input.selectionEnd !== end)) input.setSelectionRange(start, end);
  }

  // sendText sends the input's contents to the program.
  function sendText() {
    if (input.hidden || closing || !host.typed) return;
    const { value, selectionStart, selectionEnd } = input;
    host.typed(value.slice(0, selectionEnd), value.slice(selectionEnd));
    const whole = selectionStart === 0 && selectionEnd > 0 && selectionEnd === value.length;
    if (whole) host.shortcut?.('A');
  }
  input.addEventListener('input', sendText);
  input.addEventListener('compositionstart', () => { composing = true; });
  input.addEventListener('compositionend', () => {
    composing = false;
    sendText();
  });
  document.addEventListener('selectionchange', () => { if (touched && document.activeElement === input) sendText(); });

  // ---- Keys

  const composingKey = 229; // in Safari, the only sign that an Enter ended a composition
  const modifiers = new Set(['Shift', 'Control', 'Alt', 'AltGraph', 'Meta', 'CapsLock']);

  // passOn forwards a key to the program. Keys that it doesn't handle keep their default action.
  function passOn(event) {
    if (!canvas().dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
  }

  // makesText reports whether a key will insert text into the input.
  function makesText(event) {
    if (event.key === 'Dead' || event.key === 'Unidentified') return true;
    const shortcut = (event.ctrlKey || event.metaKey) && !event.altKey && !event.getModifierState('AltGraph');
    const named = /^[A-Z]\w+$/.test(event.key); // such as Enter or F5
    return !named && !shortcut;
  }

  input.addEventListener('keydown', (event) => {
    if (event.isComposing || event.keyCode === composingKey || modifiers.has(event.key) || !canvas()) return;
    const phoneAction = touched && { Enter: host.enter, Escape: host.leave }[event.key];
    if (phoneAction) {
      event.preventDefault();
      phoneAction();
    } else if (event.key === 'Tab') {
      close(); // so that tabbing out of the program starts from the canvas
      passOn(event);
    } else if (!touched && !makesText(event)) {
      passOn(event);
    }
  });

  // Browser automation may send a keypress even though the canvas consumed the keydown.
  let lastKey = null;
  addEventListener('keydown', (event) => { if (event.isTrusted) lastKey = event; }, true);
  addEventListener('keypress', (event) => { if (lastKey?.defaultPrevented) event.preventDefault(); });

  // A blur means that the user dismissed the keyboard, unless the whole window lost focus.
  input.addEventListener('blur', () => { if (!closing && !restoringFocus && document.hasFocus()) close(); });

  addEventListener('paste', (event) => {
    if (event.target === input && touched || event.target.id === 'question' || !host.pasted) return;
    event.preventDefault();
    host.pasted(event.clipboardData.getData('text/plain'));
  });

  // ---- Gestures

  const tapTolerance = 6; // in CSS pixels; matches the program's tolerance

  for (const type of ['mousedown', 'keydown']) {
    addEventListener(type, (event) => { if (event.target === canvas()) touched = false; }, true);
  }
  addEventListener('touchstart', (event) => {
    const t = event.touches[0];
    touched = true;
    finger = event.touches.length === 1 ? { x: t.clientX, y: t.clientY } : null;
    restoringFocus = document.activeElement === input; // Ebitengine is about to take the focus
  }, { passive: true, capture: true });
  addEventListener('touchstart', () => {
    if (restoringFocus) input.focus({ preventScroll: true });
    restoringFocus = false;
  }, { passive: true });
  addEventListener('touchcancel', () => { finger = null; }, { passive: true, capture: true });
  addEventListener('touchend', (event) => {
    const began = finger;
    const t = event.changedTouches[0];
    finger = null;
    if (!began || !t) return;
    if (Math.hypot(t.clientX - began.x, t.clientY - began.y) <= tapTolerance) openFieldAt(t.clientX, t.clientY);
  }, { passive: true, capture: true });

  // openFieldAt shows the keyboard if a tap at (x, y) hits or opens a field.
  function openFieldAt(x, y) {
    const mode = host.textAt ? host.textAt(x, y) : '';
    if (mode) open(mode, x, y);
  }

  // Assistive technology activates a control by clicking its mirror element.
  document.getElementById('nodes').addEventListener('click', (event) => {
    const node = event.target.closest('[data-id]');
    if (!node) return;
    const { left, top, width, height } = node.getBoundingClientRect();
    openFieldAt(left + width / 2, top + height / 2);
  }, true);
})();
