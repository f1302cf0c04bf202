//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// This file has the parts of TestTheManual that play a puzzle or a lesson from a chapter. The shell's tests solve all puzzles in
// the sizes of that frame.

// puzzleNode returns the JavaScript expression for a node of the puzzle that runs, or for nothing while it loads.
func puzzleNode(id string) string {
	return fmt.Sprintf(`(frames[0]?.raftarium?.mirror?.(), frames[0]?.document.querySelector('[data-id=%q]'))`, id)
}

// clickInPuzzle waits for a node of the puzzle, and clicks its middle.
func (r *rig) clickInPuzzle(id string) {
	r.t.Helper()
	r.untilEqual("the puzzle shows the node "+id, `Boolean(`+puzzleNode(id)+`)`, "true")
	at := r.inEmbed(id)
	corner := element(".puzzle iframe") + `.getBoundingClientRect()`
	r.ok(r.Click(at[0]+r.number(corner+`.x`), at[1]+r.number(corner+`.y`)))
}

func (r *rig) untilPuzzleSays(text string) {
	r.t.Helper()
	r.untilEqual("the puzzle's title contains `"+text+"`", puzzleNode("task/title")+`?.textContent.includes('`+text+`')`, "true")
}

func solveInTheChapter(t *testing.T, r *rig) {
	r.read("lesson-8.html")
	r.js(element(".puzzle") + `.scrollIntoView()`)
	r.ok(r.Frames(3))
	for _, address := range r.Requests() {
		if !strings.HasPrefix(address, r.base) && !strings.HasPrefix(address, "data:") {
			t.Errorf("before the click, the chapter requests %s, want only files of the manual", address)
		}
	}

	layout := `[scrollY, document.body.scrollHeight, history.length]`
	before := r.js(layout)
	posterSays := visible(".poster b") + `.map((e) => e.textContent)`
	r.untilEqual("the unsolved puzzle's poster", posterSays, "Play the puzzle")
	r.tapElement(".poster")
	r.untilPuzzleSays("Make the bill show")
	r.untilEqual("the embedded puzzle shows the library button", `Boolean(`+puzzleNode("button/library")+`)`, "false")

	for i, move := range []string{"move/lose-the-next-reply", "move/c1-pays"} {
		r.clickInPuzzle(move)
		r.untilEqual("the puzzle lists "+move+" as played", `Boolean(`+puzzleNode(fmt.Sprint("task/move/", i+1))+`)`, "true")
		r.clickInPuzzle("task/title") // it finishes the turn
	}
	r.untilPuzzleSays("You broke it in 2 moves")
	r.untilEqual("localStorage records puzzle-1 as done", `JSON.parse(localStorage.getItem('raftarium.course')).lessons['puzzle-1'].done`, "true")
	r.clickInPuzzle("task/real")
	r.clickInPuzzle("moment/switch")
	r.clickInPuzzle("task/finish")
	r.untilPuzzleSays("Real Raft stays safe")
	if got := r.js(layout); got != before {
		t.Errorf("after the puzzle, %s is [%s], want [%s] as before", layout, got, before)
	}

	r.until("Tab leaves the puzzle", func() bool {
		r.ok(r.Key(kb.Tab))
		return r.isTrue(`document.activeElement.matches('.puzzle .close')`)
	})
	top := r.js(`scrollY`)
	r.wheel(r.number(`innerWidth / 2 - 300`), r.number(`innerHeight / 2`), 200)
	r.untilEqual("the wheel over the puzzle scrolls the chapter", `scrollY > `+top, "true")

	const solved = "✓ Solved. Play it again"
	r.tapElement(".puzzle .close")
	r.untilEqual("the poster after closing the solved puzzle", posterSays, solved)
	r.read("lesson-8.html")
	r.untilEqual("the solved puzzle's poster after a reload", posterSays, solved)

}

func resumeALesson(_ *testing.T, r *rig) {
	const link = `document.querySelector('.chapter a').hash`
	r.read("lesson-2.html")
	r.untilEqual("the link to a lesson that was never opened", link, "#open=lesson-2")

	r.ok(r.Go(r.base + "../index.html#open=lesson-2&step=4"))
	r.click("stops/back")
	r.untilTrue(`JSON.parse(localStorage.getItem('raftarium.course'))?.lessons['lesson-2']?.step === 3`)
	r.read("lesson-2.html")
	r.untilEqual("the link to a lesson that was left at step 3", link, "#open=lesson-2&step=3")
	r.tapElement(".chapter a")
	r.untilTrue(`window.raftarium && location.hash.includes('step=3')`)

	r.read("lesson-2.html")
	r.js(`localStorage.setItem('raftarium.course', '{"lessons": {"lesson-2": {"step": 3, "done": true}}}')`)
	r.read("lesson-2.html")
	r.untilEqual("the link to a finished lesson", link, "#open=lesson-2")

}

func reloadAPuzzleOnAPhone(_ *testing.T, r *rig) {
	r.read("lesson-8.html")
	r.js(element(".poster") + `.scrollIntoView({block: 'center'})`)
	r.tapElement(".poster")
	r.clickInPuzzle("move/lose-the-next-reply")
	r.untilEqual("the puzzle's address has the move", `frames[0].raftariumHost.hash().includes('changes=')`, "true")

	r.ok(r.ReloadDocument())
	r.untilEqual("the puzzle fills the reloaded page", `Boolean(document.querySelector('dialog:modal iframe'))`, "true")
	r.untilEqual("the reloaded puzzle lists the move", `Boolean(`+puzzleNode("task/move/1")+`)`, "true")

	r.tapElement(".puzzle .close")
	r.untilEqual("[open puzzles, the history's state] after Close", `[frames.length, String(history.state)]`, "0,null")
}

func playOnAPhone(_ *testing.T, r *rig) {
	r.read("lesson-8.html")
	r.js(element(".poster") + `.scrollIntoView({block: 'center'})`)
	before := r.js(`scrollY`)
	r.tapElement(".poster")
	r.untilEqual("the puzzle's [width, bottom, height > 600] in pixels on a 390×664 phone", `((box) => [box.width, box.bottom, box.height > 600])(`+element(".puzzle iframe")+`.getBoundingClientRect())`, "390,664,true")
	r.tapElement(".puzzle .close")
	r.untilEqual("[open puzzles, scrollY, the focused element's class] after Close", `[frames.length, scrollY, document.activeElement.className]`, "0,"+before+",poster")

	r.untilEqual("Close leaves the puzzle's history entry", `navigation.canGoForward`, "true")
	chapter := r.js(`location.href`)
	r.tapElement(".poster")
	r.untilPuzzleSays("")
	r.js(`history.back()`)
	r.untilEqual("[open puzzles, scrollY, the address] after Back", `[frames.length, scrollY, location.href]`, "0,"+before+","+chapter)
}

// startTwoPuzzles needs the whole book, and a window in which the reader can reach a second puzzle while one runs.
func startTwoPuzzles(_ *testing.T, r *rig) {
	for i := range 2 {
		r.js(fmt.Sprintf(`document.querySelectorAll('.poster')[%d].click()`, i))
		r.untilEqual(fmt.Sprint("the indexes of the running puzzles after a click on poster ", i), `[...document.querySelectorAll('.puzzle')].flatMap((e, i) => e.querySelector('iframe') ? [i] : [])`, fmt.Sprint(i))
	}
}
