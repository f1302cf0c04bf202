// Presents a chapter as full-screen slides, with support for presentation remotes. deck.js builds the slides.
(() => {
  'use strict';

  // A modal dialog traps focus. It can't go full screen itself, so its child does.
  const dialog = document.createElement('dialog');
  dialog.className = 'presenting';
  dialog.setAttribute('aria-label', 'Presentation');
  dialog.innerHTML = `<div class="presentation" tabindex="-1" autofocus>
    <div class="slide"><h2 dir="auto"></h2><div class="words" aria-live="polite"></div></div>
    <div class="navigation">
      <button type="button" class="close">Close</button>
      <div class="number"><span aria-hidden="true"></span><select aria-label="Go to a slide"></select></div>
      <button type="button" class="back">Back</button>
      <button type="button" class="next">Next</button>
    </div>
    <progress aria-label="Slides"></progress>
  </div>`;
  document.querySelector('main').append(dialog);
  const presentation = dialog.firstElementChild;
  const [stage, navigation, progress] = presentation.children;
  const [number, list] = navigation.querySelector('.number').children;

  // The whole-book page has one deck per part, numbered from 1.
  const chapters = [...document.querySelectorAll('main, .part')];
  let chapter = null;

  let slides = [];
  let shown = null; // the current slide, or null while the dialog is closed
  let origin = null; // {source, top}: the element that the presentation started from, and its offset in the window

  // Key presses are queued while a film loads, so that none are lost on a slow network.
  let pending = Promise.resolve();

  function enqueue(action) {
    const slidesAtPress = slides;
    const actUnlessClosed = () => shown && slides === slidesAtPress && action();
    pending = pending.then(actUnlessClosed).then(writeAddress).catch(reportError);
  }

  function loadDeck(element) {
    chapter = element;
    slides = window.raftariumDeck(chapter);
    list.replaceChildren(...slides.map((slide, i) => new Option(`${i + 1}. ${slide.heading}`)));
  }

  // After a reload, browsers refuse this until a key is pressed. The dialog still fills the window.
  function fillTheScreen() {
    presentation.requestFullscreen?.().catch(() => {});
  }

  function open(slide, place) {
    presentation.classList.remove('blank');
    if (!dialog.open) dialog.showModal();
    pending = show(slide, place);
  }

  function openAt(button) {
    loadDeck(button.closest('.part, main'));
    const first = slides.find((slide) => slide.figure?.contains(button)) ?? slides[0];
    origin = { source: first.source, top: first.source.getBoundingClientRect().top };
    open(first, 'here');
    fillTheScreen();
  }

  // "#slide-7" is the seventh slide, and "#slide-7.2" its second step. In the whole book, that is "#part-3-slide-7.2".
  const slideAddress = /^#(?:part-(\d+)-)?slide-([1-9]\d*)(?:\.([1-9]\d*))?$/;

  function writeAddress() {
    if (!shown) return;
    const part = chapter.matches('.part') ? `part-${chapters.indexOf(chapter)}-` : '';
    const step = shown.shownStep() > 0 ? `.${shown.shownStep() + 1}` : '';
    const address = `#${part}slide-${slides.indexOf(shown) + 1}${step}`;
    if (address !== location.hash) history.replaceState(null, '', address);
  }

  // followAddress shows the slide and step named in the URL, clamping numbers that are too large.
  function followAddress() {
    const [, part = 0, slide, step] = slideAddress.exec(location.hash) ?? [];
    if (!slide || !chapters[part]?.querySelector('.present')) {
      dialog.close();
      return;
    }

    shown?.unmount(false); // building the deck needs every figure back in the page
    shown = null;
    origin = null;
    loadDeck(chapters[part]);
    open(slides[slide - 1] ?? slides.at(-1), step ? step - 1 : 'start');
  }

  // show displays a slide. See slides.js for the values of place.
  async function show(slide, place) {
    const isAnotherRun = slide.radio && shown?.radio && slide.source === shown.source;
    shown?.unmount(false);
    shown = slide;
    stage.querySelector('h2').textContent = slide.heading;
    slide.mount(stage);
    if (!isAnotherRun) slide.arrange(); // keep the layout, so that the audience can compare runs
    if (!presentation.contains(document.activeElement)) presentation.focus();

    const index = slides.indexOf(slide);
    progress.max = slides.length;
    progress.value = index + 1;
    number.textContent = `Slide ${index + 1} of ${slides.length}`;
    list.selectedIndex = index;

    await slide.begin(place);
    writeAddress();
    slides[index + 1]?.figure?.player?.prepare();
  }

  // go moves one step forward (direction 1) or back (-1), crossing to the adjacent slide if necessary.
  async function go(direction) {
    if (await shown.advance(direction) || !shown) return;
    const neighbour = slides[slides.indexOf(shown) + direction];
    if (neighbour) await show(neighbour, direction > 0 ? 'start' : 'end');
  }

  // returnToPage ends the presentation and scrolls to the last slide's source.
  async function returnToPage() {
    const { source, figure } = shown;
    shown.unmount(true);
    shown = null;
    if (slideAddress.test(location.hash)) history.replaceState(null, '', location.pathname + location.search);
    stage.querySelector('.words').replaceChildren();
    if (document.fullscreenElement) await document.exitFullscreen(); // the page can't take focus until then

    for (let fold = source.closest('details'); fold; fold = fold.parentElement.closest('details')) fold.open = true;
    if (source === origin?.source) {
      scrollBy(0, source.getBoundingClientRect().top - origin.top);
    } else {
      source.scrollIntoView({ block: figure ? 'start' : 'center' });
    }

    if (!figure) source.tabIndex = -1;
    (figure?.querySelector('.present') ?? source).focus({ preventScroll: true });
  }

  const directions = { PageDown: 1, ArrowRight: 1, ArrowDown: 1, ' ': 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1 };

  function pressKey(event) {
    const pressesControl = event.key === ' ' && event.target.matches('button, [role=button], summary, select, [type=checkbox]');
    const movesGrip = /^(Arrow|Home|End)/.test(event.key) && event.target.matches('[role=slider]');
    if (event.ctrlKey || event.metaKey || event.altKey || pressesControl || movesGrip) return;

    const direction = directions[event.key];
    const end = { Home: slides[0], End: slides.at(-1) }[event.key];
    const blanks = event.code === 'KeyB' || event.code === 'Period'; // remotes assume a US keyboard layout
    const startsShow = event.key === 'F5'; // remotes send this too, and it mustn't reload the page
    if (!direction && !end && !blanks && !startsShow) return;
    event.preventDefault();
    event.stopPropagation(); // the slider and buttons also handle arrow keys
    if (event.repeat) return;

    if (blanks || presentation.matches('.blank')) {
      presentation.classList.toggle('blank');
    } else if (direction) {
      enqueue(() => go(direction));
    } else if (end) {
      enqueue(() => show(end, 'start'));
    } else {
      fillTheScreen();
    }
  }

  for (const button of document.querySelectorAll('.present')) {
    button.addEventListener('click', () => openAt(button));
  }
  addEventListener('DOMContentLoaded', followAddress); // by then, all figures have their players
  addEventListener('hashchange', followAddress);
  for (const type of ['click', 'change', 'resultshown']) stage.addEventListener(type, () => enqueue(writeAddress));
  list.addEventListener('change', () => {
    const chosen = slides[list.selectedIndex];
    presentation.focus();
    enqueue(() => show(chosen, 'start'));
  });
  addEventListener('keydown', (event) => { if (dialog.open) pressKey(event); }, { capture: true });
  addEventListener('resize', () => shown?.arrange());
  navigation.querySelector('.back').addEventListener('click', () => enqueue(() => go(-1)));
  navigation.querySelector('.next').addEventListener('click', () => enqueue(() => go(1)));
  navigation.querySelector('.close').addEventListener('click', () => dialog.close());
  presentation.addEventListener('pointerdown', () => presentation.classList.remove('blank'));
  dialog.addEventListener('close', returnToPage);

  // The lecturer can also choose a run with the mouse, for example the one that the audience asks for.
  stage.addEventListener('change', (event) => {
    const chosen = slides.find((slide) => slide.radio === event.target);
    if (chosen) pending = show(chosen, 'start');
  });

  // Don't let the mouse focus a model's controls, so that the keys still change slides afterwards.
  stage.addEventListener('mousedown', (event) => {
    if (!event.target.closest('.board, .rules')) return;
    event.preventDefault();
    presentation.focus();
  });

  // In full screen, the browser intercepts Escape.
  document.addEventListener('fullscreenchange', () => {
    if (!document.fullscreenElement) dialog.close();
  });
})();
