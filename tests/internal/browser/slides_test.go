//go:build slow

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// returnToASlide is the part of TestTheManual about the numbers and the addresses of slides.
func returnToASlide(t *testing.T, r *rig) {
	untilSlide := func(action string, n int) {
		t.Helper()
		r.untilEqual("[address, slide counter] after "+action, `[location.hash, `+element(".number span")+`.textContent.split(' of ')[0]]`, fmt.Sprintf("#slide-%d,Slide %[1]d", n))
	}
	reload := func() {
		t.Helper()
		want := r.slideText()
		address := r.js(`location.hash`)
		r.read("index.html")
		r.read("lesson-14.html" + address)
		if got := r.slideText(); got != want {
			t.Errorf("after a reload, %s shows %q, want %q as before", address, got, want)
		}
	}

	r.read("lesson-14.html#slide-999.9")
	last := int(r.number(element("progress") + `.max`))
	untilSlide("opening the out-of-range #slide-999.9", last)
	r.ok(r.Key(kb.Home))
	untilSlide("Home", 1)

	r.pressUntil(".beat:nth-child(2)")
	reload()
	r.pressUntil(".replies .right")
	reload()
	question := int(r.number(element("progress") + `.value`))
	r.tapElement(".choices .wrong")
	r.untilEqual("[pressed choice, feedback] after a click on a wrong choice", visible(".choices [aria-pressed=true] b, .replies b")+`.map((e) => e.textContent)`, "A,A is wrong.")
	r.ok(r.Key(kb.PageDown))
	untilSlide("PageDown from the answered question", question+1)

	r.js(`((list) => { list.selectedIndex = 1; list.dispatchEvent(new Event('change')); })(` + element(".number select") + `)`)
	untilSlide("choosing the slide list's second item", 2)
	r.ok(r.Key(kb.End))
	untilSlide("End", last)
	r.ok(r.Key(kb.Escape))
	r.untilReturnedTo("blockquote")
	r.untilEqual("location.hash after Escape ends the presentation", `location.hash`, "")
}

// linkToBeats checks that an inserted beat leaves the addresses of a film's other beats alone.
func linkToBeats(t *testing.T, r *rig) {
	const film = ".slide figure"
	r.read("lesson-4.html")
	r.present(`figure[data-film="lesson-4.3"]`) // its beats 5 to 7 are inserted ones
	r.untilBeat(film, 1)
	slide := "#slide-" + r.js(element("progress")+`.value`)

	for i, number := range []int{2, 3, 4, 4, 4, 4, 5} {
		r.ok(r.Key(kb.PageDown))
		r.untilBeat(film, i+2)
		r.untilEqual(fmt.Sprint("the address of beat ", i+2), `location.hash`, fmt.Sprintf("%s.%d", slide, number))
	}
	for _, link := range []struct{ number, beat int }{{4, 4}, {5, 8}} {
		t.Logf("opening %s.%d", slide, link.number)
		r.js(fmt.Sprintf(`location.hash = '%s.%d'`, slide, link.number))
		r.untilBeat(film, link.beat)
	}
}
