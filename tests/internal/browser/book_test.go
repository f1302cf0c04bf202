//go:build slow

package browser

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// This file has the parts of TestTheManual that are about the book.

// figureOf returns the selector of the figure with a film.
func figureOf(film string) string { return `figure[data-film="` + film + `"]` }

// element returns the JavaScript expression for the first element that a selector finds.
func element(selector string) string { return `document.querySelector('` + selector + `')` }

// sentenceOf returns the JavaScript expression for the sentence that a figure shows.
func sentenceOf(figure string) string {
	return element(figure+" .now [aria-hidden=false]") + `.textContent`
}

func (r *rig) emulateMedia(name, value string) {
	_, err := run(r.Page, func(ctx context.Context, tab *chromedp.Target) (v chromedp.Void, err error) {
		features := []*emulation.MediaFeature{{Name: name, Value: value}}
		_, err = cdp.Call(ctx, tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
		return v, err
	})
	r.ok(err)
}

func openAPicture(t *testing.T, r *rig) {
	r.read("lesson-3.html")
	const shown = `[...document.querySelector('.figure').children].filter((e) => e.checkVisibility())`
	if got := r.js(shown + `.map((e) => e.className)`); got != "narrow dark" {
		t.Errorf("a dark phone shows the pictures %q, want the narrow dark one", got)
	}
	if got := r.js(shown + `[0].firstChild.getScreenCTM().a >= 1`); got != "true" {
		t.Error("the picture is scaled down")
	}

	const note = "S1 still leads term 1"
	r.tapElement(`figcaption a[href$="step=3"]`)
	r.untilTrue(`location.pathname === '/index.html'`)
	r.ok(r.Ready())
	r.until("the note "+note, func() bool {
		nodes, err := r.Nodes()
		r.ok(err)
		return slices.ContainsFunc(nodes, func(n Node) bool { return strings.Contains(n.Label, note) })
	})
}

func playFigures(t *testing.T, r *rig) {
	r.read("lesson-6.html")
	requestedFilms := func() (films []string) {
		for _, address := range r.Requests() {
			name, inManual := strings.CutPrefix(address, r.base)
			if !inManual && !strings.HasPrefix(address, "data:") {
				t.Errorf("the chapter requests %s", address)
			}
			if film, _, isFilm := strings.Cut(name, ".wide.js"); isFilm {
				films = append(films, film)
			}
		}
		return films
	}
	r.ok(r.Frames(3))
	if got := requestedFilms(); len(got) > 0 {
		t.Errorf("the chapter has loaded %v before a click", got)
	}

	first, second := figureOf("lesson-6.2"), figureOf("lesson-6.3")
	size := `[` + element(first) + `.offsetWidth, ` + element(first) + `.offsetHeight]`
	atRest := r.js(size)
	r.tapElement(first + " .play")
	r.untilTrue(element(first+".playing .moving > svg text") + ` && ` + sentenceOf(first) + `.includes('has restarted')`)
	if got := r.js(size); got != atRest {
		t.Errorf("the figure has the size %s while it plays, want %s", got, atRest)
	}

	r.js(element(second+" .figure") + `.click()`) // without scrolling, which would stop the first film too
	r.untilTrue(`!` + element(first+".playing"))
	r.tapElement(figureOf("lesson-6.1") + " .play")
	r.untilTrue(element(figureOf("lesson-6.1") + ".playing .moving"))
	r.js(`scrollTo(0, document.body.scrollHeight)`)
	r.untilTrue(`!` + element(".playing") + ` && ` + element(figureOf("lesson-6.1")+" .moving"))
	if got, want := requestedFilms(), []string{"lesson-6.2", "lesson-6.3", "lesson-6.1"}; !slices.Equal(got, want) {
		t.Errorf("the chapter has loaded %v, want %v", got, want)
	}
}

func stepThroughAFilm(_ *testing.T, r *rig) {
	r.read("lesson-3.html")
	figure := figureOf("lesson-3.3")
	says := func(text string) {
		r.untilTrue(element(figure+" input") + `.getAttribute('aria-valuetext').includes('` + text + `')`)
	}
	r.js(element(figure+" input") + `.focus()`)
	r.ok(r.Key(kb.Home))
	r.untilTrue(element(figure + " .moving"))
	r.ok(r.Key(kb.ArrowRight))
	says("The next heartbeat")
	r.ok(r.Key(kb.ArrowRight))
	says("so it refuses")
	r.ok(r.Key(kb.ArrowLeft))
	says("The next heartbeat")
	r.ok(r.Key(kb.End))
	r.untilTrue(`!` + element(figure+" .moving"))
}

func swipeOverAFilm(t *testing.T, r *rig) {
	r.read("lesson-3.html")
	figure := figureOf("lesson-3.2")
	r.tapElement(figure + " .play")
	r.untilTrue(element(figure + " .moving"))
	if got := r.js(element(figure+" .screen") + `.offsetHeight <= innerHeight`); got != "true" {
		t.Error("the figure and its controls do not fit on the screen")
	}

	r.js(element(figure+" .figure") + `.scrollIntoView({block: 'center'})`)
	before := r.js(`Math.round(scrollY)`)
	const x, from, to = 195, 400, 200
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x, from))
	for y := from; y >= to; y -= 20 {
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchMove, x, float64(y)))
	}
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchEnd))
	r.untilTrue(fmt.Sprintf(`scrollY > %s + 100`, before))
}

func openTheBook(t *testing.T, r *rig) {
	r.read("book.html")
	r.untilTrue(element(".playing .moving"))
	r.tapElement(".play")
	r.untilTrue(`!` + element(".playing") + ` && ` + element(".moving"))

	staysAtRest := func(page string) {
		r.read(page)
		r.ok(r.Frames(5))
		if got := r.js(`Boolean(` + element(".playing") + `)`); got != "false" {
			t.Errorf("a film of %s starts by itself", page)
		}
	}
	staysAtRest("lesson-2.html")
	r.emulateMedia("prefers-reduced-motion", "reduce")
	staysAtRest("book.html")
}

