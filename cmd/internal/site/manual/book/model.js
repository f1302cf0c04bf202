// Drives the interactive models. A drag, tap or key selects a position, which is a list of knob values such as "1 3 2".
// We look it up in a table built by package models, so this script knows nothing about Raft.
(() => {
  'use strict';

  const narrow = matchMedia('screen and (max-width: 46rem)'); // as in model.css
  const switchKnob = 0;
  const tapDistance = 5; // in pixels; any further is a drag
  const readingTime = (sentence) => 400 + 220 * sentence.split(' ').length; // in milliseconds

  const numberOf = (grip, name) => Number(grip.getAttribute(`aria-value${name}`));
  const within = (grip, value) => Math.min(Math.max(value, numberOf(grip, 'min')), numberOf(grip, 'max'));

  // Skip redundant writes, which would still trigger a layout.
  function copyAttribute(to, from, name) {
    if (to.getAttribute(name) !== from.getAttribute(name)) to.setAttribute(name, from.getAttribute(name));
  }

  // morph updates shown's children to match wanted's. It reuses children with the same key, so that they animate into
  // place and a grip doesn't lose focus or an active touch.
  function morph(shown, wanted) {
    const keyOf = (child, i) => child.dataset.key ?? `${child.tagName} ${i}`;
    const unused = new Map([...shown.children].map((child, i) => [keyOf(child, i), child]));
    const children = [...wanted.children].map((child, i) => {
      const kept = unused.get(keyOf(child, i));
      if (!kept) return child;
      unused.delete(keyOf(child, i));
      if (kept.isEqualNode(child)) return kept;
      for (const name of child.getAttributeNames()) copyAttribute(kept, child, name);
      if (child.tagName === 'text') kept.textContent = child.textContent;
      else morph(kept, child);
      return kept;
    });
    for (const child of unused.values()) child.remove();
    children.forEach((child, i) => {
      if (shown.children[i] !== child) shown.insertBefore(child, shown.children[i] ?? null);
    });
  }

  class Model {
    table = null; // null unless it has loaded
    position = '';
    hasWon = false; // by the reader, not by the tour
    timer = 0; // for the automatic move to the next position
    drag = null; // see press
    step = 0; // index into the tour, on a slide
    positionInPage = null; // restored when the slide ends

    constructor(figure) {
      this.figure = figure;
      this.svg = figure.querySelector('svg.live');
      this.sentence = figure.querySelector('.outcome .live');
      this.answer = figure.nextElementSibling;
      this.loaded = this.load();
    }

    async load() {
      this.answer.open = false;
      const script = document.createElement('script');
      script.src = this.figure.dataset.table;
      await new Promise((resolve) => {
        script.onload = script.onerror = resolve;
        document.head.append(script);
      });
      if (!script.table) {
        this.figure.classList.add('unloaded');
        this.answer.open = true;
        return;
      }
      this.table = script.table;
      this.show(this.table.tour[0]);
      this.sentence.setAttribute('role', 'status'); // set late, so that page load announces nothing
      this.listen();
    }

    listen() {
      const { figure, svg } = this;
      svg.addEventListener('pointerdown', (event) => this.press(event));
      svg.addEventListener('pointermove', (event) => this.pull(event));
      svg.addEventListener('pointerup', (event) => this.release(event));
      svg.addEventListener('pointercancel', (event) => this.release(event));
      svg.addEventListener('touchstart', (event) => this.drag?.holdsGrip && event.preventDefault(), { passive: false }); // prevent scrolling
      svg.addEventListener('keydown', (event) => this.pressKey(event));
      svg.addEventListener('click', (event) => this.turn(JSON.parse(event.target.closest('[data-to]')?.dataset.to ?? '{}')));
      figure.querySelector('.again').addEventListener('click', () => this.startAgain());
      for (const button of figure.querySelectorAll('.rules button')) {
        button.addEventListener('click', () => this.turn({ [switchKnob]: button.value }));
      }
      narrow.addEventListener('change', () => this.play(this.position));
    }

    // show draws a position without advancing from it.
    show(position) {
      const { pool, rows } = this.table;
      const row = rows[position];
      const size = narrow.matches ? 'narrow' : 'wide';
      clearTimeout(this.timer);
      this.position = position;

      const wanted = this.figure.querySelector(`.${size} svg`).cloneNode();
      wanted.innerHTML = row[size].map((i) => pool[i]).join('');
      for (const name of ['viewBox', 'font-size']) copyAttribute(this.svg, wanted, name);
      morph(this.svg, wanted);
      for (const piece of this.svg.children) {
        piece.style.transform = piece.getAttribute('transform').replace(/ (.*)\)/, 'px, $1px)'); // only CSS transforms animate in every browser
        if (!piece.matches('[aria-hidden], :has([role])')) piece.setAttribute('aria-hidden', true);
      }

      const sentence = (row.won ? '<b>You did it.</b> ' : '') + pool[row.sentence];
      if (this.sentence.innerHTML !== sentence) this.sentence.innerHTML = sentence;
      this.figure.dataset.position = position;
      this.figure.classList.toggle('won', Boolean(row.won));
      for (const button of this.figure.querySelectorAll('.rules button')) {
        button.setAttribute('aria-pressed', button.value === position.split(' ')[switchKnob]);
      }
    }

    // play shows a position, then any that follow automatically. Each wait restarts the timer arcs.
    play(position) {
      this.show(position);
      const { then } = this.table.rows[position];
      if (!then) return;
      const wait = readingTime(this.sentence.textContent);
      this.timer = setTimeout(() => this.play(then), wait);
      this.svg.style.setProperty('--wait', `${wait}ms`);
      for (const arc of this.svg.querySelectorAll('.arc')) arc.replaceWith(arc.cloneNode());
    }

    // turn applies knob changes. For example, {2: 0} leads from "1 3 2" to "1 3 0".
    turn(changes) {
      const position = Object.assign(this.position.split(' '), changes).join(' ');
      if (position === this.position) return;
      this.figure.classList.add('touched');
      this.play(position);
      this.hasWon ||= Boolean(this.table.rows[position].won);
      if (this.hasWon && switchKnob in changes) this.answer.open = true;
    }

    // slide moves grip to value, using the knob changes listed in its data-moves.
    slide(grip, value) {
      const moves = JSON.parse(grip.dataset.moves);
      this.turn(moves[within(grip, value) - numberOf(grip, 'min')]);
    }

    // startAgain resets everything except the rule switch.
    startAgain() {
      const knobs = this.table.tour[0].split(' ');
      const rule = this.figure.querySelector('.rules [aria-pressed=true]');
      if (rule) knobs[switchKnob] = rule.value;
      this.play(knobs.join(' '));
    }

    // press starts a drag on a grip or its lane. The lane has one column per value.
    press(event) {
      const slider = event.target.closest('[data-slider]')?.dataset.slider;
      if (!slider || event.button !== 0 || this.drag) return;
      const [lane, grip] = this.svg.querySelectorAll(`[data-slider="${slider}"]`);
      const { left, width } = lane.getBoundingClientRect();
      const columnWidth = width / (numberOf(grip, 'max') - numberOf(grip, 'min') + 1);
      this.drag = {
        grip, columnWidth, pointerId: event.pointerId, holdsGrip: grip.contains(event.target), hasMoved: false,
        startX: event.clientX, startValue: numberOf(grip, 'now'),
        tappedValue: numberOf(grip, 'min') + Math.floor((event.clientX - left) / columnWidth),
      };
      this.svg.setPointerCapture(event.pointerId);
    }

    // pull keeps the grip under the pointer. At 2.3 columns, we show position 2 and offset the grip by 0.3.
    pull(event) {
      if (this.drag?.pointerId !== event.pointerId) return;
      if (event.pointerType === 'mouse' && event.buttons === 0) { // a context menu has swallowed the pointerup
        this.release(event);
        return;
      }
      const { grip, columnWidth, startX, startValue } = this.drag;
      this.drag.hasMoved ||= Math.abs(event.clientX - startX) > tapDistance;
      if (!this.drag.hasMoved) return;
      const exact = within(grip, startValue + (event.clientX - startX) / columnWidth);
      grip.classList.add('held');
      grip.style.transform = `translateX(${(exact - Math.round(exact)) * columnWidth / this.svg.getScreenCTM().a}px)`;
      this.slide(grip, Math.round(exact));
    }

    release(event) {
      if (this.drag?.pointerId !== event.pointerId) return;
      const { grip, holdsGrip, hasMoved, tappedValue } = this.drag;
      this.drag = null;
      grip.classList.remove('held');
      grip.style.transform = '';
      if (event.type === 'pointerup' && !hasMoved && !holdsGrip) this.slide(grip, tappedValue);
    }

    pressKey(event) {
      if (event.altKey || event.ctrlKey || event.metaKey) return;
      const control = event.target;
      const { moves, to } = control.dataset;
      const change = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -Infinity, End: Infinity }[event.key];
      if (moves && change) this.slide(control, numberOf(control, 'now') + change);
      else if (to && [' ', 'Enter'].includes(event.key)) this.turn(JSON.parse(to));
      else return;
      event.preventDefault();
    }

    // ---- The Player interface for slides.js, which steps through the author's tour

    prepare() { return this.loaded; }
    resumeStep() { return 0; }
    shownStep() { return this.step; }

    async begin(step) {
      this.figure.classList.add('loading');
      await this.loaded;
      this.figure.classList.remove('loading');
      if (!this.table) return;
      this.positionInPage ??= this.position;
      this.step = Math.min(step, this.table.tour.length - 1);
      this.show(this.table.tour[this.step]);
    }

    advance(by) {
      if (!this.table?.tour[this.step + by]) return false;
      this.step += by;
      this.show(this.table.tour[this.step]);
      return true;
    }

    leave() {
      if (this.positionInPage) this.play(this.positionInPage);
      this.positionInPage = null;
    }

    // still returns the static image, for the answer slide.
    still() {
      const picture = document.createElement('div');
      picture.className = 'figure';
      picture.innerHTML = `<span>${this.figure.querySelector(narrow.matches ? '.narrow' : '.wide').innerHTML}</span>`;
      return picture;
    }
  }

  for (const figure of document.querySelectorAll('figure[data-model]')) figure.player = new Model(figure);
})();
