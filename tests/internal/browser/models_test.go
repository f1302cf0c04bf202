//go:build slow

package browser

import (
	"bytes"
	"fmt"
	"image/png"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// This file has the parts of TestTheManual that use the models of the book.

const modelFigure = "figure[data-model]"

func (r *rig) readModel(page string) {
	r.t.Helper()
	r.read(page)
	r.untilEqual("running models in "+page, visible("[data-position]")+`.length`, "1")
	r.js(element(modelFigure) + `.scrollIntoView()`)
}

func (r *rig) untilPosition(want string) {
	r.t.Helper()
	r.untilEqual("the model's data-position", element(modelFigure)+`.dataset.position`, want)
}

// untilPositionAfter waits for the position that an action should give the model.
func (r *rig) untilPositionAfter(action, want string) {
	r.t.Helper()
	r.untilEqual("the model's data-position after "+action, element(modelFigure)+`.dataset.position`, want)
}

// placeOfPiece returns the middle of a piece of the model's picture.
func (r *rig) placeOfPiece(key string) (x, y float64) {
	r.t.Helper()
	box := element(`.live > [data-key="`+key+`"]`) + `.getBoundingClientRect()`
	return r.number(box + `.x + ` + box + `.width / 2`), r.number(box + `.y + ` + box + `.height / 2`)
}

func (r *rig) swipeFrom(key string, dx, dy float64) {
	r.t.Helper()
	x, y := r.placeOfPiece(key)
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x, y))
	for _, part := range []float64{0.25, 0.5, 0.75, 1} {
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchMove, x+part*dx, y+part*dy))
	}
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchEnd))
}

func fitEachPosition(t *testing.T, r *rig) {
	script, err := os.ReadFile("testdata/modelfaults.js")
	r.ok(err)
	for _, chapter := range []string{"intro", "lesson-2", "lesson-4", "lesson-5", "lesson-6", "lesson-9", "lesson-10"} {
		r.part(chapter, func(t *testing.T, r *rig) {
			r.readModel(chapter + ".html")
			r.js("(() => {" + string(script) + "})()")
			for smallestText, view := range map[int]View{16: laptopReader, 12: phoneReader} {
				r.resize(view)
				if faults := r.js(fmt.Sprintf(`modelFaults(%s, %d)`, element(modelFigure), smallestText)); faults != "" {
					t.Errorf("the model has layout faults at a width of %d pixels:\n%s", view.Width, faults)
				}
			}
		})
	}
}

func findRaftOnEachSwitch(t *testing.T, r *rig) {
	const sidesFromLeft = `(e) => [...e.querySelectorAll('small')]
		.sort((a, b) => a.getBoundingClientRect().left - b.getBoundingClientRect().left)
		.map((side) => side.textContent).join(' | ')`
	r.read("whole-book.html")
	switches := visible(".rules, .options:has(.without)")
	if got, want := r.js(`[...new Set(`+switches+`.map(`+sidesFromLeft+`))]`), "Not Raft | Raft"; got != want {
		t.Errorf("the switches of the book have the sides %q, want only %q", got, want)
	}
}

func crashTheLeader(t *testing.T, r *rig) {
	r.readModel("intro.html")
	r.js(`scrollTo(0, 0)`)
	r.untilEqual("the model's sentence is in view without scrolling", element(".outcome .live")+`.getBoundingClientRect().bottom <= innerHeight`, "true")

	r.ok(r.Click(r.placeOfPiece("power[3]")))
	r.js(element(".action [role=button]") + `.focus()`)
	r.ok(r.Key(kb.Enter))
	r.untilPositionAfter("crashing S3 and saving a word", "1 1 0 2 2 1 1 0")

	// Each click restarts the wait for the election, so it must also restart a timer that has run down.
	r.untilEqual("the elapsed ms of the two election timers after Crash S1 and Restart S3", `((click, timers) => {
		click('Crash S1');
		timers().forEach((timer) => timer.finish());
		click('Restart S3');
		return timers().map((timer) => timer.currentTime);
	})((name) => document.querySelector('[aria-label="' + name + '"]').dispatchEvent(new Event('click', {bubbles: true})),
		() => `+visible(".live .arc")+`.flatMap((arc) => arc.getAnimations()))`, "0,0")
	r.untilPositionAfter("crashing S1 and restarting S3", "0 1 1 2 2 2 2 0")
	r.untilEqual("the saved word after the new election", element(".outcome [role=status] code")+`.textContent`, "cat")

	for _, address := range r.Requests() {
		if !strings.HasPrefix(address, r.base) && !strings.HasPrefix(address, "data:") {
			t.Errorf("the introduction requests %s, want nothing of the visualizer", address)
		}
	}
}

