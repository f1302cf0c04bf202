// In a teacher's lesson, an answer to a question uncovers the next picture, which may show what happens.
(() => {
  'use strict';

  for (const cover of document.querySelectorAll('.cover')) {
    const question = document.querySelector(`.question[data-number="${cover.dataset.question}"]`);
    question.addEventListener('toggle', () => { cover.open = true; }, { capture: true, once: true });
  }
})();
