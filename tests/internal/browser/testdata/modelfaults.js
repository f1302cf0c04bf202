// modelFaults shows each position of a model, and lists the first few faults of its layout. smallestText is in pixels.
window.modelFaults = (figure, smallestText) => {
  const { player } = figure;
  const opening = player.position;
  const height = figure.offsetHeight;
  const faults = height > innerHeight ? [`needs ${height} pixels of height`] : [];

  // The box of a text has some room above and below its letters.
  const overlap = (a, b) => a.left < b.right && b.left < a.right &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.min(a.height, b.height) / 3;

  for (const position of Object.keys(player.table.rows)) {
    player.show(position);
    const add = (fault) => faults.push(`${position}: ${fault}`);
    if (figure.offsetHeight !== height) add('changes the height');

    const board = player.svg.getBoundingClientRect();
    const scale = player.svg.getScreenCTM().a;
    const texts = [...player.svg.querySelectorAll('text:not(:empty, .badge *)')];
    const boxes = texts.map((text) => text.getBoundingClientRect());
    texts.forEach((text, i) => {
      const covered = texts.find((_, k) => k < i && overlap(boxes[i], boxes[k]));
      if (covered) add(`"${text.textContent}" covers "${covered.textContent}"`);
      if (boxes[i].left < board.left - 1 || boxes[i].right > board.right + 1) add(`"${text.textContent}" is outside`);
      if (parseFloat(getComputedStyle(text).fontSize) * scale < smallestText - 0.01) add(`"${text.textContent}" is too small`);
    });
  }
  player.show(opening);
  return faults.slice(0, 5).join('\n');
};
