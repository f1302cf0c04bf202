//go:build slow

package browser

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// This file has the part of TestTheManual that is about the book. It depends on no sentence and on no shape of a figure.

// readTheBook loads few chapters, because the server draws a chapter anew for each request. So each test of a page goes
// on where the one before it has ended.
func readTheBook(_ *testing.T, r *rig) {
	r.read("book.html")
	r.part("the first page starts its film", startByItself)

	r.parkMouse() // a film loads as soon as the mouse is over its buttons
	r.read("lesson-6.html")
	r.part("a figure plays in place", playFigures)
	r.part("Back and Next animate to the adjacent beat", stepWithButtons)
	r.part("the keyboard steps through a film", stepWithKeys)
	r.part("between two beats, the slider shows the earlier sentence", dragBetweenBeats)
	r.part("answers and definitions open in place", answerAndLookUp)
	r.part("the contents and the search open from the header", openTheHeader)
	r.read("lesson-5.html")
	r.part("a chosen run begins where the runs diverge", chooseARun)

	r.emulateMedia("prefers-reduced-motion", "reduce")
	r.read("lesson-8.html")
	r.part("a remote goes through a presented figure", presentAFigure)
	r.part("a saved picture shows the current beat", saveAPicture)

	r.emulateMedia("prefers-color-scheme", "dark", "prefers-reduced-motion", "reduce")
	r.read("book.html")
	r.part("reduced motion starts no film", stayAtRest)
	r.resize(zoomedReader)
	r.part("a low window has room for a picture and its buttons", readZoomed)

	r.resize(phoneReader)
	r.read("lesson-1.html")
	r.part("two majorities share a server", pickMajorities)
	r.read("lesson-6.html")
	r.part("the switch disables a rule", switchARuleOff)
	r.read("lesson-2.html")
	r.part("each timeout keeps its average", compareTimeouts)
	r.read("lesson-5.html")
	r.part("paper and a page without scripts show the default run", showTheTellingCase)
	r.part("a prediction waits for Next", predictVotes)
	r.part("a tap near a dot goes to its beat", tapNearDots)
	r.part("a swipe over a film scrolls the page", swipeOverAFilm)
	r.part("a turned phone keeps the place in a film", turnThePhone)
}

// The selectors of figures.
const (
	firstFilm   = "main > figure[data-film]"
	ruleSwitch  = ".runs:has(.without)"
	harmfulRun  = ruleSwitch + " .harmful figure"
	experiment  = ".experiment"
	secondTrial = experiment + " .option:nth-of-type(2) figure"
)

// element returns the JavaScript expression for the first element that a selector finds.
func element(selector string) string { return `document.querySelector('` + selector + `')` }

// visible returns the JavaScript expression for the visible elements that a selector finds.
func visible(selector string) string {
	return `[...document.querySelectorAll('` + selector + `')].filter((e) => e.checkVisibility({visibilityProperty: true}))`
}

// emulateMedia takes pairs of a feature and its value. All other features get their usual values.
func (r *rig) emulateMedia(pairs ...string) {
	var params emulation.SetEmulatedMediaParams
	for pair := range slices.Chunk(pairs, 2) {
		params.Features = append(params.Features, &emulation.MediaFeature{Name: pair[0], Value: pair[1]})
	}
	emulate(r, emulation.SetEmulatedMedia, params)
}

func emulate[Params, Result any](r *rig, command cdp.Command[Params, Result], params Params) {
	r.t.Helper()
	_, err := run(r.Page, func(ctx context.Context, tab *chromedp.Target) (Result, error) {
		return cdp.Call(ctx, tab, command, params)
	})
	r.ok(err)
}

