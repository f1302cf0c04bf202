// Builds the slide deck for a chapter or a teacher's lesson. See docs/contributing/chapters.md for how to mark
// sentences for slides.
(() => {
  'use strict';

  const { TextSlide, QuestionSlide, FigureSlide } = window.raftariumSlides;

  // copyOf clones an element, removing its IDs and any links that would leave the presentation.
  function copyOf(element) {
    const copy = element.cloneNode(true);
    for (const named of [copy, ...copy.querySelectorAll('[id]')]) named.removeAttribute('id');
    for (const link of copy.querySelectorAll('a:not(.run)')) link.replaceWith(...link.childNodes);
    return copy;
  }

  function make(tag, className, ...children) {
    const element = document.createElement(tag);
    element.className = className;
    element.append(...children);
    return element;
  }

  // markedIn returns a paragraph for each passage in element that is marked for slides.
  function markedIn(element) {
    return [...element.querySelectorAll('[data-slide]')].map((passage) => make('p', 'marked', ...copyOf(passage).childNodes));
  }

  // pictureBefore returns a still copy of the most recent figure or diagram, or null.
  function pictureBefore(earlierSlides) {
    const source = earlierSlides.findLast((slide) => slide.figure || slide.source.matches('.diagram'))?.source;
    if (source?.matches('[data-model]')) return source.player.still();
    if (source?.matches('.diagram')) return make('div', 'figure', copyOf(source));

    const picture = (source?.querySelector('.default') ?? source)?.querySelector('.figure');
    if (!picture) return null;
    const copy = copyOf(picture);
    copy.querySelector(':scope > svg')?.remove(); // the film's current frame
    copy.classList.remove('moving');
    copy.removeAttribute('aria-hidden');
    return copy;
  }

  // slidesOfRuns returns one slide per run. An experiment's first slide also gets the marked sentences just above it.
  function slidesOfRuns(runs) {
    const radios = runs.querySelectorAll('[type=radio]');
    const opening = runs.querySelector('.opening figure');
    const notes = runs.matches('p + .experiment') ? markedIn(runs.previousElementSibling) : [];
    const slides = [...runs.querySelectorAll('.option figure')].map((figure, i) => new FigureSlide(figure, {
      notes: i === 0 && !opening ? notes : [],
      radio: radios[i],
      firstStep: i === 0 ? 0 : Number(figure.dataset.shared ?? 0),
      restarts: i === 0 && !opening,
    }));
    return opening ? [new FigureSlide(opening, { notes, restarts: true }), ...slides] : slides;
  }

  function figureSlide(figure) {
    const notes = figure.closest('.stop')?.querySelectorAll(':scope > p') ?? []; // a teacher's notes
    return new FigureSlide(figure, { notes: [...notes].map(copyOf) });
  }

  // questionSlide pairs a question or task with the figure that precedes it.
  function questionSlide(question, earlierSlides) {
    const picture = pictureBefore(earlierSlides);
    const copy = copyOf(question);
    const answers = [...copy.querySelectorAll('.choice')].map((choice, i) => {
      const isRight = choice.matches('.right');
      const verdict = isRight ? 'right' : 'wrong';
      const letter = String.fromCharCode('A'.charCodeAt(0) + i);
      const button = make('button', verdict, make('b', '', letter), ' ', make('span', '', choice.querySelector('summary').textContent));
      const [, ...reason] = choice.querySelector('p').childNodes; // the replies share one spot, so each must name its choice
      return { button, reply: make('p', verdict, make('b', '', `${letter} is ${verdict}.`), ...reason), isRight };
    });
    if (answers.length === 0) return new TextSlide(question, 'asks', [copy], picture);

    const choices = make('div', 'choices', ...answers.map((answer) => answer.button));
    const replies = make('div', 'replies', ...answers.map((answer) => answer.reply));
    copy.replaceChildren(copy.firstElementChild, choices, replies);
    return new QuestionSlide(question, copy, answers, picture);
  }

  // resultsOf returns a table of an experiment's choices and results.
  function resultsOf(experiment) {
    const titles = [...experiment.querySelectorAll('.bars-title, legend')].map((title) => make('div', '', title.textContent));
    const rows = [...experiment.querySelectorAll('.options label')].map((label) => {
      const choice = label.querySelector('input').nextSibling.textContent;
      const result = make('td', '', label.querySelector('span.result').textContent);
      const bar = label.querySelector('.bar rect');
      if (bar) result.style.setProperty('--bar', bar.getAttribute('height'));
      return make('tr', '', make('th', '', choice), result);
    });
    const head = make('tr', '', make('th', '', titles[0]), make('th', '', titles[1] ?? 'Result'));
    return make('table', 'results', make('thead', '', head), make('tbody', '', ...rows));
  }

  function answerSlide(answer) {
    const model = answer.previousElementSibling.closest('[data-model]');
    if (model) return new TextSlide(answer, 'explains', markedIn(answer), model.player.still());
    const words = make('div', '', make('h3', '', answer.querySelector('summary').textContent), ...markedIn(answer));
    return new TextSlide(answer, 'concludes', [resultsOf(answer.previousElementSibling), words]);
  }

  function paragraphSlides(paragraph, earlierSlides) {
    if (paragraph.matches(':has(+ .experiment)')) return []; // see slidesOfRuns
    const picture = paragraph.querySelector('[data-slide=figure]') ? pictureBefore(earlierSlides) : null;
    return [new TextSlide(paragraph, picture ? 'explains' : 'prose', markedIn(paragraph), picture)];
  }

  function diagramSlides(diagram) {
    return [new TextSlide(diagram, 'explains', [], make('div', 'figure', copyOf(diagram)))];
  }

  // slidesOf returns the slides for one of the elements that raftariumDeck finds.
  function slidesOf(element, chapter, earlierSlides) {
    if (element.matches('h1')) {
      const texts = chapter.querySelectorAll('.chapter b, h1, .lead');
      return [new TextSlide(element, 'title', [...texts].map(copyOf))];
    }
    if (element.matches('.runs')) return slidesOfRuns(element);
    if (element.matches('figure')) return [figureSlide(element)];
    if (element.matches('.diagram')) return diagramSlides(element);
    if (element.matches('.question')) return [questionSlide(element, earlierSlides)];
    if (element.matches('.answer')) return [answerSlide(element)];
    if (element.matches('p:has([data-slide])')) return paragraphSlides(element, earlierSlides);
    return [new TextSlide(element, 'prose', [copyOf(element)])];
  }

  const shownElements = [
    'h1', '.runs', 'figure:not(.runs *)', '.diagram', '.question', '.answer', 'blockquote', '.stop:not(:has(figure))', '.moral',
    'p:has([data-slide]):not(blockquote *, .answer *)',
  ];

  // raftariumDeck returns the slides in document order, except that the chapter's rule comes last.
  window.raftariumDeck = (chapter) => {
    const slides = [];
    const add = (element, heading) => {
      for (const slide of slidesOf(element, chapter, slides)) {
        slide.heading = heading;
        slides.push(slide);
      }
    };

    let heading = '';
    for (const element of chapter.querySelectorAll(['h2', ...shownElements].join())) {
      if (element.closest('dialog')) continue;
      if (element.matches('h1, h2')) heading = element.textContent;
      if (!element.matches('h2')) add(element, heading);
    }

    const isRule = (slide) => slide.source.matches('blockquote');
    return [...slides.filter((slide) => !isRule(slide)), ...slides.filter(isRule)];
  };
})();
