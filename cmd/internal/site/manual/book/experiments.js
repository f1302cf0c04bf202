// Keeps the results of an experiment that the reader has seen, and folds its answer until they have seen all of them.
// A figure reports with the event "resultshown" that it has shown its result, and slides.js sends "restart".
(() => {
  'use strict';

  for (const experiment of document.querySelectorAll('.experiment')) {
    const labels = [...experiment.querySelectorAll('.options label')];
    const figures = [...experiment.querySelectorAll('.option figure')];
    const answer = experiment.nextElementSibling?.closest('details.answer');
    if (answer) answer.open = false; // it is open for readers without scripts

    experiment.addEventListener('resultshown', (event) => {
      const label = labels[figures.indexOf(event.target)];
      if (label.matches('.seen')) return;
      label.classList.add('seen');
      if (answer && labels.every((other) => other.matches('.seen'))) answer.open = true;
    });

    // A lecturer who has rehearsed must not show the results first.
    experiment.addEventListener('restart', () => {
      for (const label of labels) label.classList.remove('seen');
      if (answer) answer.open = false;
    });
  }
})();
