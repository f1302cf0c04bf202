// Lets the reader pick two groups of servers, and says which servers they have in common.
(() => {
  'use strict';

  const list = new Intl.ListFormat('en-GB');

  // Groups is the figure for one cluster size. Its HTML shows the solution, for print and for readers without scripts.
  class Groups {
    constructor(figure) {
      this.figure = figure;
      this.size = Number(figure.dataset.groupSize);
      this.boxes = [...figure.querySelectorAll('input')];
      this.status = figure.querySelector('[role=status]');
      this.solution = this.status.textContent;
      this.fewestCommon = Math.max(2 * this.size - figure.querySelectorAll('.server').length, 0);
      this.picked = { first: [], second: [] }; // checked boxes, oldest first

      for (const box of this.boxes) {
        box.disabled = false;
        box.addEventListener('change', () => this.toggle(box));
      }
      addEventListener('beforeprint', () => this.showSolution());
      addEventListener('afterprint', () => this.show());
      this.show();

      figure.player = this; // for slides.js
    }

    toggle(box) {
      const picked = this.picked[box.dataset.group];
      if (box.checked) {
        picked.push(box);
      } else {
        picked.splice(picked.indexOf(box), 1);
      }
      if (picked.length > this.size) picked.shift();
      this.show();
      this.reportIfSolved();
    }

    isSolved() {
      return !this.incompleteGroup() && this.common().length === this.fewestCommon;
    }

    reportIfSolved() {
      if (this.isSolved()) this.figure.dispatchEvent(new Event('resultshown', { bubbles: true }));
    }

    incompleteGroup() {
      return Object.keys(this.picked).find((name) => this.picked[name].length < this.size);
    }

    common() {
      const second = this.picked.second.map((box) => box.value);
      return this.picked.first.map((box) => box.value).filter((server) => second.includes(server)).sort();
    }

    sentence() {
      const name = this.incompleteGroup();
      if (name) {
        const missing = this.size - this.picked[name].length;
        const more = missing < this.size ? ' more' : '';
        return `Pick ${missing}${more} ${missing === 1 ? 'server' : 'servers'} for the ${name} group.`;
      }

      const common = this.common();
      if (common.length === 0) return 'No server is in both groups, so each could decide without the other.';
      const fact = `${list.format(common)} ${common.length === 1 ? 'is' : 'are'} in both groups.`;
      return common.length > this.fewestCommon ? `${fact} Can the groups share fewer?` : fact;
    }

    show() {
      for (const box of this.boxes) box.checked = this.picked[box.dataset.group].includes(box);
      this.status.textContent = this.sentence();
    }

    showSolution() {
      for (const box of this.boxes) box.checked = box.defaultChecked;
      this.status.textContent = this.solution;
    }

    // The Player interface (see film.js). On a slide, the figure has two steps: the empty groups and the solution.

    resumeStep() {
      return 0;
    }

    shownStep() {
      return this.isSolved() ? 1 : 0;
    }

    begin(step) {
      const boxes = step > 0 ? this.boxes.filter((box) => box.defaultChecked) : [];
      for (const name of Object.keys(this.picked)) this.picked[name] = boxes.filter((box) => box.dataset.group === name);
      this.show();
      this.reportIfSolved();
    }

    advance(direction) {
      const hasStep = direction > 0 ? !this.isSolved() : this.boxes.some((box) => box.checked);
      if (hasStep) this.begin(direction > 0 ? 1 : 0);
      return hasStep;
    }

    prepare() {}

    leave() {}
  }

  for (const figure of document.querySelectorAll('figure[data-group-size]')) new Groups(figure);
})();
