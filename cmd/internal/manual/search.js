// The search of the manual. It finds the sections that have every word of a query, headings first.
// search.go writes its index.
(() => {
  'use strict';
  const form = document.getElementById('search');
  const field = form.querySelector('input');
  const panel = document.getElementById('results');
  const status = panel.querySelector('[role=status]');
  const list = panel.querySelector('ol');

  // ---- Queries

  const fillers = new Set('a an and are can do does how i in is it my of on the to what why with'.split(' '));

  // stem drops an English ending, so that "grading" finds "grade". Names such as --seeds stay as they are.
  const stem = (word) => (/^[a-z]+$/.test(word) ? word.replace(/^(.{4,}?)(ation|ing|ies|ed|es|e|s|y)$/, '$1') : word);

  // pattern matches a text at the start of a word. Its second group is the text.
  function pattern(text, end = '') {
    const start = /^[a-z0-9]/.test(text) ? '(^|[^a-z0-9])' : '()';
    return new RegExp(`${start}(${text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')}${end})`, 'i');
  }

  // parse returns the patterns of a query: one for each word, and one for the exact text.
  function parse(text) {
    const unquoted = (word) => word.replace(/^["'`“‘]+|["'`”’?,.:;]+$/g, '') || word;
    const typed = text.toLowerCase().split(/\s+/).filter(Boolean).map(unquoted);
    const meaningful = typed.filter((word) => !fillers.has(word));
    const words = meaningful.length > 0 ? meaningful : typed;
    const phrase = typed.join(' ');
    return { phrase, exact: pattern(phrase, '(?![\\w-])'), words: words.map((word) => pattern(stem(word), '[a-z]*')) };
  }

  // ---- Ranking

  const countWords = (query, text) => query.words.filter((word) => word.test(text)).length;
  const hasAllWords = (query, text) => query.words.every((word) => word.test(text));

  // lineScore is at most 4, for a row of a table that defines the query.
  function lineScore(query, line) {
    const share = countWords(query, line) / query.words.length;
    if (!query.exact.test(line)) return share;
    const [firstCell, secondCell] = line.toLowerCase().split(' · ');
    const defines = secondCell !== undefined && `${firstCell} `.startsWith(`${query.phrase} `);
    return defines ? 4 : 2;
  }

  // best returns the first item with the highest score above 0, or undefined.
  function best(items, score) {
    const scores = items.map(score);
    const highest = Math.max(...scores);
    return highest > 0 ? items[scores.indexOf(highest)] : undefined;
  }

  function headingScore(query, section) {
    const share = query.words.length / section.heading.split(' ').length; // a short heading fits better
    if (section.heading.toLowerCase() === query.phrase) return 30;
    if (hasAllWords(query, section.heading)) return 10 + 10 * Math.min(share, 1);
    return (2 * countWords(query, section.heading) + countWords(query, section.page) / 2) / query.words.length;
  }

  // find returns the sections with at least so many words of the query, the best first. Equal ones keep the
  // order of the manual.
  function find(query, least) {
    const results = [];
    for (const section of window.manualIndex) {
      const lines = section.lines || [];
      if (countWords(query, [section.page, section.heading, ...lines].join('\n')) < least) continue;
      const line = best(lines, (text) => lineScore(query, text));
      const inHeading = countWords(query, section.heading) > 0;
      if (line === undefined && !inHeading) continue;
      const score = headingScore(query, section) + (line === undefined ? 0 : lineScore(query, line));
      results.push({ section, score, line: line || lines[0] || '' });
    }
    return results.sort((a, b) => b.score - a.score);
  }

  // ---- The list of results

  const mostResults = 30;

  function element(tag, ...children) {
    const e = document.createElement(tag);
    e.append(...children);
    return e;
  }

  // firstMatch returns the place of the first word of the query in a text, or undefined.
  function firstMatch(query, text) {
    const matches = query.words.map((word) => word.exec(text)).filter(Boolean);
    const places = matches.map((match) => ({ start: match.index + match[1].length, end: match.index + match[0].length }));
    return places.sort((a, b) => a.start - b.start)[0];
  }

  // marked returns a text as nodes, with the words of the query marked.
  function marked(query, text) {
    const place = firstMatch(query, text);
    if (!place) return [text];
    return [text.slice(0, place.start), element('mark', text.slice(place.start, place.end)), ...marked(query, text.slice(place.end))];
  }

  // excerpt cuts a long line, so that its first match is near the start.
  function excerpt(query, line) {
    const [lead, length] = [40, 180];
    const exact = line.search(query.exact);
    const match = exact >= 0 ? exact : firstMatch(query, line)?.start;
    const start = match > lead ? line.lastIndexOf(' ', match - lead) + 1 : 0;
    const rest = line.slice(start);
    const shown = rest.length > length ? `${rest.slice(0, length).replace(/ \S{0,20}$/, '')} …` : rest;
    return start > 0 ? `… ${shown}` : shown;
  }

  function resultItem(query, { section, line }) {
    const title = element('b', ...marked(query, section.heading));
    if (section.page !== section.heading) title.prepend(element('span', `${section.page} › `));
    const link = element('a', title, ' ', element('small', ...marked(query, excerpt(query, line))));
    const inText = !hasAllWords(query, section.heading);
    link.href = `${section.file}${inText ? `?find=${encodeURIComponent(query.phrase)}` : ''}#${section.anchor}`;
    return element('li', link);
  }

  let loading = null; // the promise of the index

  function loadIndex() {
    loading ||= new Promise((resolve, reject) => {
      const script = Object.assign(element('script'), { src: 'search-index.js', onload: resolve, onerror: reject });
      document.head.append(script);
    }).then(() => true, () => {
      loading = null; // the next key tries again
      return false;
    });
    return loading;
  }

  async function update() {
    panel.hidden = field.value.trim() === '';
    if (!window.manualIndex) status.textContent = 'Loading the index…';
    if (!await loadIndex()) {
      status.textContent = 'The index could not be loaded. Check your connection, and type again.';
      return;
    }
    const query = parse(field.value);
    const complete = query.words.length > 0 ? find(query, query.words.length) : [];
    const isPartial = complete.length === 0 && query.words.length > 1;
    const results = isPartial ? find(query, Math.ceil(query.words.length / 2)) : complete;
    list.replaceChildren(...results.slice(0, mostResults).map((result) => resultItem(query, result)));
    status.textContent = describeCount(results.length, isPartial);
    panel.scrollTop = 0;
  }

  function describeCount(count, isPartial) {
    if (count === 0) return 'No section matches.';
    if (isPartial) return 'No section has all of these words. These have some:';
    if (count > mostResults) return `The best ${mostResults} of ${count} results`;
    return count === 1 ? '1 result' : `${count} results`;
  }

  // ---- Keys and clicks

  function close() {
    panel.hidden = true;
    if (form.contains(document.activeElement)) document.activeElement.blur();
  }

  function moveFocus(by) {
    const stops = [field, ...list.querySelectorAll('a')];
    const next = stops.indexOf(document.activeElement) + by;
    stops[Math.min(Math.max(next, 0), stops.length - 1)].focus();
  }

  field.addEventListener('focus', update);
  field.addEventListener('input', update);
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    await update();
    list.querySelector('a')?.click();
  });
  form.addEventListener('keydown', (event) => {
    if (event.isComposing) return;
    if (event.key === 'Escape') close();
    else if (event.key === 'ArrowDown') moveFocus(1);
    else if (event.key === 'ArrowUp') moveFocus(-1);
    else return;
    event.preventDefault();
  });
  list.addEventListener('click', (event) => {
    const opensHere = !event.ctrlKey && !event.metaKey && !event.shiftKey;
    if (opensHere) close();
  });
  for (const type of ['pointerdown', 'focusin']) {
    addEventListener(type, (event) => { if (!form.contains(event.target)) panel.hidden = true; });
  }
  addEventListener('keydown', (event) => {
    const isShortcut = event.key === '/' && !event.ctrlKey && !event.metaKey;
    if (!isShortcut || event.target === field) return;
    event.preventDefault();
    field.focus();
    field.select();
  });
  form.hidden = false;

  // ---- A page that was opened from a result shows the line that matched, because a section can be long

  const textOf = (block) => (block.cells ? [...block.cells].map((cell) => cell.textContent).join(' · ') : block.textContent);

  function blocksBelow(heading) {
    const candidates = [...document.querySelectorAll('main :is(h1, h2, h3, h4, p, li, tbody tr, pre, summary)')];
    const below = candidates.slice(candidates.indexOf(heading) + 1);
    const end = below.findIndex((block) => block.matches('h1, h2, h3, h4'));
    return end < 0 ? below : below.slice(0, end);
  }

  function showFoundLine() {
    const query = parse(new URLSearchParams(location.search).get('find') || '');
    const heading = document.querySelector(':target');
    if (query.words.length === 0 || !heading) return;
    const block = best(blocksBelow(heading), (candidate) => lineScore(query, textOf(candidate).replace(/\s+/g, ' ')));
    if (!block) return;

    block.classList.add('found');
    const folded = block.closest('details');
    if (folded) folded.open = true;
    if (block.getBoundingClientRect().bottom > innerHeight) block.scrollIntoView({ block: 'center' });
  }

  addEventListener('load', () => {
    showFoundLine();
    // The query has done its work, and would otherwise stay in every link that the reader copies.
    if (location.search) history.replaceState(null, '', location.pathname + location.hash);
  });
})();
