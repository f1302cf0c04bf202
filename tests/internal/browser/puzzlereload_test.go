//go:build slow

package browser

import "testing"

func reloadAPuzzleOnALaptop(_ *testing.T, r *rig) {
	r.read("lesson-8.html")
	r.js(element(".poster") + `.scrollIntoView({block: 'center'})`)
	r.tapElement(".poster")
	r.clickInPuzzle("move/lose-the-next-reply")
	r.untilEqual("the puzzle's address has the move", `frames[0].raftariumHost.hash().includes('changes=')`, "true")

	r.ok(r.ReloadDocument())
	r.untilEqual("the puzzle runs inside the reloaded chapter", `Boolean(document.querySelector('dialog:not(:modal) iframe'))`, "true")
	r.untilEqual("the reloaded puzzle lists the move", `Boolean(`+puzzleNode("task/move/1")+`)`, "true")

	r.tapElement(".puzzle .close")
	r.untilEqual("the open puzzles after Close", `frames.length`, "0")
	r.ok(r.ReloadDocument())
	r.untilEqual("the open puzzles after Close and a reload", `frames.length`, "0")
}