func (r *rig) resize(v View) {
	options := []chromedp.EmulateViewportOption{chromedp.EmulateScale(v.Scale)}
	if v.Touch {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	_, err := run(r.Page, chromedp.EmulateViewport(int64(v.Width), int64(v.Height), options...))
	r.ok(err)
}

// untilIs is untilEqual for an expression that explains itself.
func (r *rig) untilIs(expression, want string) {
	r.t.Helper()
	r.untilEqual(expression, expression, want)
}

// untilEqual waits until a JavaScript expression has a value. A failure calls the value what.
func (r *rig) untilEqual(what, expression, want string) {
	r.t.Helper()
	var got string
	defer func() {
		if got != want {
			r.t.Logf("%s: got %q, want %q\nJavaScript: %s", what, got, want, expression)
		}
	}()
	r.until(fmt.Sprintf("%q to be %q", what, want), func() bool {
		got = r.js(expression)
		return got == want
	})
}

func (r *rig) number(expression string) float64 {
	r.t.Helper()
	n, err := strconv.ParseFloat(r.js(expression), 64)
	if err != nil {
		r.t.Fatalf("reading %s as a number: %v", expression, err)
	}
	return n
}

func (r *rig) beatsOf(figure string) int {
	return int(r.number(element(figure) + `.querySelectorAll('.beat').length`))
}

// untilBeat waits until a figure holds at a beat, counted from 1: with its sentence, its number and its place on the slider.
// The last beat shows the page's own picture.
func (r *rig) untilBeat(figure string, beat int) {
	r.t.Helper()
	last := r.beatsOf(figure)
	r.untilEqual("[sentence number, counter, slider's beat, shows the final picture] of "+figure, `((figure) => [
		[...figure.querySelectorAll('.now:not([aria-busy=true]) .beat')].findIndex((p) =>
			p.ariaHidden === 'false' && p.textContent === figure.querySelector('input').ariaValueText) + 1,
		figure.querySelector('.count').textContent,
		Math.round(figure.querySelector('input').value / 1000 * `+strconv.Itoa(last-1)+`) + 1,
		!figure.querySelector('.moving'),
	])(`+element(figure)+`)`,
		fmt.Sprintf("%d,%[1]d of %d,%[1]d,%[3]t", beat, last, beat == last))
}

// untilResults waits until an experiment shows a number of results, and its answer is folded or not.
func (r *rig) untilResults(n int, answer string) {
	r.t.Helper()
	r.untilEqual("the experiment's [number of visible results, state of its answer]", `[`+visible(".options span.result")+`.length, `+element(experiment+" + .answer")+`.open ? 'open' : 'folded']`, fmt.Sprintf("%d,%s", n, answer))
}

// untilFigure waits until the only visible figure in a part of the page is that of a selector.
func (r *rig) untilFigure(part, selector string) {
	r.t.Helper()
	r.untilEqual("exactly one figure is visible in "+part+", and it matches "+selector, visible(part+" figure")+`.map((e) => e.matches('`+selector+`'))`, "true")
}

// choose picks a run of the page's experiment, counted from 1.
func (r *rig) choose(n int) {
	r.t.Helper()
	r.js(element(experiment) + `.scrollIntoView()`) // a film pauses outside the window
	r.tapElement(fmt.Sprintf("%s label:nth-child(%d)", experiment, n))
}

func startByItself(_ *testing.T, r *rig) {
	r.untilEqual("playing films after the page loads", visible(".playing .moving")+`.length`, "1")
	r.untilEqual("the film's buttons are in the window without scrolling", element(".player")+`.getBoundingClientRect().bottom + scrollY <= innerHeight`, "true")
	r.tapElement(".play")
	r.untilEqual("[playing films, visible film frames] after Pause", `[`+visible(".playing")+`.length, `+visible(".moving")+`.length]`, "0,1")
}

func stayAtRest(_ *testing.T, r *rig) {
	r.ok(r.Frames(5))
	r.untilEqual("films that started without a click", visible(".playing, .moving")+`.length`, "0")
}

func playFigures(t *testing.T, r *rig) {
	requestedFilms := func() (films []string) {
		for _, address := range r.Requests() {
			name, inManual := strings.CutPrefix(address, r.base)
			if !inManual && !strings.HasPrefix(address, "data:") {
				t.Errorf("the chapter requests %s, want only files of the manual", address)
			}
			if film, _, isFilm := strings.Cut(name, ".wide.js"); isFilm && strings.HasPrefix(film, "lesson-6") {
				films = append(films, film)
			}
		}
		return films
	}
	r.js(element(firstFilm+" .figure") + `.scrollIntoView()`)
	stayAtRest(t, r)
	if got := requestedFilms(); len(got) > 0 {
		t.Errorf("the chapter has loaded %v before a click, want no film", got)
	}

	// No film of the book has a text that looks like a colour, so this changes the frames as they arrive.
	r.js(`((add) => {
		raftariumFilm = (data) => add({ ...data, elements: data.elements.map((e) => e.replace('</text>', '="#00ff00"</text>')) });
	})(raftariumFilm)`)
	size := `[` + element(firstFilm) + `.offsetWidth, ` + element(firstFilm) + `.offsetHeight]`
	atRest := r.js(size)
	r.js(`((figure) => new MutationObserver(() => {
		if (figure.querySelector('.moving')) window.firstSentences ??= ` + visible(firstFilm+":has(.moving) .beat") + `.length;
	}).observe(figure, {attributes: true, subtree: true}))(` + element(firstFilm) + `)`)
	r.tapElement(firstFilm + " .play")
	r.untilBeat(firstFilm+".playing", 1)
	r.untilEqual("sentences below the lead-in's first frame", `window.firstSentences`, "0")
	r.untilEqual("a label that looks like a colour is shown unchanged", element(".moving > svg")+`.textContent.includes('="#00ff00"')`, "true")
	r.untilEqual("the playing figure's [width, height] in pixels, which must not change", size, atRest)

	r.js(element(harmfulRun+" .figure") + `.click()`) // without scrolling, which would stop the first film too
	r.untilEqual("the first film still plays after a click on another film", element(firstFilm)+`.matches('.playing')`, "false")
	r.tapElement(firstFilm + " .play")
	r.untilEqual("the first film plays after another click on Play", element(firstFilm)+`.matches('.playing')`, "true")
	r.js(`scrollTo(0, document.body.scrollHeight)`)
	r.untilEqual("[playing films, visible film frames] after scrolling the film out of view", `[`+visible(".playing")+`.length, `+visible(".moving")+`.length]`, "0,1")

	want := []string{r.js(element(firstFilm) + `.dataset.film`), r.js(element(harmfulRun) + `.dataset.film`)}
	r.until(fmt.Sprint("the chapter has loaded only ", want), func() bool { return slices.Equal(requestedFilms(), want) })
}

func stepWithButtons(t *testing.T, r *rig) {
	back, next := firstFilm+" .back", firstFilm+" .next"
	last := r.beatsOf(firstFilm)
	pressQuickly := func(button string) {
		r.js(fmt.Sprintf(`Array.from({length: %d}, () => %s.click())`, last+1, element(button)))
	}
	pressQuickly(back)
	r.untilBeat(firstFilm, 1)
	r.untilEqual("Back is disabled at the first beat", element(back)+`.ariaDisabled`, "true")

	// onTheWay collects what the frames between two beats show below the picture.
	r.js(`((figure) => {
		window.onTheWay = new Set();
		new MutationObserver(() => {
			const beat = [...figure.querySelectorAll('[aria-busy=true] .beat')].findIndex((p) => p.ariaHidden === 'false');
			const hasSentence = [...figure.querySelectorAll('.beat')].some((p) => p.checkVisibility({visibilityProperty: true}));
			if (beat >= 0) onTheWay.add((hasSentence ? 'a' : 'no') + ' sentence, ' + figure.querySelector('.count').textContent);
		}).observe(figure, {attributes: true, subtree: true});
	})(` + element(firstFilm) + `)`)
	wantOnTheWay := func(button string, beat int) {
		t.Helper()
		r.js(`onTheWay.clear()`)
		r.tapElement(button)
		r.untilBeat(firstFilm, beat)
		if got, want := r.js(`[...onTheWay]`), fmt.Sprintf("no sentence, %d of %d", beat, last); got != want {
			t.Errorf("on the way to beat %d, the figure shows %q, want %q", beat, got, want)
		}
	}
	wantOnTheWay(next, 2)
	r.untilEqual("the opacity of beat 2's sentence after the animation", `getComputedStyle(`+element(firstFilm+" .beat:nth-child(2)")+`).opacity`, "1")
	spoken := fmt.Sprintf("2 of %d. %s", last, r.js(element(firstFilm+" .beat:nth-child(2)")+`.textContent`))
	r.untilEqual("the announcement for screen readers after Next", element(".announcer")+`.textContent`, spoken)

	wantOnTheWay(back, 1)
	pressQuickly(next)
	r.untilBeat(firstFilm, last)
	r.untilEqual("Next is disabled at the last beat", element(next)+`.ariaDisabled`, "true")
	r.ok(r.Key(kb.ArrowLeft)) // Back has the focus
	r.untilBeat(firstFilm, last-1)
}

func stepWithKeys(_ *testing.T, r *rig) {
	r.js(element(firstFilm+" input") + `.focus()`)
	last := r.beatsOf(firstFilm)
	for _, step := range []struct {
		name, key string
		beat      int
	}{{"End", kb.End, last}, {"Left", kb.ArrowLeft, last - 1}, {"Home", kb.Home, 1}, {"Right", kb.ArrowRight, 2}, {"Left", kb.ArrowLeft, 1}} {
		r.t.Logf("pressing %s to reach beat %d", step.name, step.beat)
		r.ok(r.Key(step.key))
		r.untilBeat(firstFilm, step.beat)
	}
}

func dragBetweenBeats(_ *testing.T, r *rig) {
	last := r.beatsOf(firstFilm)
	halfwayToThirdBeat := 1500 / (last - 1)
	r.js(fmt.Sprintf(`((slider) => { slider.value = %d; slider.dispatchEvent(new Event('input')); })(%s)`, halfwayToThirdBeat, element(firstFilm+" input")))
	sentences := visible(firstFilm+":has(.moving) .beat") + `.map((p) => [p.matches(':nth-child(2)'), getComputedStyle(p).opacity < 0.6])`
	r.untilEqual("the visible sentence [is the second, is dim] between beats 2 and 3", sentences, "true,true")

	r.tapElement(firstFilm + " .play")
	r.untilBeat(firstFilm+".playing", 3)
	r.tapElement(firstFilm + " .play")
}

func chooseARun(t *testing.T, r *rig) {
	r.emulateMedia("forced-colors", "active")
	r.untilFigure(experiment, ".opening *")

	// The page has the last picture of each run, which must not show while its film loads.
	const third = experiment + " .option:nth-of-type(3) figure"
	if got := r.js(element(experiment+" label:nth-child(3)") + `.click() ?? ` + element(third) + `.checkVisibility()`); got != "false" {
		t.Error("a chosen run shows its end before its film has loaded, want it hidden until then")
	}

	r.choose(2)
	r.untilFigure(experiment, secondTrial)
	r.untilBeat(secondTrial, int(r.number(element(secondTrial)+`.dataset.shared`))+1) // its first own beat
	r.untilResults(0, "folded")
	r.js(element(secondTrial+" input") + `.focus()`)
	r.ok(r.Key(kb.End))
	r.untilResults(1, "folded")

	background := func(label string) string {
		return r.js(`getComputedStyle(` + element(experiment+" "+label) + `).backgroundColor`)
	}
	if got := background("label:nth-child(2)"); got == background("label:nth-child(1)") {
		t.Errorf("with forced colours, the chosen label and another one both have the background %s, want different ones", got)
	}
}

func answerAndLookUp(_ *testing.T, r *rig) {
	replies := visible(".choice p") + `.map((e) => e.firstChild.textContent)`
	r.untilEqual("the visible feedback before an answer", replies, "")
	r.tapElement(".choice.wrong summary")
	r.untilEqual("the visible feedback after a wrong answer", replies, "Wrong.")

	definition := visible("#definition") + `.map((e) => e.textContent).join()`
	r.tapElement(`a[href="glossary.html#majority"]`)
	r.untilEqual("a click on “majority” shows its definition without leaving lesson 6", definition+`.includes('more than half') && location.pathname.endsWith('/lesson-6.html')`, "true")
	r.ok(r.Key(kb.Tab))
	r.untilEqual("Tab to the next term shows a definition with “entry”", definition+`.includes('entry')`, "true")
	r.ok(r.Key(kb.Escape))
	r.untilEqual("the visible definition after Escape", definition, "")
}

func readZoomed(_ *testing.T, r *rig) {
	r.js(element(".screen") + `.scrollIntoView()`)
	r.untilEqual("the picture and its buttons fit the window's height", element(".screen")+`.offsetHeight <= innerHeight`, "true")
	r.untilEqual("the header has scrolled out of view", element("header")+`.getBoundingClientRect().bottom <= 0`, "true")
}

// faultsOfFigures returns an expression that shows each figure with each of its choices, and lists its faults. The
// statements of check see figure and runs, and add to faults.
func faultsOfFigures(check string) string {
	return `[...document.querySelectorAll('.opening figure'), ...document.querySelectorAll(':not(.opening) > figure')].flatMap((figure) => {
	const runs = figure.closest('.runs');
	const radio = runs?.querySelectorAll('[type=radio]')[[...runs.querySelectorAll('.option figure')].indexOf(figure)];
	if (radio) radio.checked = true;
	(runs ?? figure).scrollIntoView();

	const faults = [];
	` + check + `
	return faults.map((fault) => '\n' + (figure.dataset.film ?? figure.innerText) + ' ' + fault);
})`
}

// tooTallFigures lists the figures that a laptop does not show whole, with their choices and their links.
var tooTallFigures = faultsOfFigures(`
	const excess = figure.getBoundingClientRect().bottom - innerHeight;
	if (excess > 0) faults.push('ends ' + excess + ' pixels below the window');
	const svg = [...figure.querySelectorAll('.figure svg')].find((svg) => svg.checkVisibility());
	const sizes = [...svg?.querySelectorAll('text') ?? []].map((e) => parseFloat(getComputedStyle(e).fontSize) * svg.getScreenCTM().a);
	if (Math.min(...sizes) < 13) faults.push('has a label of only ' + Math.min(...sizes).toFixed(1) + ' pixels');`)

// unfitFigures lists the faults of the figures on a dark phone. A figure is as high as its longest sentence needs.
// readOnAPhone uses it, because that test loads each chapter anyway.
var unfitFigures = faultsOfFigures(`
	const bars = Math.max(document.querySelector('header').getBoundingClientRect().bottom, 0);
	const height = figure.querySelector('.player, .outcome, .figure:last-child').getBoundingClientRect().bottom - (runs ?? figure).getBoundingClientRect().top;
	if (!figure.checkVisibility()) faults.push('is hidden');
	if (bars + height > innerHeight) faults.push('needs ' + (bars + height) + ' pixels of height');
	if ([...figure.querySelectorAll('.screen, .player')].some((e) => e.scrollWidth > e.clientWidth || e.scrollHeight > e.clientHeight)) faults.push('is cut off');
	if ([...figure.querySelectorAll('button')].some((e) => e.checkVisibility() && e.offsetHeight < 40)) faults.push('has a button that is too low for a finger');

	for (const svg of figure.querySelectorAll('.figure svg')) {
		if (!svg.checkVisibility()) continue;
		if (!svg.matches('.narrow.dark > *')) faults.push('shows the picture ' + svg.parentElement.className);
		if (svg.clientWidth < svg.viewBox.baseVal.width) faults.push('is wider than the phone');
		if (svg.getScreenCTM().a < 0.8) faults.push('is so high that its picture shrinks to ' + svg.getScreenCTM().a.toFixed(2));
	}`)

func pickMajorities(_ *testing.T, r *rig) {
	const five, four = `[data-group-size="3"]`, `[data-group-size="2"]`
	pick := func(figure, group string, servers ...int) {
		for _, id := range servers {
			r.js(element(fmt.Sprintf(`%s [data-group=%s][value=S%d]`, figure, group, id)) + `.click()`)
		}
	}
	says := func(text string) {
		r.t.Helper()
		r.untilEqual("the experiment's status line", visible(experiment+" [role=status]")+`[0].textContent`, text)
	}
	picked := visible(".groups label:has(:checked)") + `.length`

	says("Pick 3 servers for the first group.")
	r.untilEqual("picked servers at the start", picked, "0")
	r.js(`dispatchEvent(new Event('beforeprint'))`)
	r.untilEqual("picked servers on paper, in two groups of three", picked, "6")
	r.js(`dispatchEvent(new Event('afterprint'))`)

	pick(five, "first", 1, 2, 3)
	pick(five, "second", 2, 3, 4)
	says("S2 and S3 are in both groups. Can the groups share fewer?")
	r.untilResults(0, "folded")
	r.tapElement(five + ` [data-group=second][value=S5]`) // it replaces S2
	says("S3 is in both groups.")
	r.untilResults(1, "folded")
	r.js(element(five+` [data-group=first][value=S1]`) + `.focus()`)
	r.ok(r.Key(" "))
	says("Pick 1 more server for the first group.")

	r.choose(2)
	pick(four, "first", 1, 4)
	pick(four, "second", 2, 3)
	says("No server is in both groups, so each could decide without the other.")
	r.untilResults(2, "open")
}

func compareTimeouts(_ *testing.T, r *rig) {
	r.untilFigure(experiment, ".opening *")
	for tried := range int(r.number(visible(experiment+" label") + `.length`)) {
		r.untilResults(tried, "folded")
		r.choose(tried + 1)
		r.untilEqual("visible bars, one for each timeout tried", visible(".bar")+`.length`, strconv.Itoa(tried+1))
	}
	r.untilEqual("the answer is open after all timeouts were tried", element(experiment+" + .answer")+`.open`, "true")
}

func predictVotes(_ *testing.T, r *rig) {
	r.emulateMedia() // other runs would now play
	defer r.emulateMedia("prefers-reduced-motion", "reduce")
	r.untilFigure(experiment, ".opening *")
	r.choose(2)
	r.untilFigure(experiment, secondTrial+":not(.playing)")
	first := int(r.number(element(secondTrial)+`.dataset.shared`)) + 1
	r.untilBeat(secondTrial, first)

	r.emulateMedia("prefers-reduced-motion", "reduce")
	for beat := first + 1; beat <= r.beatsOf(secondTrial); beat++ {
		r.untilResults(0, "folded")
		r.tapElement(secondTrial + " .next")
		r.untilBeat(secondTrial, beat)
	}
	r.choose(1)
	r.untilResults(1, "folded")
	r.choose(2)
	r.untilBeat(secondTrial, r.beatsOf(secondTrial))
}

func switchARuleOff(_ *testing.T, r *rig) {
	r.untilFigure(ruleSwitch, ".default:not(.harmful) *")
	r.tapElement(ruleSwitch + " .without")
	r.untilFigure(ruleSwitch, ".harmful :not(.playing)")
}

func tapNearDots(_ *testing.T, r *rig) {
	r.js(element(firstFilm) + `.scrollIntoView()`)
	controls := visible(firstFilm+" .steps > *") + `.slice(0, 2).map((e) => e.textContent)`
	r.untilEqual("the film's first two buttons before a tap", controls, "Back,From the start")
	r.tapElement(firstFilm + " .next")
	r.untilBeat(firstFilm, 1)
	r.untilEqual("the forward button's label at beat 1", element(firstFilm+" .next")+`.textContent`, "Next")
	dot := func(beat int, side string) float64 {
		return r.number(element(fmt.Sprintf("%s .dots i:nth-child(%d)", firstFilm, beat)) + `.getBoundingClientRect().` + side)
	}
	const miss = 24 // pixels beside the edge of a dot
	r.ok(r.QuickTap(dot(2, "left")-miss, dot(2, "top")-miss/4))
	r.untilBeat(firstFilm, 2)
	r.ok(r.QuickTap(dot(1, "right")+miss, dot(1, "bottom")))
	r.untilBeat(firstFilm, 1)
}

func swipeOverAFilm(_ *testing.T, r *rig) {
	r.tapElement(firstFilm + " .play")
	r.js(element(firstFilm+".playing .figure") + `.scrollIntoView({block: 'center'})`)
	before := r.js(`Math.round(scrollY)`)

	const x, from, to = 195, 380, 200
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x, from))
	for y := from; y >= to; y -= 60 {
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchMove, x, float64(y)))
	}
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchEnd))
	r.untilEqual("a 180-pixel swipe scrolls the page by more than 100 pixels", `scrollY > `+before+` + 100`, "true")
}

