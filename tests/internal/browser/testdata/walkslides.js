// walkSlides presses a key until the presentation stays as it is. It returns each step's text, which begins with the
// slide's number and address, and the result of check() at that step.
//
// The book has hundreds of steps, and Chromium would spend far longer on real key presses and on recording each
// address than the page spends on the slides.
window.walkSlides = async (key, check) => {
  const nextTask = () => new Promise((done) => setTimeout(done));
  let address = location.hash;
  history.replaceState = (state, title, url) => { address = url; };

  const steps = [];
  for (;;) {
    do await nextTask(); while (document.querySelector('.slide .loading'));
    const words = document.querySelector('.slide').innerText.replace(/\s+/g, ' ');
    const text = String([document.querySelector('progress').value, address, words]);
    if (text === steps.at(-1)?.Text) break;
    steps.push({ Text: text, ...check() });

    address = location.hash; // the page writes an address only if it differs from this one
    document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, code: key, bubbles: true, cancelable: true }));
  }

  delete history.replaceState;
  return steps;
};
