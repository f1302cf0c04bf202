// The question editor's text area. It's a real element on top of the canvas, so selecting, undo, on-screen keyboards,
// input methods and screen readers all come from the browser. sessionStorage keeps its text for a reload.
//
// window.raftariumHost provides:
//   textArea(json)     describes the editor as JSON: {text, open}, and if it's open also {label, focused, beforeCaret,
//                      caretRequests, rect: [x, y, w, h], size, colors}. Lengths are in screen pixels, and size is the
//                      font's. focused is false if a button has the program's focus. Whenever caretRequests grows, the
//                      caret moves to the end of beforeCaret. colors maps the names in style.css to values.
//   undoText()         takes back the last change to the text.
//   keptText()         returns {text, open} as of the last reload, or null.
// The program sets:
//   edited(text)       receives the text whenever it changes, or the area gets the focus.
(() => {
  'use strict';
  const host = window.raftariumHost;
  const area = document.getElementById('question');
  const canvas = () => document.querySelector('canvas');

  let editor = { text: '', open: false }; // the program's latest description
  let caretRequests = 0;
  let touched = false;  // the last press was a touch, so the focus would bring up a keyboard
  let scripted = false; // we're changing the area ourselves

  // ---- Reloading

  const key = 'raftarium.question ' + location.pathname;
  const kept = keptEditor();
  if (kept) area.value = kept.text;
  host.keptText = () => kept;

  // keptEditor returns null for a freshly opened link, which has its own question.
  function keptEditor() {
    const [navigation] = performance.getEntriesByType('navigation');
    try {
      return navigation?.type === 'navigate' ? null : JSON.parse(sessionStorage.getItem(key));
    } catch {
      return null;
    }
  }

  function keep() {
    try {
      if (area.value) sessionStorage.setItem(key, JSON.stringify({ text: area.value, open: editor.open }));
      else sessionStorage.removeItem(key);
    } catch {
      // Storage is blocked or full, so a reload will show only the run.
    }
  }

  // ---- From the program

  host.textArea = (json) => {
    editor = JSON.parse(json);
    if (editor.open) show(editor);
    else hide();
    keep();
  };

  function show({ text, label, rect, size, colors, beforeCaret }) {
    const style = area.style;
    [style.left, style.top, style.width, style.height] = rect.map((n) => n + 'px');
    style.setProperty('--size', size + 'px');
    for (const name in colors) style.setProperty('--' + name, colors[name]);
    area.setAttribute('aria-label', label);
    area.hidden = false;

    if (area.value !== text) replace(text);
    if (editor.caretRequests > caretRequests) {
      // Only getting the focus scrolls to the caret in every browser.
      asScript(() => {
        area.blur();
        area.setSelectionRange(beforeCaret.length, beforeCaret.length);
        area.focus();
      });
    }
    caretRequests = editor.caretRequests;
    followFocus();
  }

  function hide() {
    if (document.activeElement === area) canvas().focus({ preventScroll: true });
    area.hidden = true;
  }

  function followFocus() {
    const to = editor.focused ? area : canvas();
    if (editor.open && !touched && document.activeElement !== to && document.hasFocus()) {
      asScript(() => to.focus({ preventScroll: true }));
    }
  }

  function asScript(change) {
    scripted = true;
    change();
    scripted = false;
  }

  // command runs an editing command. Those need the focus, but that mustn't bring up a phone's keyboard.
  function command(run) {
    const before = document.activeElement;
    asScript(() => {
      area.inputMode = 'none';
      area.focus({ preventScroll: true });
      run();
      if (before !== area) canvas().focus({ preventScroll: true });
      area.inputMode = 'text';
    });
  }

  // replace replaces the text. Assigning a value would clear the browser's undo history, so it's the last resort.
  function replace(text) {
    const { scrollTop } = area;
    command(() => {
      area.select();
      document.execCommand(text ? 'insertText' : 'delete', false, text);
    });
    if (area.value !== text) area.value = text;
    area.scrollTo(0, scrollTop);
  }

  // The program is still handling its own input, so it gets the result afterwards.
  host.undoText = () => queueMicrotask(() => {
    command(() => document.execCommand('undo'));
    send();
  });

  // ---- To the program

  function send() {
    if (!scripted && editor.open) host.edited(area.value);
  }
  area.addEventListener('input', send);
  area.addEventListener('focus', () => queueMicrotask(send));

  area.addEventListener('keydown', (event) => {
    const composingKey = 229; // in Safari, the only sign that a key ended a composition
    const starts = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
    const isOurs = starts || event.key === 'Escape' || event.key === 'Tab';
    if (!isOurs || event.isComposing || event.keyCode === composingKey) return;
    event.preventDefault();
    touched = false;
    canvas().dispatchEvent(new KeyboardEvent('keydown', event));
  });

  // The browser would leave the page to show a dropped file.
  for (const type of ['dragover', 'drop']) {
    area.addEventListener(type, (event) => {
      if (!event.dataTransfer.types.includes('Files')) return;
      event.preventDefault();
      canvas().dispatchEvent(new DragEvent(type, event));
    });
  }

  addEventListener('pointerdown', (event) => { touched = event.pointerType === 'touch'; }, true);
  addEventListener('keydown', (event) => { if (event.target === canvas()) touched = false; }, true);
  addEventListener('mouseup', (event) => { if (event.target === canvas()) followFocus(); }); // the click took the focus
})();
