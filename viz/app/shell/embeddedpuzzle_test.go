package shell

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
)

// The sizes are those of the frame in a chapter of the book, on a laptop and on a phone.
func TestAnEmbeddedPuzzleCountsOnlyOnceItIsSolved(t *testing.T) {
	puzzles := slices.DeleteFunc(scenarios.All(), func(s scenarios.Scenario) bool { return s.Topic() != scenarios.Puzzles })
	for _, file := range slow.OneIn(4, puzzles) {
		for _, size := range []draw.Point{{X: 928, Y: 540}, {X: 390, Y: 624}} {
			t.Run(fmt.Sprint(file.Name, " at size ", size), func(t *testing.T) {
				r := open(t, size)
				r.OpenAddress("embed=1&play=0&step=99&open="+file.Name, true)
				r.tick(2)
				solution := r.guide.Turns.Attempt().Task.Solution
				for _, move := range solution {
					if got := r.library.LoadProgress(r.host); len(got.Lessons) > 0 {
						t.Errorf("before the move %q, the stored progress is %+v, want none until the puzzle is solved", move, got.Lessons)
					}
					r.checkMoveButtons("before " + move)
					r.playMoves(move)
				}

				r.checkText("after the win")
				got := r.library.LoadProgress(r.host)
				mark := got.Lessons[file.Name]
				expect.Equal(t, "after the win: the puzzle is done", mark.Done, true)
				expect.Equal(t, "after the win: the stored moves", mark.Moves, len(solution))
				expect.Equal(t, "after the win: the lesson to continue", got.Last, "")
			})
		}
	}
}

func TestAnEmbeddedLessonKeepsNoProgress(t *testing.T) {
	r := open(t, laptop)
	r.OpenAddress("embed=1&step=99&open=lesson-9", true)
	r.tick(2)
	r.playMoves(r.guide.Turns.Attempt().Task.Solution...)
	if got := r.library.LoadProgress(r.host); len(got.Lessons) > 0 {
		t.Errorf("after solving lesson 9's task, the stored progress is %+v, want none", got.Lessons)
	}
}

// Chapter 4 opens its puzzle at the first of two notes.
func TestPlayLeadsAnEmbeddedPuzzleThroughItsNotes(t *testing.T) {
	r := open(t, draw.Point{X: 928, Y: 540})
	r.OpenAddress("embed=1&play=0&step=1&open=puzzle-8", true)
	r.tick(2)
	for stop := 1; stop <= 2; stop++ {
		r.click("stops/next")
		r.restsAt(stop)
	}
	r.tick(2)
	r.wantTaskTitle("Make one server apply “cat”")
}

// checkLatestMove checks that the list shows all of the latest move, and paints nothing over it.
func (r *rig) checkLatestMove() {
	r.t.Helper()
	attempt := r.guide.Turns.Attempt()
	if _, freshHint := r.guide.Hints(); freshHint || len(attempt.Moves) == 0 {
		return
	}
	list, move := r.node("task/list").Rect, r.node(fmt.Sprint("task/move/", len(attempt.Moves)))
	text := slices.IndexFunc(r.list.Cmds, func(c draw.Cmd) bool { return c.Op == draw.OpText && c.Text == move.Label })
	coversMove := func(c draw.Cmd) bool {
		return c.Op == draw.OpRect && c.Rect.W > list.W/2 && overlaps(c.Rect, move.Rect.Inset(1))
	}
	if !r.drawsWhole(move.Label+" "+move.Value, list) {
		r.t.Errorf("the list of moves at %+v clips the latest move, %q at %+v; want it fully visible", list, move.Label, move.Rect)
	} else if slices.ContainsFunc(r.list.Cmds[text:], coversMove) {
		r.t.Errorf("a rectangle is painted over the latest move, %q at %+v; want it fully visible", move.Label, move.Rect)
	}
}

func TestAnEmbeddedPuzzleShowsItsLatestMoveWhole(t *testing.T) {
	for puzzle := 12; puzzle > 0; puzzle -= slow.Count(5, 1) {
		for _, size := range []draw.Point{{X: 928, Y: 540}, {X: 760, Y: 480}, {X: 390, Y: 624}} {
			t.Run(fmt.Sprint("puzzle-", puzzle, " at size ", size), func(t *testing.T) {
				r := open(t, size)
				r.OpenAddress(fmt.Sprint("embed=1&play=0&step=99&open=puzzle-", puzzle), true)
				r.tick(2)
				r.playRandomly(uint64(puzzle), 6, r.checkLatestMove)

				if len(r.guide.Turns.Attempt().Moves) > 0 {
					r.click("stops/back")
					r.settle()
				}
				for _, move := range r.guide.Turns.Attempt().Task.Solution {
					r.playMoves(move)
					r.checkLatestMove()
				}
			})
		}
	}
}
