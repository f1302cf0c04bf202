// Plays the films of the figures. Package figures records each film as a script that calls raftariumFilm.
(() => {
  'use strict';

  const phone = matchMedia('(max-width: 40rem)'); // as in style.css
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

  // A Film has the frames of a figure. Its times are in milliseconds. A position is a place on the slider, from 0 to 1.
  // The beats of a film in the book have equal distances there, and the slider stands still while the film holds.
  class Film {
    constructor(data) {
      this.data = data;
      this.starts = [];
      let time = 0;
      for (const frame of data.frames) {
        this.starts.push(time);
        time += frame.ms;
      }
      this.length = this.starts.at(-1); // the last frame stays

      const holdAt = (frame) => ({ from: this.starts[frame], to: this.starts[frame] + data.frames[frame].ms });
      this.holds = data.beats?.map(holdAt) ?? [{ from: 0, to: 0 }, { from: this.length, to: this.length }];
    }

    frameAt(time) {
      return this.starts.findLastIndex((start) => start <= time);
    }

    // holdBefore returns the number of the last hold that has begun at a time.
    holdBefore(time) {
      return this.holds.findLastIndex((hold) => hold.from <= time);
    }

    positionAt(time) {
      const i = this.holdBefore(time);
      const passed = Math.max(time - this.holds[i].to, 0);
      const part = passed && passed / (this.holds[i + 1].from - this.holds[i].to);
      return (i + part) / (this.holds.length - 1);
    }

    timeAt(position) {
      const place = position * (this.holds.length - 1);
      const snap = this.data.beats ? 0.1 : 0; // a finger cannot hit a dot exactly
      if (Math.abs(place - Math.round(place)) <= snap) return this.holds[Math.round(place)].from;
      const i = Math.floor(place);
      return this.holds[i].to + (place - i) * (this.holds[i + 1].from - this.holds[i].to);
    }

    caption(frame) {
      return this.data.captions[this.data.frames[frame].caption];
    }

    // stepTimes returns the times at which the arrow keys stop: the beats, or else the changes of the caption.
    stepTimes() {
      const changes = this.starts.filter((_, frame) => frame > 0 && this.caption(frame) !== this.caption(frame - 1));
      return [...changes, ...this.holds.map((hold) => hold.from)].sort((a, b) => a - b);
    }

    // draw fills an svg element with a frame. The film has the number of a colour in place of the colour.
    draw(svg, frame) {
      const runs = this.data.frames[frame].runs;
      let markup = '';
      for (let i = 0; i < runs.length; i += 2) {
        markup += this.data.elements.slice(runs[i], runs[i] + runs[i + 1]).join('');
      }
      svg.innerHTML = markup;

      const colours = dark.matches ? this.data.dark : this.data.light;
      for (const name of ['fill', 'stroke']) {
        for (const shape of svg.querySelectorAll(`[${name}^="#"]`)) {
          shape.setAttribute(name, colours[parseInt(shape.getAttribute(name).slice(1), 16)]);
        }
      }
    }
  }

  // ---- Loading

  const films = new Map(); // promises, by the name of the file

  window.raftariumFilm = (data) => {
    document.currentScript.film = new Film(data);
  };

  // load returns a promise of a figure's film for the present width of the window. A failed load can be tried again.
  function load(figure) {
    const file = `${encodeURIComponent(figure.dataset.film)}.${phone.matches ? 'narrow' : 'wide'}.js?${figure.dataset.edition}`;
    if (!films.has(file)) {
      films.set(file, new Promise((resolve, reject) => {
        const script = document.createElement('script');
        script.src = file;
        script.onload = script.onerror = () => {
          script.remove();
          if (script.film) {
            resolve(script.film);
          } else {
            films.delete(file);
            reject(new Error(`${file} did not load`));
          }
        };
        document.head.append(script);
      }));
    }
    return films.get(file);
  }

  // ---- The sentence below the picture

  // A Line shows one sentence at a time. The page has those of all beats, above each other, so that the line keeps its
  // height and a browser translates them once. Any other text goes into the paragraph "spoken".
  class Line {
    constructor(element, slider) {
      this.element = element;
      this.slider = slider;
      this.beats = [...element.querySelectorAll('.beat')];
      this.spoken = element.querySelector('.spoken');
      this.text = this.spoken.textContent; // the page may have its translation
      this.lastText = this.text;
    }

    // showBeat shows the sentence of a beat. It is pale once the picture has moved on.
    showBeat(beat, isPast) {
      this.select(this.beats.at(beat));
      this.element.classList.toggle('past', isPast);
    }

    say(text) {
      if (text !== this.text) this.spoken.textContent = text;
      this.text = text;
      this.select(this.spoken);
      this.element.classList.remove('past');
    }

    rest() {
      if (this.beats.length > 0) {
        this.showBeat(-1, false);
      } else {
        this.say(this.lastText);
      }
    }

    select(paragraph) {
      for (const p of this.element.children) p.setAttribute('aria-hidden', p !== paragraph);
      if (this.slider.getAttribute('aria-valuetext') !== paragraph.textContent) {
        this.slider.setAttribute('aria-valuetext', paragraph.textContent);
      }
    }
  }

  // ---- Playing

  let playing = null; // the one Player that plays, or that waits for its film

  // A film stops when its figure leaves the screen.
  const onScreen = new IntersectionObserver((entries) => {
    const latest = entries.findLast((entry) => entry.target === playing?.figure);
    if (latest && !latest.isIntersecting) playing.pause();
  });

  class Player {
    constructor(figure) {
      this.figure = figure;
      this.picture = figure.querySelector('.figure');
      this.button = figure.querySelector('.play');
      this.slider = figure.querySelector('input');
      this.line = new Line(figure.querySelector('.now'), this.slider);
      this.film = null;
      this.time = Infinity; // at rest, the figure shows the end
      this.frame = -1;
      this.svg = null;
      this.request = 0; // of the next animation frame

      const toggle = () => (playing === this ? this.pause() : this.play());
      this.button.addEventListener('click', toggle);
      this.picture.addEventListener('click', toggle);
      this.slider.addEventListener('input', () => this.drag());
      this.slider.addEventListener('keydown', (event) => this.step(event));

      // A reader who reaches for the controls is about to need the film. A failure shows only when they use them.
      const prepare = () => load(figure).catch(() => {});
      figure.querySelector('.player').addEventListener('pointerenter', prepare);
      figure.querySelector('.player').addEventListener('focusin', prepare);
    }

    // ready loads the film, and reports whether that has worked.
    async ready() {
      const slow = setTimeout(() => this.line.say('Loading the film…'), 300);
      try {
        this.film = await load(this.figure);
        return true;
      } catch {
        this.pause();
        this.line.say('The film did not load. Check your connection, and press Play again.');
        return false;
      } finally {
        clearTimeout(slow);
      }
    }

    // play goes on from the present instant, or from the beginning if the film is at rest. If the reader has just
    // chosen this run, it begins near the end of the last beat that all runs share.
    async play(isChosen = false) {
      playing?.pause();
      playing = this;
      onScreen.observe(this.figure);
      this.figure.classList.add('playing');
      this.button.textContent = 'Pause';
      if (!await this.ready()) return;
      if (playing !== this) {
        this.show(this.time);
        return;
      }

      this.show(isChosen ? this.partingTime() : this.resumeTime());
      let before = null;
      const advance = (now) => {
        const longestStep = 100; // a slow device shows the film more slowly, and skips no event
        this.show(this.time + Math.min(now - (before ?? now), longestStep));
        before = now;
        if (this.time < this.film.length) {
          this.request = requestAnimationFrame(advance);
        } else {
          this.pause();
        }
      };
      cancelAnimationFrame(this.request);
      this.request = requestAnimationFrame(advance);
    }

    resumeTime() {
      return this.time < this.film.length ? this.time : 0;
    }

    partingTime() {
      const glance = 1200; // the reader has met this beat in the other runs
      const hold = this.film.holds[this.figure.dataset.parting];
      return hold ? Math.max(hold.to - glance, hold.from) : 0;
    }

    pause() {
      if (playing === this) playing = null;
      cancelAnimationFrame(this.request);
      onScreen.unobserve(this.figure);
      this.figure.classList.remove('playing');
      this.button.textContent = 'Play';
    }

    async drag() {
      playing?.pause();
      const position = this.slider.value / this.slider.max;
      if (await this.ready()) this.show(this.film.timeAt(position));
    }

    // step lets the arrow keys move from beat to beat. With Shift, they move the slider by its usual small steps.
    async step(event) {
      const direction = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }[event.key];
      if (!direction || event.shiftKey || event.altKey || event.metaKey) return;
      event.preventDefault();
      playing?.pause();
      if (!await this.ready()) return;

      const times = this.film.stepTimes();
      const now = this.film.starts[this.film.frameAt(this.time)];
      const next = direction > 0 ? times.find((time) => time > now) : times.findLast((time) => time < now);
      this.show(next ?? now);
    }

    show(time) {
      if (time >= this.film.length) {
        this.rest();
        return;
      }
      this.time = time;
      this.moveSlider(Math.min(this.film.positionAt(time), 0.999));
      const frame = this.film.frameAt(time);
      if (this.film.data.beats) {
        const beat = this.film.holdBefore(time);
        this.line.showBeat(beat, frame !== this.film.data.beats[beat]);
      } else {
        this.line.say(this.film.caption(frame));
      }
      if (frame === this.frame) return;

      this.frame = frame;
      if (!this.svg) {
        this.svg = this.picture.querySelector(phone.matches ? '.narrow svg' : '.wide svg').cloneNode(false);
        this.picture.append(this.svg);
        this.picture.classList.add('moving');
      }
      this.film.draw(this.svg, frame);
    }

    moveSlider(position) {
      this.slider.value = position * this.slider.max;
      this.slider.style.setProperty('--position', position);
    }

    // rest shows the figure's own picture again, which equals the last frame.
    rest() {
      this.time = Infinity;
      this.removeFrame();
      this.moveSlider(1);
      this.line.rest();
    }

    removeFrame() {
      this.frame = -1;
      this.svg?.remove();
      this.svg = null;
      this.picture.classList.remove('moving');
    }

    // redraw keeps the place in the film when the width or the theme changes, because a frame is drawn for one of each.
    async redraw() {
      if (!this.svg) return;
      const old = this.film;
      if (!await this.ready() || !this.svg) return;
      const hold = old.holdBefore(this.time);
      const isHolding = this.time < old.holds[hold].to;
      this.removeFrame();
      this.show(isHolding ? this.film.holds[hold].from + this.time - old.holds[hold].from : this.film.timeAt(old.positionAt(this.time)));
    }
  }

  const players = new Map([...document.querySelectorAll('figure[data-film]')].map((figure) => [figure, new Player(figure)]));

  for (const query of [phone, dark]) {
    query.addEventListener('change', () => players.forEach((player) => player.redraw()));
  }

  // style.css shows the figure of the chosen run. Its film then shows how that run differs.
  for (const choice of document.querySelectorAll('.runs')) {
    const figures = [...choice.querySelectorAll('figure')];
    choice.querySelectorAll('[type=radio]').forEach((radio, i) => radio.addEventListener('change', () => {
      playing?.pause();
      figures.forEach((figure) => players.get(figure)?.rest());
      if (!reducedMotion.matches) players.get(figures[i])?.play(true);
    }));
  }

  // The film on the first page of the book starts by itself, once, unless the reader has been quicker.
  const opening = document.querySelector('figure[data-autoplay]');
  if (opening && !reducedMotion.matches) {
    const mostlyVisible = 0.5;
    const watcher = new IntersectionObserver((entries) => {
      if (entries.at(-1).intersectionRatio < mostlyVisible) return;
      watcher.disconnect();
      const player = players.get(opening);
      if (!playing && !player.film) player.play();
    }, { threshold: mostlyVisible });
    watcher.observe(opening.querySelector('.figure'));
  }
})();
