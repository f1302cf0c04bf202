//go:build slow

package browser

import (
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

// This file has the parts of TestTheManual that present a chapter, or a teacher's lesson, as slides.

// present presses the button Present in a part of the page.
func (r *rig) present(part string) {
	r.t.Helper()
	// Other tests use the same window of the browser, so it must keep its size.
	r.js(`Element.prototype.requestFullscreen = async function () { window.fillsTheScreen = this.className; }`)
	r.tapElement(part + " .present")
}

// slideIsCutOff is an expression that tells whether a part of the present slide is out of view.
var slideIsCutOff = visible(".slide .words, .slide .player") +
	`.some((e) => e.scrollHeight > e.clientHeight + 1 || e.getBoundingClientRect().right > innerWidth)`

// slideText waits for the film of the present slide. It returns the number of the slide, its address and its text.
func (r *rig) slideText() string {
	r.t.Helper()
	r.untilEqual("the slide's film is still loading", `Boolean(`+element(".slide .loading")+`)`, "false")
	text := r.js(`[` + element("progress") + `.value, location.hash, ` + element(".slide") + `.innerText.replace(/\s+/g, ' ')]`)
	if r.isTrue(slideIsCutOff) {
		r.t.Errorf("this slide is cut off, want it to fit the window: %s", text)
	}
	return text
}

//go:embed testdata/walkslides.js
var walkSlides string

// slideStep is one step of a presentation.
type slideStep struct {
	Text   string // like the result of slideText
	CutOff bool
	Faults string
}

// walk presses a key, such as "PageDown", until the presentation stays as it is. It evaluates the JavaScript expression
// faults at each step, and fails the test if a slide is cut off.
func (r *rig) walk(key, faults string) []slideStep {
	r.t.Helper()
	steps, err := Eval[[]slideStep](r.Page, fmt.Sprintf(`%s walkSlides(%q, () => ({CutOff: %s, Faults: %s}))`, walkSlides, key, slideIsCutOff, faults))
	r.ok(err)
	for _, step := range steps {
		if step.CutOff {
			r.t.Errorf("this slide is cut off, want it to fit the window: %s", step.Text)
		}
	}
	return steps
}

// pressToTheEnd presses a key until the presentation stays as it is, and returns the text of each step.
func (r *rig) pressToTheEnd(key string) (texts []string) {
	r.t.Helper()
	for _, step := range r.walk(key, `''`) {
		texts = append(texts, step.Text)
	}
	return texts
}

// presentAll goes through the page from its title, and back. PageDown must reach the text of each element that a selector
// finds in the page, and PageUp must visit the same slides. It returns the text of each step.
func (r *rig) presentAll(selector string) []string {
	r.t.Helper()
	texts := `[...document.querySelectorAll('main :is(` + selector + `)')].map((e) => e.textContent.trim().replace(/\s+/g, ' '))`
	wanted := strings.Split(r.js(texts+`.join('\n')`), "\n")

	r.present("main")
	forwards := r.pressToTheEnd("PageDown")
	for _, want := range wanted {
		// A marked passage that begins within a sentence gets a capital letter.
		if want == "" {
			r.t.Errorf("the selector %q finds nothing or an empty element, want texts to look for on the slides", selector)
		} else if !strings.Contains(strings.ToLower(strings.Join(forwards, "\n")), strings.ToLower(want)) {
			r.t.Errorf("no slide shows %q, want each marked text of the page on a slide", want)
		}
	}

	numbersOf := func(steps []string) (numbers []string) {
		for _, step := range steps {
			number, _, _ := strings.Cut(step, ",")
			numbers = append(numbers, number)
		}
		return numbers
	}
	backwards := r.pressToTheEnd("PageUp")
	slices.Reverse(backwards)
	if got, want := numbersOf(backwards), numbersOf(forwards); !slices.Equal(got, want) {
		r.t.Errorf("PageUp visits the slides %v (reversed), want the same as PageDown, %v", got, want)
	}
	return forwards
}

// pressUntil presses PageDown until the slide has an element.
func (r *rig) pressUntil(selector string) {
	r.t.Helper()
	r.until("a slide with "+selector, func() bool {
		r.ok(r.Key(kb.PageDown))
		r.slideText()
		return r.isTrue(visible(".slide "+selector) + `.length > 0`)
	})
}

// untilReturnedTo waits until the page shows all of an element, which has the focus.
func (r *rig) untilReturnedTo(selector string) {
	r.t.Helper()
	r.untilEqual("after the presentation, "+selector+" is fully in view and has the focus", `((e) => {
		const {top, bottom} = e?.getBoundingClientRect() ?? {};
		return top >= 0 && bottom <= innerHeight && e.checkVisibility() && e.contains(document.activeElement);
	})(`+element(selector)+`)`, "true")
}

func presentAChapter(t *testing.T, r *rig) {
	r.read("lesson-6.html")
	steps := r.presentAll("h1, .beat, .question > p:first-child, .choice.right p, blockquote, [data-slide]")
	question := slices.IndexFunc(steps, func(step string) bool { return strings.Contains(step, "How many disks") })
	if question < 0 {
		t.Errorf(`no slide asks "How many disks", want one; the slides: %q`, steps)
	} else if strings.Contains(steps[question], "is right.") {
		t.Errorf("the question first appears as %q, want it without its answer", steps[question])
	}

	r.pressUntil(".figure")
	sentence := element(".slide .now") + `.getBoundingClientRect()`
	r.untilEqual("the figure's sentence is in the right half of the slide", sentence+`.left > innerWidth / 2`, "true")
	r.untilEqual("the slide enlarges the picture more than 1.3 times", element(".slide .moving > svg")+`.getScreenCTM().a > 1.3`, "true")

	r.pressUntil(".choices")
	r.tapElement(".choices .wrong")
	r.untilEqual("the feedback after a click on a wrong choice", visible(".replies b")+`.map((e) => e.textContent)`, "B is wrong.")
	r.ok(r.Key(kb.PageDown))
	r.untilEqual("the feedback after PageDown reveals the answer", visible(".replies b")+`.map((e) => e.textContent)`, "A is right.")

	r.read("lesson-5.html")
	r.present("main")
	r.pressUntil(".results")
	r.ok(r.Key(kb.Home))
	r.pressUntil(".opening")
	r.untilEqual("visible results on a second visit to the experiment's opening slide", visible(".options span.result")+`.length`, "0") // although the first pass has shown them
	r.ok(r.Key(kb.Escape))
	r.untilReturnedTo(experiment)
	r.untilResults(0, "folded")
	r.untilEqual("the first film shows its static picture after the presentation", element(firstFilm+" .moving")+` === null`, "true")
}

// slideFaults lists the reasons why the last row of a hall could not read the present slide.
const slideFaults = `(() => {
	const smallestText = 16, mostWords = 40;
	const slide = document.querySelector('.slide');
	const shown = (selector) => [...slide.querySelectorAll(selector)].filter((e) => e.checkVisibility({visibilityProperty: true}));
	const faults = [];

	for (const e of shown('*')) {
		const hasText = [...e.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim() !== '');
		const size = hasText ? parseFloat(getComputedStyle(e).fontSize) * (e.getScreenCTM?.().a ?? 1) : Infinity;
		if (size < smallestText) faults.push('"' + e.textContent + '" has only ' + size.toFixed(1) + ' pixels');
	}

	const hasRule = shown('blockquote').length > 0;
	if (hasRule && document.querySelector('progress').position < 1) faults.push('it shows the rule before the end');

	const words = shown('p:not(.bars-title)').flatMap((p) => p.textContent.trim().split(/\s+/)).length;
	if (words > mostWords && !hasRule) faults.push('it has ' + words + ' words of prose');

	const heading = shown('h2')[0];
	const hasHeading = heading?.textContent && heading.getBoundingClientRect().top < innerHeight / 20;
	if (!hasHeading && !slide.matches('.title')) faults.push('it has no heading at its top');

	if (shown('.opening').length > 0 && !shown('p').some((p) => p.textContent.includes('?'))) faults.push('its experiment asks no question');
	if (slide.matches('.concludes') && (shown('.results td').length < 2 || words === 0)) faults.push('it lacks the results or the answer');
	return faults.slice(0, 3).join(', and ');
})()`

func presentEachChapter(_ *testing.T, r *rig) {
	for _, lesson := range scenarios.Library() {
		if !lesson.Lesson() {
			continue
		}
		r.part(lesson.Name, func(t *testing.T, r *rig) {
			r.read(lesson.Name + ".html")
			r.present("main")
			for _, step := range r.walk("PageDown", slideFaults) {
				if step.Faults != "" {
					t.Errorf("the slide %.100q is hard to read in a hall: %s", step.Text, step.Faults)
				}
			}
			expect.Equal(t, "the progress (0 to 1) where PageDown stops", r.js(element("progress")+`.position`), "1")
			expect.Equal(t, "the chapter's rule on the last slide", r.js(element(".slide blockquote")+`?.textContent`), r.js(element("main > blockquote")+`.textContent`))
		})
	}
}

func presentOnAPhone(_ *testing.T, r *rig) {
	r.read("lesson-1.html")
	r.presentAll(".beat, .choice.right p, blockquote, [data-slide], span.result")
	r.pressUntil("blockquote")
	r.tapElement(".presentation .close")
	r.untilReturnedTo("blockquote")
}

func presentWithoutFilms(_ *testing.T, r *rig) {
	r.read("lesson-9.html")
	r.js(`document.querySelectorAll('[data-film]').forEach((figure) => { figure.dataset.film = 'missing'; })`)
	r.presentAll(".choice.right p, blockquote")
}

// teachersLesson has each kind of stop: a note, a question with a note that explains it, and a task.
const teachersLesson = `"needs raftarium format 3"
# Three servers: how many may crash?
# topic: Course
# teaches: One server of three is no majority.
# hint: Press Restart on a grey server.
servers 3
clients 1
without pre-vote leader-stickiness check-quorum
workload none
for 1s

at 10ms  timeout s1
at 60ms  note S1 leads.
at 100ms ask "S2 and S3 crash. Can S1 commit?" "Yes" "It needs two copies." | right "No" "It is one of three."
at 110ms crash s2 s3
at 120ms put c1 x a
at 250ms note C1 waits, because one server is not a majority.
at 260ms when value x a note A majority stores the entry, and it is committed.
at 260ms note Get the entry committed.
`

// writeCourse returns a folder with teachersLesson.
func writeCourse(t *testing.T) string {
	t.Helper()
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "crashes.txt"), []byte(teachersLesson), 0o644); err != nil {
		t.Fatalf("writing the teacher's lesson: %v", err)
	}
	return folder
}

