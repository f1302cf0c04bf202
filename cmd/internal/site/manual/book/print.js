// Adds the full URLs of the "Your turn" and "Try it" links, which are shown in print.
(() => {
  'use strict';

  const longest = 160; // nobody will type a URL that contains a whole scenario
  for (const link of document.querySelectorAll('.poster, .try + ul a')) {
    link.dataset.address = link.href.length <= longest ? ` (${link.href})` : '';
  }
})();
