package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/ui"
)

// tasksInTurns returns the names of the files in the library that end with a task in turns.
func tasksInTurns() (names []string) {
	for _, file := range scenarios.Library() {
		if strings.Contains(file.Text, " solution ") {
			names = append(names, file.Name)
		}
	}
	return names
}

// playRandomly plays moves and asks for hints, and calls look at the start and after each step of the open task.
func (r *rig) playRandomly(seed uint64, steps int, look func()) {
	random := rand.New(rand.NewPCG(seed, 0))
	for range steps {
		attempt := r.guide.Turns.Attempt()
		if attempt.Over() || len(attempt.Offered) == 0 {
			return
		}
		look()
		if random.IntN(3) == 0 && r.guide.HasMoreHints() {
			r.click("stops/hint")
			r.tick(1)
			look()
		}
		r.playMoves(attempt.Offered[random.IntN(len(attempt.Offered))].Name)
	}
}

func TestOnAPhoneEachButtonOfATaskKeepsItsPlace(t *testing.T) {
	for i, name := range slow.OneIn(3, tasksInTurns()) {
		for _, size := range []draw.Point{handset, {X: 360, Y: 640}}[:slow.Count(1, 2)] {
			t.Run(fmt.Sprint(name, " at size ", size), func(t *testing.T) {
				r := openTurns(t, size, name)
				places := map[string]draw.Rect{}
				r.playRandomly(uint64(i), 7, func() {
					r.checkMoveButtons(name)
					for _, n := range r.tree.Nodes {
						if n.Role != ui.RoleButton {
							continue
						}
						if before, known := places[n.ID]; known && before != n.Rect {
							t.Errorf("after %d moves, %s has moved from %+v to %+v, want it to stay in place", len(r.guide.Turns.Attempt().Moves), n.ID, before, n.Rect)
						}
						places[n.ID] = n.Rect
					}
				})
			})
		}
	}
}

func TestOneClickTooManyOnNextDoesNothingInATask(t *testing.T) {
	for _, name := range slow.OneIn(3, tasksInTurns()) {
		for _, size := range laptopAndPhone {
			t.Run(fmt.Sprint(name, " at size ", size), func(t *testing.T) {
				r := openTurns(t, size, name)
				task := r.guide.Current()
				r.Apply(navigation.GoToStop(task - 1))
				r.settle()
				next := r.tree.Find("stops/next")
				if next == nil { // a question precedes the task
					return
				}
				place := next.Rect

				r.Apply(navigation.GoToStop(task))
				r.settle()
				for _, n := range r.tree.Nodes {
					if n.Role == ui.RoleButton && !n.Disabled && overlaps(n.Rect, place) {
						t.Errorf("the task's button %q at %+v overlaps the previous stop's Next at %+v, want no enabled button there", n.Label, n.Rect, place)
					}
				}
			})
		}
	}
}

func TestAPhoneOffersEachWayOutOfATask(t *testing.T) {
	for _, size := range []draw.Point{handset, {X: 320, Y: 568}} {
		for _, label := range []string{"Skip", "Leave"} {
			t.Run(fmt.Sprint(label, " at size ", size), func(t *testing.T) {
				r := openTurns(t, size, "lesson-1")
				prefix := "stops/"
				if !r.drawsWhole(label, r.areas.Bar) {
					r.tapOn("menu/program")
					prefix = "menu/"
				}
				r.tapOn(r.find(prefix, label).ID)
				if r.settle(); r.inTurnBasedTask() {
					t.Errorf("the task is still open after a tap on %s, want it closed", label)
				}
			})
		}
	}
}

// A phone lists only a fresh hint, so its list can be shorter than the attempt.
func TestAPhoneOnItsSideShowsAHintAfterSeveralMoves(t *testing.T) {
	r := openTurns(t, draw.Point{X: 664, Y: 390}, "puzzle-12")
	r.playMoves(r.guide.Turns.Attempt().Task.Solution[:3]...)
	r.click("stops/hint")
	r.node("task/hint/1")
}