func turnThePhone(_ *testing.T, r *rig) {
	r.js(element(firstFilm+" input") + `.focus()`)
	r.ok(r.Key(kb.End, kb.ArrowLeft))
	beat := r.beatsOf(firstFilm) - 1
	r.untilBeat(firstFilm, beat)

	r.resize(View{Width: 844, Height: 390, Scale: small, Touch: true})
	r.untilEqual("in landscape, the film uses its wide picture (over 700 units)", element(firstFilm+" .moving > svg")+`?.viewBox.baseVal.width > 700`, "true")
	r.untilBeat(firstFilm, beat)

	// An open definition must not widen the page when the phone is turned back.
	r.js(visible("a[data-definition]") + `.sort((a, b) => b.offsetLeft - a.offsetLeft)[0].focus()`)
	r.resize(phoneReader)
	r.untilEqual("the page's width in pixels, back in portrait with a definition open", `document.documentElement.scrollWidth`, "390")

	r.resize(View{Width: 320, Height: 568, Scale: small, Touch: true})
	r.untilEqual("a figure or a choice overflows on a 320-pixel phone", visible(".screen, .options label")+`.some((e) => e.scrollWidth > e.clientWidth)`, "false")
}

func showTheTellingCase(t *testing.T, r *rig) {
	check := func(where string) {
		expect.Equal(t, where+", the default run is the only visible figure", r.js(visible(experiment+" figure")+`.map((e) => e.matches('.default *'))`), "true")
		expect.Equal(t, where+", the number of visible player buttons", r.js(visible(".player button")+`.length`), "0")
	}
	emulate(r, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	r.js(`dispatchEvent(new Event('beforeprint'))`)
	check("on paper")
	r.untilEqual("the answers are visible on paper", visible(".answer p")+`.length > 0`, "true")
	r.js(`dispatchEvent(new Event('afterprint'))`)

	emulate(r, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	defer r.read("lesson-5.html") // with scripts again, for the next test
	defer emulate(r, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{})
	r.emulateMedia()
	r.read("lesson-5.html")
	check("without scripts")
}