func presentALesson(_ *testing.T, r *rig) {
	r.read("course-crashes.html")
	r.presentAll("h1, .stop > p, .question > p:first-child, .question details:not(.wrong) > p, .moral")

	// The note that explains the question is folded in the page.
	r.pressUntil(".replies p")
	r.pressUntil("figure")
	r.ok(r.Key(kb.Escape))
	r.untilReturnedTo(".question figure")
}

func presentAFigure(t *testing.T, r *rig) {
	const withRule, without = ".presentation .default figure", ".presentation .harmful figure"
	r.js(element(ruleSwitch) + `.scrollIntoView()`)
	place := `Math.round(` + element(ruleSwitch) + `.getBoundingClientRect().top)`
	r.js(element(ruleSwitch+" .present") + `.scrollIntoView({block: 'nearest'})`)
	before := r.js(place)

	r.present(ruleSwitch)
	r.untilBeat(withRule, 1)
	r.untilEqual("the class of the element that requested full screen", `window.fillsTheScreen`, "presentation")
	r.untilEqual("the presentation fills the window", `((box) => box.width === innerWidth && box.height === innerHeight)(`+element(".presentation")+`.getBoundingClientRect())`, "true")
	r.untilEqual("the presentation enlarges the picture more than 1.2 times", element(withRule+" .moving > svg")+`.getScreenCTM().a > 1.2`, "true")

	last := r.beatsOf(withRule)
	for _, step := range []struct {
		name string
		keys []string
		beat int
	}{
		{"PageDown", []string{kb.PageDown}, 2},
		{"Right", []string{kb.ArrowRight}, 3},
		{"PageUp", []string{kb.PageUp}, 2},
		{"F5, B and PageDown", []string{kb.F5, "b", kb.PageDown}, 2}, // a key first ends the black screen
		{"Space", []string{" "}, 3},
	} {
		t.Logf("pressing %s to reach beat %d", step.name, step.beat)
		r.ok(r.Key(step.keys...))
		r.untilBeat(withRule, step.beat)
	}
	for beat := 4; beat <= last; beat++ {
		r.ok(r.Key(kb.PageDown))
		r.untilBeat(withRule, beat)
	}
	r.ok(r.Key(kb.PageDown))
	r.untilFigure(".presentation", without)
	r.untilBeat(without, int(r.number(element(without)+`.dataset.shared`))+1)

	r.tapElement(".slide label")
	r.untilBeat(withRule, 1)
	r.tapElement(".navigation .next")
	r.untilBeat(withRule, 2)

	r.tapElement(".presentation .close")
	r.untilEqual("[a figure is still presented, the focused element's class] after Close", `[Boolean(`+element(".presentation figure")+`), document.activeElement.className]`, "false,present")
	if got := r.js(place); got != before {
		t.Errorf("after the presentation, the figure is %s pixels below the top of the window, want %s", got, before)
	}

	r.present(ruleSwitch)
	r.untilBeat(withRule, 2) // a remote sends Escape by accident
	r.ok(r.Key(kb.Escape))
	r.untilEqual("the focused element's class after Escape", `document.activeElement.className`, "present")
}
