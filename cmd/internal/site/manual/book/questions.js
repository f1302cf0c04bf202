// In a teacher's lesson, answering a question reveals the next figure, which could have given it away.
(() => {
  'use strict';

  for (const cover of document.querySelectorAll('.cover')) {
    const question = document.querySelector(`.question[data-number="${cover.dataset.question}"]`);
    question.addEventListener('toggle', () => { cover.open = true; }, { capture: true, once: true });
  }
})();
