//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/docs/scenarios"
)

// solve plays the stored solution of a puzzle with a mouse or a finger. With reload, it reloads the page
// before the last move.
func (r *rig) solve(puzzle int, press func(id string), reload bool) {
	r.t.Helper()
	file, _ := scenarios.Find(fmt.Sprint("puzzle-", puzzle))
	_, solution, _ := strings.Cut(file.Text, " solution ")
	solution, _, _ = strings.Cut(solution, "\n")
	moves := strings.Split(solution, ", ")

	r.js(fmt.Sprintf("location.hash = 'open=%s&step=99'", file.Name))
	r.saying("button/library", file.Heading())
	for i, name := range moves {
		id := "move/" + strings.ToLower(strings.ReplaceAll(name, " ", "-"))
		if r.node(id); reload && i == len(moves)-1 {
			r.until("the address of a paused attempt", func() bool {
				address := r.js("location.hash")
				return strings.Contains(address, "s=") && !strings.Contains(address, "play=")
			})
			r.ok(r.Reload())
		}
		press(id)
		r.node(fmt.Sprint("task/move/", i+1))
		press("task/title") // it finishes the turn
	}
	r.saying("task/title", fmt.Sprintf("You broke it in %d moves", len(moves)))
}

func TestAllPuzzlesByClicks(t *testing.T) {
	r := open(t, View{Width: 1366, Height: 657, Scale: small, Calm: true, Settings: Visited}, "")
	for puzzle := 1; puzzle <= 12; puzzle++ {
		r.solve(puzzle, r.click, puzzle == 1)
	}
	r.saying("puzzles/progress", "12 of 12 solved")
	r.click("stops/next")
	r.node("puzzles/rule/12")
}

func TestThreePuzzlesByTouch(t *testing.T) {
	r := open(t, View{Width: 390, Height: 664, Scale: small, Touch: true, Calm: true, Settings: Visited}, "")
	for puzzle := 1; puzzle <= 3; puzzle++ {
		r.solve(puzzle, r.tap, false)
	}
}
