// Turns a chapter into a list of slides, which present.js shows.
//
// A slide has these members:
//   source           its element in the page
//   figure           the figure that it shows, unless it is a text
//   radio            the button of that figure among its choices, if it has one
//   heading          the title of its section
//   mount(stage)     fills the stage, which has an element for copied words
//   arrange()        suits the stage to the size of the window
//   begin(place)     shows its first step ("start"), its last one ("end"), or the one that the page shows ("here")
//   advance(by)      takes one step on (1) or back (-1), and reports whether it had such a step
//   unmount(isLast)  gives back to the page what it has taken
(() => {
  'use strict';

  const wordsOf = (stage) => stage.querySelector('.words');

  // copyOf returns a copy of a text without its anchors and its links to the glossary.
  function copyOf(element) {
    const copy = element.cloneNode(true);
    for (const named of [copy, ...copy.querySelectorAll('[id]')]) named.removeAttribute('id');
    for (const link of copy.querySelectorAll('a[data-definition], :is(h1, h2) > a')) link.replaceWith(...link.childNodes);
    return copy;
  }

  function titleOf(text) {
    const title = document.createElement('h2');
    title.textContent = text;
    return title;
  }

  // shrinkWords makes the font of a long text smaller until the text fits, but at most by half.
  function shrinkWords(stage) {
    const words = wordsOf(stage);
    for (let percent = 100; percent >= 50; percent -= 5) {
      words.style.setProperty('--shrink', percent / 100);
      if (words.scrollHeight <= words.clientHeight) return;
    }
  }

  // usePicture tells present.css how much wider a picture is than its drawing, so that its empty sides take no room.
  function usePicture(stage, picture) {
    const svg = picture?.querySelector('.wide svg[data-used-width]');
    stage.style.setProperty('--overhang', svg ? svg.viewBox.baseVal.width / svg.dataset.usedWidth : 1);
  }

  // A TextSlide shows copies of some elements, perhaps beside a picture. Its steps unfold their details: all replies to
  // a question at once, or the hints of a task one by one.
  class TextSlide {
    constructor(source, kind, texts, picture = null) {
      this.source = source;
      this.kind = kind; // a class for present.css
      this.texts = texts;
      this.picture = picture;
      this.stage = null;

      const folded = texts.flatMap((text) => [...text.querySelectorAll('details')]);
      this.isQuestion = folded.some((details) => details.matches('.choice'));
      this.steps = this.isQuestion ? [folded] : folded.map((details) => [details]);
    }

    mount(stage) {
      this.stage = stage;
      stage.className = `slide text ${this.kind}`;
      stage.classList.toggle('beside', this.picture !== null);
      wordsOf(stage).replaceChildren(...this.texts);
      if (this.picture) stage.append(this.picture);
      usePicture(stage, this.picture);
    }

    // arrange fits the text. A question keeps room for its replies, so that its font does not change with them.
    arrange() {
      const folded = this.isQuestion ? this.steps[0].filter((details) => !details.open) : [];
      for (const details of folded) details.open = true;
      shrinkWords(this.stage);
      for (const details of folded) details.open = false;
    }

    begin(place) {
      for (const details of this.steps.flat()) details.open = place === 'end';
      this.arrange();
    }

    advance(by) {
      const opens = by > 0;
      const wouldChange = (step) => step.some((details) => details.open !== opens);
      const step = opens ? this.steps.find(wouldChange) : this.steps.findLast(wouldChange);
      for (const details of step ?? []) details.open = opens;
      this.arrange();
      return step !== undefined;
    }

    unmount() {
      this.picture?.remove();
    }
  }

  // A FigureSlide shows a figure, or one run of a figure with choices. The figure itself moves to the stage, and so keeps
  // its state and its listeners. film.js or majorities.js gives it a player, unless it is a still picture.
  class FigureSlide {
    constructor(figure, { radio = null, firstStep = 0, restarts = false } = {}) {
      this.figure = figure;
      this.source = figure.closest('.runs') ?? figure;
      this.notes = [...figure.closest('.stop')?.querySelectorAll(':scope > p') ?? []].map(copyOf); // of a teacher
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
      usePicture(stage, this.figure);
      this.choose();
    }

    // choose shows this run in place of another one. The opening of an experiment has no radio button.
    choose() {
      for (const radio of this.source.querySelectorAll('[type=radio]')) radio.checked = radio === this.radio;
    }

    // arrange puts the sentence beside the picture if that makes the picture larger, and leaves room for its choices.
    arrange() {
      const { stage } = this;
      const scaleIf = (isBeside) => {
        stage.classList.toggle('beside', isBeside);
        shrinkWords(stage);
        const svg = [...stage.querySelectorAll('.figure svg')].find((variant) => variant.getClientRects().length > 0);
        return svg?.getScreenCTM().a ?? 0;
      };
      const worthwhileGain = 1.05;
      const hasSentence = stage.querySelector('.words p, .now') !== null;
      const scaleAbove = scaleIf(false);
      const scaleBeside = scaleIf(true);
      const choices = stage.querySelector('fieldset');
      const choicesFit = !choices || choices.scrollWidth <= choices.clientWidth;
      scaleIf(hasSentence && choicesFit && scaleBeside > worthwhileGain * scaleAbove);
    }

    async begin(place) {
      const { player } = this.figure;
      if (this.restarts && place === 'start') this.source.dispatchEvent(new Event('restart'));
      if (!player) {
        if (this.radio) this.figure.dispatchEvent(new Event('resultshown', { bubbles: true }));
        return;
      }

      const step = { start: this.firstStep, here: player.resumeStep(), end: Infinity }[place];
      this.earliestStep = Math.min(step, this.firstStep);
      await player.begin(step);
    }

    advance(by) {
      return this.figure.player?.advance(by, this.earliestStep) ?? false;
    }

    unmount(isLast) {
      this.figure.player?.leave(isLast);
      this.standIn.replaceWith(this.source);
    }
  }

  function slidesOfRuns(runs) {
    const radios = runs.querySelectorAll('[type=radio]');
    const opening = runs.querySelector('.opening figure');
    const slides = [...runs.querySelectorAll('.option figure')].map((figure, i) => new FigureSlide(figure, {
      radio: radios[i],
      firstStep: i === 0 ? 0 : Number(figure.dataset.shared ?? 0),
      restarts: i === 0 && !opening,
    }));
    return opening ? [new FigureSlide(opening, { restarts: true }), ...slides] : slides;
  }

  // questionSlide shows a question or a task beside the picture that comes before it in the page.
  function questionSlide(question, earlierSlides) {
    const copy = copyOf(question);
    for (const details of copy.querySelectorAll('details:has(.stop)')) details.remove(); // these notes get their own slides

    const { source } = earlierSlides.findLast((slide) => slide.figure) ?? {};
    const picture = (source?.querySelector('.default') ?? source)?.querySelector('.figure');
    return new TextSlide(question, 'asks', [copy], picture ? pictureAtRest(picture) : null);
  }

  function pictureAtRest(picture) {
    const copy = copyOf(picture);
    copy.querySelector(':scope > svg')?.remove(); // the frame of a film
    copy.classList.remove('moving');
    copy.removeAttribute('aria-hidden');
    return copy;
  }

  // slidesOf returns the slides for one of the elements that raftariumSlides finds.
  function slidesOf(element, chapter, heading, earlierSlides) {
    if (element.matches('h1')) {
      const texts = chapter.querySelectorAll('.chapter b, h1, .lead');
      return [new TextSlide(element, 'title', [...texts].map(copyOf))];
    }
    if (element.matches('.runs')) return slidesOfRuns(element);
    if (element.matches('figure')) return [new FigureSlide(element)];
    if (element.matches('.question')) return [questionSlide(element, earlierSlides)];
    if (element.matches('.answer')) {
      const [summary, ...paragraphs] = element.children;
      return [new TextSlide(element, 'prose', [titleOf(summary.textContent), ...paragraphs.map(copyOf)])];
    }
    if (element.matches('blockquote')) return [new TextSlide(element, 'prose', [titleOf(heading), copyOf(element)])];
    return [new TextSlide(element, 'prose', [copyOf(element)])];
  }

  // raftariumSlides returns the slides of a chapter or of a teacher's lesson, in the order of its text.
  window.raftariumSlides = (chapter) => {
    const shown = 'h1, .runs, figure:not(.runs *), .diagram, .question, .answer, blockquote, .stop:not(:has(figure)), .moral';
    const slides = [];
    let heading = '';
    for (const element of chapter.querySelectorAll(`h2, ${shown}`)) {
      if (element.matches('h1, h2')) heading = element.textContent;
      if (element.matches('h2')) continue;

      for (const slide of slidesOf(element, chapter, heading, slides)) {
        slide.heading = heading;
        slides.push(slide);
      }
    }
    return slides;
  };
})();
