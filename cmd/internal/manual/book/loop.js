// Keeps the cluster at the opening of an experiment alive: its film repeats while the picture is in view.
(() => {
  'use strict';

  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  const { load, phone, dark } = window.raftariumFilms;

  class Loop {
    constructor(figure) {
      this.figure = figure;
      this.picture = figure.querySelector('.figure');
      this.isInView = false;
      this.svg = null;
      this.request = 0; // of the next animation frame

      new IntersectionObserver((entries) => {
        this.isInView = entries.at(-1).isIntersecting;
        this.restart();
      }).observe(this.picture);
      for (const query of [reducedMotion, phone, dark]) query.addEventListener('change', () => this.restart());
    }

    isWanted() {
      return this.isInView && !reducedMotion.matches;
    }

    async restart() {
      this.stop();
      if (!this.isWanted()) return;
      const film = await load(this.figure).catch(() => null); // the still picture is enough
      if (film && this.isWanted()) this.play(film);
    }

    play(film) {
      this.stop();
      this.svg = this.picture.querySelector(phone.matches ? '.narrow svg' : '.wide svg').cloneNode(false);
      this.picture.append(this.svg);
      this.picture.classList.add('moving');

      const start = performance.now();
      let shown = -1;
      const draw = () => {
        const frame = film.frameAt((performance.now() - start) % film.length);
        if (frame !== shown) film.draw(this.svg, frame);
        shown = frame;
        this.request = requestAnimationFrame(draw);
      };
      draw();
    }

    stop() {
      cancelAnimationFrame(this.request);
      this.svg?.remove();
      this.svg = null;
      this.picture.classList.remove('moving');
    }
  }

  for (const figure of document.querySelectorAll('figure[data-loop]')) new Loop(figure);
})();