func useAModel(t *testing.T, r *rig) {
	hasWon := element(".outcome [role=status]") + `.textContent.startsWith('You did it.')`
	r.readModel("lesson-4.html")
	r.untilEqual("the answer is open before the model is used", element(".answer")+`.open`, "false")
	fromX, y := r.placeOfPiece("grip[1]")
	toX, _ := r.placeOfPiece("index[6]")
	r.ok(r.Drag(fromX, y, toX, y))
	r.untilPositionAfter("dragging grip 1 to index 6", "0 6 4")
	r.untilEqual("the model says “You did it.” without Raft's rule", hasWon, "true")

	r.tapElement(".rules button:last-child")
	r.untilPositionAfter("switching to Raft's rule", "1 6 4")
	r.untilEqual("the model says “You did it.” with Raft's rule", hasWon, "false")
	r.untilEqual("the answer is open after both rules were tried", element(".answer")+`.open`, "true")
	r.ok(r.Key(kb.Tab, kb.End, kb.ArrowRight, kb.Tab, kb.ArrowLeft, kb.ArrowLeft))
	r.untilPositionAfter("End and Right on grip 1, and Left twice on grip 2", "1 7 2")
	r.untilEqual("the focused grip's [role, value for screen readers]", `[document.activeElement.role, document.activeElement.ariaValueText]`, "slider,entry 2")

	_, svg := r.savedFile(modelFigure, "svg")
	expect.Contains(t, "the saved SVG's title and its colour for term 1", string(svg), "<title>S1 names entry 7", `fill="rgb(86, 180, 233)"`) // the colour of term 1
	_, data := r.savedFile(modelFigure, "png")
	if size, err := png.DecodeConfig(bytes.NewReader(data)); err != nil || size.Width != 2700 {
		t.Errorf("the saved PNG is %d pixels wide (decoding error %v), want 2700 pixels", size.Width, err)
	}

	r.present(modelFigure)
	r.untilPosition("0 3 4")
	r.ok(r.Click(r.placeOfPiece("index[2]")))
	r.untilPositionAfter("a click on index 2 in the presentation", "0 2 4")
	r.ok(r.Key(kb.PageDown))
	r.untilPositionAfter("PageDown to the tour's next step", "0 6 4")
	r.ok(r.Key(kb.Escape))
	r.untilPositionAfter("Escape, which restores the reader's own position", "1 7 2")
	r.tapElement(".again")
	r.untilPositionAfter("a reset, which keeps the rule", "1 3 4")
}

func deliverVoteRequests(_ *testing.T, r *rig) {
	dragTo := func(grip, server string) {
		fromX, y := r.placeOfPiece(grip)
		toX, _ := r.placeOfPiece(server)
		r.ok(r.Drag(fromX, y, fromX+1.5*(toX-fromX), y)) // a grip stands between two servers
	}
	voteOfS3 := element(`.live > [data-key="vote[3]"] text`) + `.textContent`
	r.readModel("lesson-2.html")
	r.tapElement(".rules button:last-child")

	dragTo("grip[2]", "server[3]")
	r.untilEqual("S3's vote after S5's request", voteOfS3, "for S5")
	dragTo("grip[1]", "server[3]")
	r.untilPositionAfter("delivering S5's and then S1's request to S3", "1 3 3 1")
	r.untilEqual("S3's vote after S5's and then S1's request", voteOfS3, "for S5")

	dragTo("grip[2]", "server[3]") // backwards
	r.ok(r.Key(kb.ArrowRight, kb.End))
	r.untilPositionAfter("trying to take back S5's delivered request", "1 3 3 1")

	r.tapElement(".again")
	r.untilEqual("S3's vote label after a reset", voteOfS3, "not")
	dragTo("grip[1]", "server[3]")
	dragTo("grip[2]", "server[3]")
	r.untilPositionAfter("delivering S1's and then S5's request to S3", "1 3 3 0")
	r.untilEqual("S3's vote after S1's and then S5's request", voteOfS3, "for S1")
}

func readWithoutTheScriptingFeature(t *testing.T, r *rig) {
	r.readModel("lesson-5.html")

	// A browser treats a feature that it lacks like one with an unknown name.
	r.js(`[...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]).filter((rule) => rule.media).forEach(({media}) => {
		media.mediaText = media.mediaText.replaceAll('scripting', 'unknown-feature');
	})`)
	if got, want := r.js(visible(modelFigure+" :is(svg, .outcome p, .telling)")+`.map((e) => e.classList)`), "model live,live"; got != want {
		t.Errorf("the model's visible parts have the CSS classes %q, want only the live picture and sentence, %q", got, want)
	}
}

