// The kinds of slides. deck.js makes them from a chapter, and present.js shows them.
//
// A slide has these members:
//   source           its element in the page
//   figure           the figure that it shows, unless it is a text
//   radio            the button of that figure among its choices, if it has one
//   heading          the title of its section
//   mount(stage)     fills the stage, which has an element for copied words
//   arrange()        suits the stage to the size of the window
//   begin(place)     shows its first step ("start"), its last one ("end"), the one that the page shows ("here"),
//                    or the one with a number, from 0
//   shownStep()      returns that number for the present step
//   advance(by)      takes one step on (1) or back (-1), and reports whether it had such a step
//   unmount(isLast)  gives back to the page what it has taken
(() => {
  'use strict';

  const { arrange, shrinkWords, cropFilm, uncropFilm, cropStill } = window.raftariumStage;
  const wordsOf = (stage) => stage.querySelector('.words');
  const stepAt = (place, start = 0, here = 0) => ({ start, here, end: Infinity })[place] ?? place;

  // A TextSlide shows copies of some elements, perhaps with a picture. Its steps unfold the hints of a task one by one.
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

    // arrange keeps room for the hints, so that the picture does not change with them.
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

  // A QuestionSlide has two steps: the choices, and then the right one with its reason. A click on any choice shows the
  // reply to that one instead.
  class QuestionSlide extends TextSlide {
    // Each answer has a button for its choice, its reply, and isRight.
    constructor(source, text, answers, picture) {
      super(source, 'asks', [text], picture);
      this.answers = answers;
      this.step = 0; // 1 once the audience has seen a right answer
      for (const answer of answers) answer.button.addEventListener('click', () => this.show([answer]));
    }

    // show marks some choices, and shows the reply to the first of them.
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

  // A FigureSlide shows a figure, or one run of a figure with choices. The figure itself moves to the stage, and so keeps
  // its state and its listeners. film.js or majorities.js gives it a player, unless it is a still picture.
  class FigureSlide {
    constructor(figure, { notes = [], radio = null, firstStep = 0, restarts = false } = {}) {
      this.figure = figure;
      this.source = figure.closest('.runs') ?? figure;
      this.notes = notes; // of a teacher, or the question of an experiment
      this.radio = radio;
      this.firstStep = firstStep; // a further run omits the beats that the first one has shown
      this.restarts = restarts; // it is the first slide of its choices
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

    // choose shows this run in place of another one. The opening of an experiment has no radio button.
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

      const step = stepAt(place, this.firstStep, player.resumeStep());
      this.earliestStep = Math.min(step, this.firstStep);
      await player.begin(step);
    }

    shownStep() {
      return this.figure.player?.shownStep?.() ?? 0;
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