func switchARuleOff(_ *testing.T, r *rig) {
	r.emulateMedia("prefers-reduced-motion", "reduce")
	r.read("lesson-9.html")
	const shown = `[...document.querySelectorAll('.runs figure')].filter((e) => e.checkVisibility()).map((e) => e.innerText).join()`
	r.untilTrue(shown + `.includes('waits for S1') && !` + shown + `.includes('reads old')`)
	r.tapElement(".runs .without")
	r.untilTrue(shown + `.includes('reads old') && !` + shown + `.includes('waits for S1')`)
}

func chooseARun(t *testing.T, r *rig) {
	r.emulateMedia("forced-colors", "active")
	r.read("lesson-6.html")
	const choice = `.runs:has([data-film="lesson-6.6"]) `
	r.js(element(choice) + `.scrollIntoView({block: 'center'})`) // a film pauses outside the window
	r.tapElement(choice + "label:nth-child(2)")

	chosen := figureOf("lesson-6.6")
	r.untilTrue(element(chosen+".playing") + `?.checkVisibility() && ` + sentenceOf(chosen) + `.includes('entry 3 reaches S2')`)
	background := func(label string) string {
		return r.js(`getComputedStyle(` + element(choice+label) + `).backgroundColor`)
	}
	if got := background("label:nth-child(2)"); got == background("label:nth-child(1)") {
		t.Errorf("with forced colours, the chosen label and another one both have the background %s", got)
	}
}

func pickMajorities(_ *testing.T, r *rig) {
	r.read("lesson-1.html")
	says := func(figure, text string) {
		r.untilTrue(element(figure+" [role=status]") + `.textContent === '` + text + `'`)
	}

	const five, four = `[data-group-size="3"]`, `[data-group-size="2"]`
	r.tapElement(five + ` [data-group=second][value=S1]`) // it replaces S3
	says(five, "S1 is in both groups.")
	r.js(element(five+` [data-group=first][value=S1]`) + `.focus()`)
	r.ok(r.Key(" "))
	says(five, "Pick 1 more server for the first group.")

	r.tapElement(".runs label:nth-child(2)")
	r.tapElement(four + ` [data-group=second][value=S2]`)
	says(four, "S2 is in both groups.")
}

func turnThePhone(t *testing.T, r *rig) {
	resize := func(width, height int64) {
		_, err := run(r.Page, chromedp.EmulateViewport(width, height, chromedp.EmulateScale(small), chromedp.EmulateMobile, chromedp.EmulateTouch))
		r.ok(err)
	}
	r.read("lesson-3.html")
	figure := figureOf("lesson-3.3")
	r.js(element(figure+" input") + `.focus()`)
	r.ok(r.Key(kb.ArrowLeft))
	r.untilTrue(sentenceOf(figure) + `.includes('so it refuses')`)

	resize(844, 390)
	r.untilTrue(element(figure+" .moving > svg") + `?.viewBox.baseVal.width > 700 && ` + sentenceOf(figure) + `.includes('so it refuses')`)

	r.js(`[...document.querySelectorAll('a[data-definition]')].sort((a, b) => b.offsetLeft - a.offsetLeft)[0].focus()`)
	resize(390, 664)
	r.ok(r.Frames(3))
	if got := r.js(`document.documentElement.scrollWidth`); got != "390" {
		t.Errorf("after a turn with an open definition, the page has the width %s, want 390", got)
	}
}

// keepTextInFrames changes the frames of a film as they arrive, because no film of the book has such a text.
func keepTextInFrames(_ *testing.T, r *rig) {
	r.read("lesson-6.html")
	r.js(`(() => {
		const add = raftariumFilm;
		raftariumFilm = (data) => add({ ...data, elements: data.elements.map((e) => e.replace('>Logs<', '>="#00ff00"<')) });
	})()`)
	r.tapElement(".play")
	r.untilTrue(element(".moving > svg") + `?.textContent.includes('="#00ff00"')`)
}

func readZoomed(t *testing.T, r *rig) {
	r.read("lesson-2.html")
	r.js(element(".screen") + `.scrollIntoView()`)
	const fits = `document.querySelector('.screen').getBoundingClientRect().bottom <= innerHeight`
	const barsAreGone = `['header', '#pages'].every((bar) => document.querySelector(bar).getBoundingClientRect().bottom <= 0)`
	if got := r.js(`[` + fits + `, ` + barsAreGone + `].join()`); got != "true,true" {
		t.Errorf("the figure fits, and the bars have scrolled away: %s, want both", got)
	}
}

func answerAndLookUp(_ *testing.T, r *rig) {
	r.read("lesson-6.html")
	const replies = `[...document.querySelectorAll('.choice p')].filter((e) => e.checkVisibility()).map((e) => e.firstChild.textContent).join()`
	r.untilTrue(replies + ` === ''`)
	r.tapElement(".choice.wrong summary")
	r.untilTrue(replies + ` === 'Wrong.'`)

	definition := element("#definition") + `.checkVisibility() && ` + element("#definition") + `.textContent`
	r.tapElement(`a[href="glossary.html#majority"]`)
	r.untilTrue(definition + `.includes('more than half') && location.pathname.endsWith('/lesson-6.html')`)
	r.ok(r.Key(kb.Tab))
	r.untilTrue(definition + `.includes('entry')`)
	r.ok(r.Key(kb.Escape))
	r.untilTrue(element("#definition") + `.hidden`)
}