func fadeOnlyNewPieces(t *testing.T, r *rig) {
	r.readModel("intro.html")
	fading := r.js(`((svg) => {
		const isFade = (animation) => animation.animationName === 'model-appear';
		const fades = () => svg.getAnimations({subtree: true}).filter(isFade);
		fades().forEach((fade) => fade.finish());
		svg.querySelector('[aria-label^="Save"]').dispatchEvent(new Event('click', {bubbles: true}));
		return fades().map((fade) => fade.effect.target.dataset.key);
	})(` + element("svg.live") + `)`)
	if want := "word[1 1],word[2 1],word[3 1]"; fading != want {
		t.Errorf("a click on Save fades in the pieces %q, want only the new ones, %q", fading, want)
	}
}

func presentAModel(_ *testing.T, r *rig) {
	r.readModel("lesson-4.html")
	r.present(modelFigure)
	r.untilPosition("0 3 4")
	fromX, y := r.placeOfPiece("grip[1]")
	toX, _ := r.placeOfPiece("index[1]")
	r.ok(r.Drag(fromX, y, toX, y))
	r.untilPositionAfter("dragging grip 1 to index 1", "0 1 4")
	r.ok(r.Key(kb.ArrowRight))
	r.untilPositionAfter("Right, which must advance the tour and not the dragged grip", "0 6 4") // the next step of the tour

	r.tapElement(".rules button:last-child")
	r.ok(r.Key(" ", " "))
	r.untilPositionAfter("switching to Raft's rule and pressing Space twice", "1 5 4")

	r.js(element("[role=slider]") + `.focus()`)
	r.ok(r.Key(kb.ArrowRight, kb.ArrowRight))
	r.untilPositionAfter("Right twice on the focused grip 1", "1 7 4")

	r.readModel("intro.html")
	r.present(modelFigure)
	r.js(element(`[aria-label="Crash S2"]`) + `.focus()`)
	r.ok(r.Key(" "))
	r.untilPositionAfter("Space on the focused Crash S2", "1 0 1 1 1 1 1 0")
}

// On a Mac, Ctrl+click opens a context menu. The page sees the press of the button, but never its release.
func openAContextMenuOnAGrip(t *testing.T, r *rig) {
	r.readModel("lesson-4.html")
	fromX, y := r.placeOfPiece("grip[1]")
	toX, _ := r.placeOfPiece("index[6]")
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, fromX, y,
		chromedp.ButtonLeft, chromedp.ClickCount(1), chromedp.ButtonModifiers(kb.ModifierCtrl))))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, fromX+20, y)))
	r.ok(r.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, toX, y)))
	if got, want := r.js(element(modelFigure)+`.dataset.position`), "0 3 4"; got != want {
		t.Errorf("after Ctrl+click on a grip, a mouse move changes the model's data-position to %q, want it to stay %q", got, want)
	}

	nextX, _ := r.placeOfPiece("index[5]")
	r.ok(r.Drag(fromX, y, nextX, y))
	r.untilPositionAfter("a normal drag of grip 1 to index 5", "0 5 4")
}

func touchAModel(_ *testing.T, r *rig) {
	r.readModel("lesson-6.html")
	top := r.js(`scrollY`)
	r.swipeFrom("grip[2]", 65, -80) // a finger on a grip need not move straight
	r.untilPositionAfter("a diagonal swipe on grip 2", "0 2 2 1")
	r.ok(r.Tap(r.placeOfPiece("room[4 3]")))
	r.untilPositionAfter("a tap on room[4 3]", "0 2 2 3")
	r.untilEqual("scrollY, which a swipe on a grip must not change", `scrollY`, top)

	r.swipeFrom("cell[4 1]", 0, -160)
	r.untilEqual("a 160-pixel swipe on a log entry scrolls the page by more than 80 pixels", `scrollY > `+top+` + 80`, "true")
	r.untilPositionAfter("a swipe that should only scroll", "0 2 2 3")
}

func readAModelAtRest(_ *testing.T, r *rig) {
	shown := visible(modelFigure+" :is(svg, button, .outcome p)") + `.map((e) => e.closest('.telling') && e.localName)`
	r.readModel("lesson-6.html")
	emulate(r, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	r.js(`dispatchEvent(new Event('beforeprint'))`)
	r.untilEqual("the model's visible elements on paper (blank unless static)", shown, "svg,p")
	r.untilEqual("visible answer paragraphs on paper", visible(".answer p")+`.length`, "1")

	emulate(r, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	defer emulate(r, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{}) // later pages would inherit it
	r.emulateMedia()
	r.read("lesson-4.html")
	r.untilEqual("the model's visible elements without scripts (blank unless static)", shown, "svg,p")
	r.untilEqual("visible answer paragraphs without scripts", visible(".answer p")+`.length`, "1")
}
