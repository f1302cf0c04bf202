// Lets the reader choose an experiment's run by clicking a server. Each radio button names its server, and package
// figures puts the servers' bounds in the image's data-targets attribute.
(() => {
  'use strict';

  const fingerRoom = 4; // extra hit area, in pixels

  // targetsIn returns an image's servers, with their bounds in window coordinates.
  function targetsIn(picture) {
    const svg = [...picture.querySelectorAll('svg')].find((variant) => variant.getClientRects().length > 0);
    const { a: scale, e: left, f: top } = svg.getScreenCTM();
    return svg.dataset.targets.split(',').map((text) => {
      const [server, ...numbers] = text.split(' ');
      const [x, y, width, height, radius] = numbers.map((number) => number * scale);
      return { server, box: new DOMRect(left + x, top + y, width, height), radius };
    });
  }

  // choiceAt returns the target under the pointer and its radio button, or null if clicking wouldn't change the run.
  function choiceAt(runs, event) {
    const picture = event.target.closest('.figure');
    if (!picture) return null;

    const isAcross = (box) => box.left - fingerRoom <= event.clientX && event.clientX <= box.right + fingerRoom;
    const isAlong = (box) => box.top - fingerRoom <= event.clientY && event.clientY <= box.bottom + fingerRoom;
    const target = targetsIn(picture).find(({ box }) => isAcross(box) && isAlong(box));
    const radio = target && runs.querySelector(`[data-server="${target.server}"]:not(:checked)`);
    return radio ? { ...target, radio, picture } : null;
  }

  const outline = document.createElement('div');
  outline.className = 'target';

  // point outlines a server and highlights the choice that clicking it would select.
  function point({ box, radius, radio, picture }) {
    const corner = picture.getBoundingClientRect();
    outline.style.left = `${box.left - corner.left}px`;
    outline.style.top = `${box.top - corner.top}px`;
    outline.style.width = `${box.width}px`;
    outline.style.height = `${box.height}px`;
    outline.style.borderRadius = `${radius}px`;
    picture.append(outline);
    radio.parentElement.classList.add('pointed');
  }

  function stopPointing() {
    outline.remove();
    document.querySelector('.pointed')?.classList.remove('pointed');
  }

  for (const runs of document.querySelectorAll('.runs:has([data-server])')) {
    runs.addEventListener('pointermove', (event) => {
      stopPointing();
      const choice = event.pointerType === 'touch' ? null : choiceAt(runs, event);
      if (choice) point(choice);
    });
    runs.addEventListener('pointerleave', stopPointing);

    runs.addEventListener('click', (event) => {
      const choice = choiceAt(runs, event);
      if (!choice) return;
      event.stopPropagation(); // don't also toggle playback
      stopPointing();
      choice.radio.click();
    }, { capture: true });
  }
})();
