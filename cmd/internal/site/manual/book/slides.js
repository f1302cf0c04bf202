// The slide classes. deck.js creates slides from a chapter, and present.js shows them.
//
// Every slide has these members:
//   source             the page element that it came from
//   figure             its figure, unless it's a text slide
//   radio              the radio button that selects that figure, if any
//   heading            its section's title
//   mount(stage)       fills the stage element, putting any copied text in .words
//   arrange()          fits the layout to the window
//   begin(place)       shows a step: "start", "end", "here" (whichever the page is showing), or a 0-based number
//   shownStep()        returns the current step's number, as used by begin and by the slide's address
//   advance(by)        steps forward (1) or back (-1), and reports whether it could
//   unmount(isLast)    returns any borrowed elements to the page
(() => {
  'use strict';

  const { arrange, shrinkWords, cropFilm, uncropFilm, cropStill } = window.raftariumStage;
  const wordsOf = (stage) => stage.querySelector('.words');
  const stepAt = (place, start = 0, here = 0) => ({ start, here, end: Infinity })[place] ?? place;

  // A TextSlide shows copied elements and an optional image. Its steps reveal a task's hints one by one.
  class TextSlide {
    constructor(source, kind, texts, picture = null) {
      this.source = source;
      this.kind = kind; // a class for present.css
      this.texts = texts;
      this.picture = picture;
      this.hints = texts.flatMap((text) => [...text.querySelectorAll('details')]);
      this.stage = null;
    }

    mount(stage) {
      this.stage = stage;
      stage.className = `slide text ${this.kind}`;
      wordsOf(stage).replaceChildren(...this.texts);
      if (!this.picture) return;
      stage.append(this.picture);
      cropStill(this.picture);
    }

    // arrange reserves space for the hints, so that the image doesn't move as they open.
    arrange() {
      const folded = this.hints.filter((details) => !details.open);
      for (const details of folded) details.open = true;
      arrange(this.stage);
      for (const details of folded) details.open = false;
      shrinkWords(this.stage);
    }

    begin(place) {
      this.hints.forEach((details, i) => { details.open = i < stepAt(place); });
      shrinkWords(this.stage);
    }

    shownStep() {
      return this.hints.filter((details) => details.open).length;
    }

    advance(by) {
      const hint = by > 0 ? this.hints.find((details) => !details.open) : this.hints.findLast((details) => details.open);
      if (hint) hint.open = by > 0;
      shrinkWords(this.stage);
      return hint !== undefined;
    }

    unmount() {
      this.picture?.remove();
    }
  }

  // A QuestionSlide has two steps: the choices, then the right answer and its explanation. Clicking any choice shows
  // its explanation instead.
  class QuestionSlide extends TextSlide {
    // Each answer is {button, reply, isRight}.
    constructor(source, text, answers, picture) {
      super(source, 'asks', [text], picture);
      this.answers = answers;
      this.step = 0; // 1 once the audience has seen a right answer
      for (const answer of answers) answer.button.addEventListener('click', () => this.show([answer]));
    }

    // show highlights the chosen answers and shows the first one's reply.
    show(chosen) {
      if (chosen[0]?.isRight) this.step = 1;
      for (const answer of this.answers) {
        answer.button.setAttribute('aria-pressed', chosen.includes(answer));
        answer.reply.setAttribute('aria-hidden', answer !== chosen[0]);
      }
    }

    begin(place) {
      this.step = Math.min(stepAt(place), 1);
      this.show(this.step > 0 ? this.answers.filter((answer) => answer.isRight) : []);
    }

    shownStep() {
      return this.step;
    }

    advance(by) {
      const step = this.step + by;
      const hasStep = step === 0 || step === 1;
      if (hasStep) this.begin(step);
      return hasStep;
    }
  }

  // A FigureSlide shows a figure, or one of its runs. The figure is moved rather than copied, so it keeps its state and
  // listeners. Unless it's a still image, film.js, model.js or majorities.js gives it a player.
  class FigureSlide {
    constructor(figure, { notes = [], radio = null, firstStep = 0, restarts = false } = {}) {
      this.figure = figure;
      this.source = figure.closest('.runs') ?? figure;
      this.notes = notes; // a teacher's notes, or an experiment's question
      this.radio = radio;
      this.firstStep = firstStep; // later runs skip the beats shared with the first
      this.restarts = restarts; // true on the first slide of a set of runs
      this.earliestStep = firstStep; // the lecturer can begin a presentation before firstStep
      this.stage = null;
      this.standIn = document.createElement('div');
    }

    mount(stage) {
      this.stage = stage;
      stage.className = 'slide film';
      wordsOf(stage).replaceChildren(...this.notes);
      this.source.replaceWith(this.standIn);
      stage.append(this.source);
      cropFilm(this.source);
      this.choose();
    }

    // choose selects this slide's run. An experiment's opening has no radio button, so it clears them all.
    choose() {
      for (const radio of this.source.querySelectorAll('[type=radio]')) radio.checked = radio === this.radio;
    }

    arrange() {
      arrange(this.stage);
    }

    async begin(place) {
      const { player } = this.figure;
      if (this.restarts && place === 'start') this.source.dispatchEvent(new Event('restart'));
      if (!player) {
        if (this.radio) this.figure.dispatchEvent(new Event('resultshown', { bubbles: true }));
        return;
      }

      const step = Number.isInteger(place) ? this.stepWithNumber(place) : stepAt(place, this.firstStep, player.resumeStep());
      this.earliestStep = Math.min(step, this.firstStep);
      await player.begin(step, place === 'start');
    }

    shownStep() {
      const step = this.figure.player?.shownStep?.() ?? 0;
      return step - this.addedSteps().filter((added) => added <= step).length;
    }

    // addedSteps returns the indexes of the beats that share the number of the beat before them, in ascending order.
    addedSteps() {
      return [...this.figure.querySelectorAll('.beat')].flatMap((beat, i) => (beat.matches('.added') ? [i] : []));
    }

    // stepWithNumber returns the index of the first step that has this number.
    stepWithNumber(number) {
      let step = number;
      for (const added of this.addedSteps()) {
        if (added <= step) step++;
      }
      return step;
    }

    advance(by) {
      return this.figure.player?.advance(by, this.earliestStep) ?? false;
    }

    unmount(isLast) {
      this.figure.player?.leave(isLast);
      uncropFilm(this.source);
      this.standIn.replaceWith(this.source);
    }
  }

  window.raftariumSlides = { TextSlide, QuestionSlide, FigureSlide };
})();
