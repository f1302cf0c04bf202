// Tracks which of an experiment's results the reader has seen, and hides the answer until they've seen them all.
// Figures fire "resultshown" when they show their result, and slides.js fires "restart".
(() => {
  'use strict';

  for (const experiment of document.querySelectorAll('.experiment')) {
    const labels = [...experiment.querySelectorAll('.options label')];
    const figures = [...experiment.querySelectorAll('.option figure')];
    const answer = experiment.nextElementSibling?.closest('details.answer');
    if (answer) answer.open = false; // it starts open in case scripts are off

    experiment.addEventListener('resultshown', (event) => {
      const label = labels[figures.indexOf(event.target)];
      if (label.matches('.seen')) return;
      label.classList.add('seen');
      if (answer && labels.every((other) => other.matches('.seen'))) answer.open = true;
    });

    // Reset, so that a rehearsal doesn't spoil the results in class.
    experiment.addEventListener('restart', () => {
      for (const label of labels) label.classList.remove('seen');
      if (answer) answer.open = false;
    });
  }
})();
