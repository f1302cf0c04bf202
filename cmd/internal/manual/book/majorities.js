// Lets the reader pick two groups of servers, and says which servers they have in common.
(() => {
  'use strict';

  const list = new Intl.ListFormat('en-GB');

  function sentence(groups, size) {
    for (const [name, picked] of Object.entries(groups)) {
      const missing = size - picked.length;
      if (missing > 0) return `Pick ${missing} more ${missing === 1 ? 'server' : 'servers'} for the ${name} group.`;
    }
    const second = groups.second.map((box) => box.value);
    const common = groups.first.map((box) => box.value).filter((server) => second.includes(server)).sort();
    if (common.length === 0) return 'No server is in both groups, so each could decide without the other.';
    return `${list.format(common)} ${common.length === 1 ? 'is' : 'are'} in both groups.`;
  }

  for (const figure of document.querySelectorAll('figure[data-group-size]')) {
    const size = Number(figure.dataset.groupSize);
    const groups = { first: [], second: [] }; // the checked boxes, with the oldest first

    for (const box of figure.querySelectorAll('input')) {
      const picked = groups[box.dataset.group];
      if (box.checked) picked.push(box);
      box.disabled = false;
      box.addEventListener('change', () => {
        if (box.checked) {
          picked.push(box);
        } else {
          picked.splice(picked.indexOf(box), 1);
        }
        if (picked.length > size) picked.shift().checked = false;
        figure.querySelector('[role=status]').textContent = sentence(groups, size);
      });
    }
  }
})();
