// The manual's search. It ranks sections against a query, giving most weight to rare words and headings. search.go
// builds the index.
(() => {
  'use strict';
  const edition = new URL(document.currentScript.src).search;
  const form = document.getElementById('search');
  const field = form.querySelector('input');
  const panel = document.getElementById('results');
  const status = panel.querySelector('[role=status]');
  const list = panel.querySelector('ol');

  // ---- Words. Each word is normalised to a key for comparison, and anything between words is ignored.

  // A capital starts a new word, as in "nextIndex". In scripts without spaces, each character is a word.
  const unspaced = '[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Thai}]';
  const wordPattern = new RegExp(`${unspaced}|\\p{Lu}*(?:(?!${unspaced})[\\p{Ll}\\p{Lo}\\p{Lm}\\p{M}\\p{N}])+|\\p{Lu}+`, 'gu');

  const fold = (word) => word.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('ß', 'ss').replaceAll('œ', 'oe');

  // A simple stemmer. It unifies British and American spellings and then strips suffixes, so that "linearisable" finds
  // "linearizability" and "grading" finds "grade". One-syllable words keep their silent e, or "note" would find "not".
  const replacements = [
    [/([iy])z/g, '$1s'], [/(...)our/, '$1or'], [/(..[tb])re(s|d)?$/, '$1er'], [/ogue/, 'og'], [/(lic|def|off)enc/, '$1ens'], [/^grey/, 'gray'],
    [/(..[^su])s$/, '$1'], [/^([^aeiou]+[aeiouy][^aeiouwxy])(ing|ed)$/, '$1e'], [/(...)ing$/, '$1'],
    [/(..[^e])ed$/, '$1'], [/(.{5})(ment|ion|ence|ent|ly|ility|ity|le)$/, '$1'],
    [/^(?![^aeiou]+[aeiouy][^aeiouwxy]e$)(...+)e$/, '$1'], [/(.{5})at$/, '$1'], [/y$/, 'i'], [/([a-z])\1$/, '$1'],
  ];
  const knownKeys = new Map();

  function keyOf(word) {
    if (!knownKeys.has(word)) knownKeys.set(word, replacements.reduce((key, [from, to]) => key.replace(from, to), fold(word)));
    return knownKeys.get(word);
  }

  const wordsOf = (text) => text.normalize().match(wordPattern) || [];

  // keysOf returns text's keys with a space on each side, so that includes() matches whole words and phrases.
  const keysOf = (text) => ` ${wordsOf(text).map(keyOf).join(' ')} `;

  // ---- The index

  let index = null;

  // prepare computes the keys for all indexed text, and builds the lookup tables.
  function prepare({ sections, stopWords, synonyms }) {
    const counts = new Map(); // frequency of each lower-case word
    const compounds = new Map(); // maps the key for "nextindex" to ["next", "Index"]
    const otherWords = new Set(synonyms.flat().flatMap(wordsOf)); // more spelling corrections: synonyms and joined-up names
    function read(text) {
      for (const name of text.match(/[\p{L}\p{M}\p{N}_'’-]+/gu) || []) {
        const parts = wordsOf(name);
        parts.map(fold).forEach((part) => counts.set(part, (counts.get(part) || 0) + 1));
        if (parts.length > 1) {
          compounds.set(keyOf(parts.join('')), parts);
          otherWords.add(fold(parts.join('')));
        }
      }
      return keysOf(text);
    }

    for (const section of sections) {
      section.lines = (section.lines || []).map((text) => ({ text, keys: read(text) }));
      section.names = Object.entries(section.names || {}).map(([name, line]) => ({ keys: read(name), line }));
      const [page, heading, keywords] = [section.page, section.heading, section.keywords || ''].map(read);
      section.keys = { page, heading, keywords, all: [page, heading, keywords, ...section.lines.map((line) => line.keys)].join('') };
    }
    return {
      sections,
      compounds,
      vocabulary: [...counts.keys()].sort(),
      // Most common first, since those are the likeliest corrections.
      corrections: [...stopWords, ...[...counts.keys()].sort((a, b) => counts.get(b) - counts.get(a)), ...[...otherWords].sort()],
      stopWords: new Set(stopWords),
      synonyms: synonyms.map((group) => group.map(keysOf)),
    };
  }

  // ---- Queries

  const mostWords = 20;
  const longestName = 6; // in words
  const shortestTypo = 5; // in letters; a shorter word is too often one edit away from an unrelated one
  const synonymValue = 0.6; // an exact match scores 1
  const prefixValue = 0.5;

  const occurs = (keys) => index.sections.some((section) => section.keys.all.includes(keys));

  // spellings returns the keys for adjacent words as typed, joined into one word, and split like a known name.
  function spellings(words) {
    const joined = keyOf(words.join(''));
    const parts = index.compounds.get(joined) || words;
    return [...new Set([keysOf(words.join(' ')), ` ${joined} `, keysOf(parts.join(' '))])];
  }

  // partsOf splits a word such as "prevote" if the manual only has the split form.
  const partsOf = (word) => (occurs(keysOf(word)) ? [word] : index.compounds.get(keyOf(word)) || [word]);

  // completions returns forms that match word as a prefix, since the reader may still be typing.
  function completions(word) {
    const start = ` ${keyOf(word)}`;
    if (spellings([word]).some(occurs)) return word.length >= 4 ? [{ keys: start, value: prefixValue }] : [];
    const typed = fold(word);
    const longer = index.vocabulary.find((known) => known.startsWith(typed)); // "electio" is longer than its key
    return longer ? [{ keys: ` ${typed}`, value: 1 }, { keys: keysOf(longer), value: 1 }] : [];
  }

  // isOneEditApart reports whether a and b differ only by one insertion, deletion, substitution or transposition.
  function isOneEditApart(a, b) {
    let same = 0;
    while (same < a.length && a[same] === b[same]) same++;
    const [restA, restB] = [a.slice(same), b.slice(same)];
    const isSwap = restA[0] === restB[1] && restA[1] === restB[0] && restA.slice(2) === restB.slice(2);
    return isSwap || restA.slice(1) === restB || restA === restB.slice(1) || restA.slice(1) === restB.slice(1);
  }

  // corrected fixes a misspelt word, using the same rule as `raftarium search`.
  function corrected(word) {
    const typed = fold(word);
    const isKnown = index.stopWords.has(typed) || spellings([word]).some(occurs) || index.synonyms.flat().includes(keysOf(word));
    if (typed.length < shortestTypo || isKnown || completions(word).length > 0) return word;
    const isMeant = (known) => known[0] === typed[0] && isOneEditApart(typed, known);
    return index.corrections.find(isMeant) || word;
  }

  // parse builds a query with one term per significant word. A term's forms are the keys that match it, and its weight
  // is higher the rarer it is.
  function parse(text) {
    const words = wordsOf(text).slice(0, mostWords).map(corrected).flatMap(partsOf).slice(0, mostWords);
    const all = words.map((word) => ({ isSmall: index.stopWords.has(fold(word)), forms: completions(word) }));
    for (let start = 0; start < words.length; start++) {
      for (let end = start + 1; end <= Math.min(start + longestName, words.length); end++) {
        const same = spellings(words.slice(start, end));
        const similar = index.synonyms.filter((group) => same.some((keys) => group.includes(keys))).flat();
        const forms = [...same.map((keys) => ({ keys, value: 1 })), ...similar.map((keys) => ({ keys, value: synonymValue }))];
        all.slice(start, end).forEach((term) => term.forms.push(...forms));
      }
    }

    const terms = all.every((term) => term.isSmall) ? all : all.filter((term) => !term.isSmall);
    for (const term of terms) {
      term.forms.sort((a, b) => b.value - a.value);
      const frequency = sum(index.sections, (section) => valueIn(section.keys.all, term) ** 2);
      term.weight = frequency === 0 ? 0 : Math.log(1 + index.sections.length / Math.max(frequency, 5));
    }
    const pairs = words.slice(1).map((word, i) => spellings([words[i], word]));
    return { text: text.trim().toLowerCase(), whole: spellings(words), terms, pairs, weight: sum(terms, (term) => term.weight) };
  }

  // ---- Ranking

  const sum = (items, value) => items.reduce((total, item) => total + value(item), 0);

  // valueIn returns the value of the term's best form that occurs in keys. Forms are sorted best first.
  const valueIn = (keys, term) => term.forms.find((form) => keys.includes(form.keys))?.value || 0;

  // share returns the weighted fraction of the query that occurs in keys.
  const share = (query, keys) => sum(query.terms, (term) => term.weight * valueIn(keys, term)) / query.weight;

  // fit is like share, but up to twice as high if the words are adjacent.
  function fit(query, keys) {
    const found = share(query, keys);
    if (found === 0 || query.pairs.length === 0) return found;
    const together = query.pairs.filter((pair) => pair.some((spelling) => keys.includes(spelling)));
    return found * (1 + together.length / query.pairs.length);
  }

  // lineScore boosts a table row that defines the query, especially an exact name such as --seeds-from.
  function lineScore(query, { text, keys }) {
    const defines = text.includes(' · ') && query.whole.some((spelling) => keys.startsWith(spelling));
    if (!defines) return fit(query, keys);
    const isExactName = /^\S*[-_.]\w\S*$/.test(query.text) && `${text.toLowerCase()} `.startsWith(`${query.text} `);
    return fit(query, keys) + (isExactName ? 12 : 2);
  }

  // headingScore favours headings that contain little besides the query.
  function headingScore(query, { heading, keys }) {
    const words = wordsOf(heading).filter((word) => !index.stopWords.has(fold(word)));
    const asked = words.filter((word) => isAsked(query, word));
    const focus = asked.length / Math.max(words.length, 1);
    const isQuery = query.whole.includes(keys.heading);
    return fit(query, keys.heading) * (2 + 3 * focus ** 2) + (isQuery ? 6 : 0) + 1.5 * fit(query, keys.keywords) + share(query, keys.page);
  }

  // isAsked reports whether word matches the query, even as part of a name.
  function isAsked(query, word) {
    const keys = ` ${keyOf(word)} `;
    const isPart = (form) => form.value === 1 && form.keys.includes(keys) && !index.stopWords.has(fold(word));
    return query.terms.some((term) => term.forms.some((form) => keys.startsWith(form.keys) || isPart(form)));
  }

  const leastShare = 0.5; // the minimum share for a section that is missing a word

  // find returns the matching sections, best first. A section that the query names, as "lesson 3" does, beats all others.
  // Ties stay in the manual's order.
  function find(query) {
    if (query.weight === 0) return [];
    const results = [];
    for (const section of index.sections) {
      const named = section.names.find((name) => query.whole.includes(name.keys));
      if (named) {
        results.push({ section, score: Number.MAX_VALUE, isComplete: true, line: named.line });
        continue;
      }

      const found = share(query, section.keys.all);
      const isComplete = query.terms.every((term) => valueIn(section.keys.all, term) > 0);
      if (!isComplete && found < leastShare) continue;

      const scores = section.lines.map((line) => lineScore(query, line));
      const best = Math.max(0, ...scores);
      if (best === 0 && share(query, section.keys.heading + section.keys.keywords) === 0) continue; // only the page title matches
      const mentions = scores.filter((score) => score > best / 2).length;
      const score = section.rank * found ** 2 * (headingScore(query, section) + best + mentions / (mentions + 2));
      results.push({ section, score, isComplete, line: section.lines[scores.indexOf(best)]?.text || '' });
    }
    return results.sort((a, b) => b.score - a.score);
  }

  // ---- Results

  const mostResults = 30;

  function element(tag, ...children) {
    const e = document.createElement(tag);
    e.append(...children);
    return e;
  }

  const matchesIn = (query, text) => [...text.matchAll(wordPattern)].filter(([word]) => isAsked(query, word));

  // marked returns text as DOM nodes, with the query's words highlighted.
  function marked(query, text) {
    const nodes = [];
    let done = 0;
    for (const match of matchesIn(query, text)) {
      nodes.push(text.slice(done, match.index), element('mark', match[0]));
      done = match.index + match[0].length;
    }
    return [...nodes, text.slice(done)];
  }

  // excerpt trims a long line so that its first match is near the start.
  function excerpt(query, line) {
    const [lead, length] = [40, 180];
    const exact = line.toLowerCase().indexOf(query.text);
    const match = exact >= 0 ? exact : matchesIn(query, line)[0]?.index;
    const start = match > lead && line.length > length ? line.lastIndexOf(' ', match - lead) + 1 : 0;
    const rest = line.slice(start);
    const shown = rest.length > length ? `${rest.slice(0, length).replace(/ \S{0,20}$/, '')} …` : rest;
    return start > 0 ? `… ${shown}` : shown;
  }

  function resultItem(query, { section, line }) {
    const title = element('b', ...marked(query, section.heading));
    if (section.page !== section.heading) title.prepend(element('span', `${section.page} › `));
    const link = element('a', title, ' ', element('small', ...marked(query, excerpt(query, line))));
    const inText = share(query, section.keys.heading) < share(query, keysOf(line));
    const firstWords = wordsOf(line).slice(0, 12).join(' ');
    link.href = `${section.file}${inText ? `?find=${encodeURIComponent(firstWords)}` : ''}#${section.anchor}`;
    return element('li', link);
  }

  let loading = null; // a promise, once loading has begun

  function loadIndex() {
    loading ||= new Promise((resolve, reject) => {
      const script = Object.assign(element('script'), { src: `search-index.js${edition}`, onload: resolve, onerror: reject });
      document.head.append(script);
    }).then(() => {
      index = prepare(window.manualIndex);
    }, () => {
      loading = null; // retry on the next keystroke
    });
    return loading;
  }

  async function update() {
    panel.hidden = field.value.trim() === '';
    if (!index) status.textContent = 'Loading the index…';
    await loadIndex();
    if (!index) {
      status.textContent = 'The index could not be loaded. Check your connection, and type again.';
      return;
    }
    const query = parse(field.value);
    const results = find(query);
    list.replaceChildren(...results.slice(0, mostResults).map((result) => resultItem(query, result)));
    status.textContent = describeCount(results.length, !results.some((result) => result.isComplete));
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
    field.focus({ preventScroll: true });
    field.select();
  });
  form.hidden = false;

  // ---- Highlight the matching line after following a result, since sections can be long

  const textOf = (block) => (block.cells ? [...block.cells].map((cell) => cell.textContent).join(' · ') : block.textContent);

  function blocksBelow(heading) {
    const candidates = [...document.querySelectorAll('main :is(h1, h2, h3, h4, p, li, tbody tr, pre, summary)')];
    const below = candidates.slice(candidates.indexOf(heading) + 1);
    const end = below.findIndex((block) => block.matches('h1, h2, h3, h4'));
    return end < 0 ? below : below.slice(0, end);
  }

  // showFoundLine highlights the block containing the "find" parameter, which holds the line's first words.
  function showFoundLine() {
    const firstWords = new URLSearchParams(location.search).get('find');
    const heading = document.querySelector(':target');
    if (!firstWords || !heading) return;
    const block = blocksBelow(heading).find((candidate) => keysOf(textOf(candidate)).includes(keysOf(firstWords)));
    if (!block) return;

    block.classList.add('found');
    const folded = block.closest('details');
    if (folded) folded.open = true;
    if (block.getBoundingClientRect().bottom > innerHeight) block.scrollIntoView({ block: 'center' });
  }

  addEventListener('load', () => {
    showFoundLine();
    // Drop the query string, or it would end up in every link that the reader copies.
    if (location.search) history.replaceState(null, '', location.pathname + location.hash);
  });
})();
