//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
)

// The shell's tests solve all puzzles, on a laptop and on a phone.
func TestAPuzzleIsSolvedByClicksAcrossAReload(t *testing.T) {
	file, _ := scenarios.Find("puzzle-1")
	_, solution, found := strings.Cut(file.Text, " solution ")
	if !found {
		t.Fatalf("puzzle-1 has no `solution` line, want one to take the moves from:\n%s", file.Text)
	}
	solution, _, _ = strings.Cut(solution, "\n")
	moves := strings.Split(solution, ", ")

	r := open(t, View{Width: 1366, Height: 657, Scale: small, ReducedMotion: true, Settings: Visited}, "#open=puzzle-1&step=99")
	r.saying("button/library", file.Heading())
	for i, name := range moves {
		id := "move/" + strings.ToLower(strings.ReplaceAll(name, " ", "-"))
		r.node(id)
		if i == len(moves)-1 {
			r.until("before the last move, the address holds the attempt (s=) and is paused (no play=)", func() bool {
				address := r.js("location.hash")
				return strings.Contains(address, "s=") && !strings.Contains(address, "play=")
			})
			r.ok(r.Reload())
		}
		r.click(id)
		r.node(fmt.Sprint("task/move/", i+1))
		r.click("task/title") // it finishes the turn
	}
	r.saying("task/title", fmt.Sprintf("You broke it in %d moves", len(moves)))
	r.saying("puzzles/progress", "1 of 12 solved")
}
