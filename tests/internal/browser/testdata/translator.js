// A stand-in for a browser's translator, which contacts nothing. standIn.start(style) imitates one of three kinds:
//   'wrap'    sets <html lang> and replaces each text node with a <font>, as Chrome is reported to.
//   'edit'    sets <html lang> and rewrites text nodes in place, like Firefox.
//   'blocks'  leaves lang alone, and later notices only new elements, like the extension TWP.
// Like a careless translator, it doesn't check that a text is unchanged when its answer arrives.
//
// A translation is the English text after a mark such as 译7号. The embedded fonts lack these characters, so the program
// paints the mark with a 2D canvas, where standIn.isPainted can see it.
window.standIn = (() => {
  const delay = 30; // milliseconds
  const html = document.documentElement;
  const marks = new Map(); // English -> mark
  const painted = new Set();
  let stop;

  const fillText = CanvasRenderingContext2D.prototype.fillText;
  CanvasRenderingContext2D.prototype.fillText = function (line, ...rest) {
    painted.add(line.match(/译\d+号/)?.[0]);
    return fillText.call(this, line, ...rest);
  };

  function translate(english) {
    if (!marks.has(english)) marks.set(english, `译${marks.size}号`);
    return `${marks.get(english)} ${english}`;
  }

  function start(style) {
    const seen = new WeakSet();
    const undo = [];
    let stopped = false;

    function answer(node, english) {
      if (stopped) return;
      if (style !== 'wrap') {
        node.data = translate(english);
        undo.push(() => { node.data = english; });
        return;
      }
      const font = document.createElement('font');
      font.textContent = translate(english);
      seen.add(font.firstChild);
      node.replaceWith(font);
      undo.push(() => font.replaceWith(node));
    }

    // The mirror is left alone, so that a test can check that the program keeps it English.
    function visit(node) {
      if (node.nodeType === Node.ELEMENT_NODE && !node.matches('script, [translate=no]')) [...node.childNodes].forEach(visit);
      if (node.nodeType !== Node.TEXT_NODE || seen.has(node) || node.parentElement?.closest('#mirror')) return;
      seen.add(node);
      if (/[a-z]{2}/.test(node.data)) setTimeout(answer, delay, node, node.data);
    }

    const isNoticed = (node) => style !== 'blocks' || node.nodeType === Node.ELEMENT_NODE;
    const observer = new MutationObserver((records) => records.flatMap((r) => [...r.addedNodes]).filter(isNoticed).forEach(visit));
    observer.observe(document.body, { subtree: true, childList: true });
    if (style !== 'blocks') html.lang = 'zh';
    visit(document.body);

    stop = () => {
      stopped = true;
      observer.disconnect();
      undo.forEach((step) => step());
      html.lang = 'en';
    };
  }

  return {
    start,
    stop: () => stop(),
    isPainted: (english) => marks.has(english) && painted.has(marks.get(english)),
    hasSeen: (part) => [...marks.keys()].some((english) => english.includes(part)),
  };
})();
