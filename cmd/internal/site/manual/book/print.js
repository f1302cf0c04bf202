// Gives the links of "Your turn" and "Try it" their whole address, which paper shows after them.
(() => {
  'use strict';

  const longest = 160; // nobody types an address that contains a whole scenario
  for (const link of document.querySelectorAll('.poster, .try + ul a')) {
    link.dataset.address = link.href.length <= longest ? ` (${link.href})` : '';
  }
})();
