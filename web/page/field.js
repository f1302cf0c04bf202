// Text fields: this script opens the keyboard of a phone, and receives composed text.
//
// A phone shows its keyboard while an element for text has the focus, and only if the element
// received the focus during a gesture. The program draws its fields on the canvas. If a tap opens
// such a field, this script therefore moves the focus to an invisible input element over the field,
// and both keep their contents equal.
//
// Dead keys and input methods also need such an element. Without a touch, it therefore has the focus
// whenever a field is open. It takes the characters, and passes all other keys on to the canvas.
//
// window.raftariumHost provides, in addition to the functions in loader.js:
//   field(json)        describes the open field as JSON text: {label, mode, before, after,
//                      selection, onButton, keysOnly, rect: [x, y, w, h] in screen pixels}; "" for
//                      none. before and after are the texts around the selection, which is
//                      "" at a plain caret. mode is the inputmode of HTML.
//                      onButton means that a button beside the field has the focus. keysOnly
//                      means that the field has no text, and takes each character as a key.
// The program sets:
//   textAt(x, y)       returns the mode of the field that is at this place or that a tap
//                      there opens, or "". The place is in CSS pixels. After a mode, the
//                      program calls field within a few frames, even if no field opened.
//   typed(before, after)  receives the new contents of the field.
//   composed(text)     receives a composed text for a field that takes only keys.
//   enter(), leave()   submit the field and close it.
//   pasted(text)       receives a text that the user pasted, except with a phone's keyboard.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const input = document.getElementById('typed');
  const canvas = () => document.querySelector('canvas');

  let finger = null;   // the start position of a single touch
  // At the start of a touch, Ebitengine moves the focus to the canvas. If the input element had it, it gets
  // it back at once, and restoringFocus is true in between, so that the field stays open.
  let restoringFocus = false;
  let closing = false;   // this script itself takes the focus from the input element
  let touched = false;   // the last input on the canvas was a touch
  let composing = false; // an input method or a dead key has not finished its text
  let afterDead = false; // the last key was a dead key
  let keysOnly = false;  // of the open field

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
    restoringFocus = false;
    if (input.hidden) return;
    closing = true;
    if ([input, document.body].includes(document.activeElement) && canvas()) canvas().focus({ preventScroll: true });
    input.hidden = true;
    setComposing(false);
    closing = false;
  }

  function setComposing(on) {
    composing = on;
    input.classList.toggle('composing', on && keysOnly);
  }

  host.field = (json) => {
    const field = json && JSON.parse(json);
    if (!field || field.onButton && !touched) {
      close();
      return;
    }
    keysOnly = Boolean(field.keysOnly);
    const style = input.style;
    [style.left, style.top, style.width, style.height] = field.rect.map((n) => n + 'px');
    input.setAttribute('aria-label', field.label);
    input.inputMode = field.mode;
    if (!touched && document.activeElement === canvas()) {
      input.hidden = false;
      input.focus({ preventScroll: true });
    }
    // A change of the text would end a composition.
    if (!composing || touched) show(field);
  };

  // show copies the program's text and selection into the input element.
  function show({ before, selection, after }) {
    const text = before + selection + after;
    const changed = input.value !== text;
    if (changed) input.value = text;
    const [start, end] = [before.length, before.length + selection.length];
    // While the text is the same, a phone knows the position of the caret better.
    const decides = changed || selection || !touched;
    if (decides && (input.selectionStart !== start || input.selectionEnd !== end)) input.setSelectionRange(start, end);
  }

  // sendText passes the contents of the input element to the program.
  function sendText() {
    if (input.hidden || closing || !host.typed) return;
    const { value, selectionStart, selectionEnd } = input;
    if (keysOnly) {
      if (composing || !value) return;
      input.value = '';
      host.composed(value);
      return;
    }
    host.typed(value.slice(0, selectionEnd), value.slice(selectionEnd));
    const whole = selectionStart === 0 && selectionEnd > 0 && selectionEnd === value.length;
    if (whole) host.shortcut?.('A');
  }
  input.addEventListener('input', sendText);
  input.addEventListener('compositionstart', () => setComposing(true));
  input.addEventListener('compositionend', () => {
    setComposing(false);
    sendText();
  });
  document.addEventListener('selectionchange', () => { if (touched && document.activeElement === input) sendText(); });

  // ---- Keys

  const composingKey = 229; // Safari reports the Enter that ends a composition only by this keyCode
  const modifiers = new Set(['Shift', 'Control', 'Alt', 'AltGraph', 'Meta', 'CapsLock']);

  // passOn gives a key to the program. The browser keeps the keys that the program leaves to it.
  function passOn(event) {
    if (!canvas().dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
  }

  // makesText reports whether the browser turns a key into text for the input element.
  function makesText(event) {
    if (event.key === 'Dead' || event.key === 'Unidentified') return true;
    const shortcut = (event.ctrlKey || event.metaKey) && !event.altKey && !event.getModifierState('AltGraph');
    const named = /^[A-Z]\w+$/.test(event.key); // such as Enter or F5
    return !named && !shortcut && (!keysOnly || afterDead);
  }

  input.addEventListener('keydown', (event) => {
    if (event.isComposing || event.keyCode === composingKey || modifiers.has(event.key) || !canvas()) return;
    const phoneAction = touched && { Enter: host.enter, Escape: host.leave }[event.key];
    if (phoneAction) {
      event.preventDefault();
      phoneAction();
    } else if (event.key === 'Tab') {
      close(); // if Tab leaves the program, it starts from the canvas
      passOn(event);
    } else if (!touched && !makesText(event)) {
      passOn(event);
    }
    afterDead = event.key === 'Dead';
  });

  // Programs that drive a browser may send the character of a key that the canvas has already taken.
  let lastKey = null;
  addEventListener('keydown', (event) => { if (event.isTrusted) lastKey = event; }, true);
  input.addEventListener('keypress', (event) => { if (lastKey?.defaultPrevented) event.preventDefault(); });

  // The user closed the keyboard. If the window lost the focus, the input gets it back with the
  // window.
  input.addEventListener('blur', () => { if (!closing && !restoringFocus && document.hasFocus()) close(); });

  addEventListener('paste', (event) => {
    if (event.target === input && touched || !host.pasted) return;
    event.preventDefault();
    host.pasted(event.clipboardData.getData('text/plain'));
  });

  // ---- Gestures

  const tapTolerance = 6; // in CSS pixels, the same tolerance as in the program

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

  // openFieldAt shows the keyboard if a tap at this position is on a field, or opens one.
  function openFieldAt(x, y) {
    const mode = host.textAt ? host.textAt(x, y) : '';
    if (mode) open(mode, x, y);
  }

  // Assistive technology presses a control by its element in the mirror.
  document.getElementById('nodes').addEventListener('click', (event) => {
    const node = event.target.closest('[data-id]');
    if (!node) return;
    const { left, top, width, height } = node.getBoundingClientRect();
    openFieldAt(left + width / 2, top + height / 2);
  }, true);
})();
