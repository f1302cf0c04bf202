// Lets a click on a server in the picture of an experiment choose a run. The radio button of that run names the server, and
// package figures lists the places of the servers in the attribute data-targets of each picture.
(() => {
  'use strict';

  const fingerRoom = 4; // pixels around a target

  // targetsIn returns the servers of a picture, with their boxes in the window.
  function targetsIn(picture) {
    const svg = [...picture.querySelectorAll('svg')].find((variant) => variant.getClientRects().length > 0);
    const { a: scale, e: left, f: top } = svg.getScreenCTM();
    return svg.dataset.targets.split(',').map((text) => {
      const [server, ...numbers] = text.split(' ');
      const [x, y, width, height, radius] = numbers.map((number) => number * scale);
      return { server, box: new DOMRect(left + x, top + y, width, height), radius };
    });
  }

  // choiceAt returns the target below the pointer, with its radio button, or null if a click there chooses no other run.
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

  // point draws a line around a server, and marks the label of the run that a click on it would choose.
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
      event.stopPropagation(); // the picture would also play or pause
      stopPointing();
      choice.radio.click();
    }, { capture: true });
  }
})();
