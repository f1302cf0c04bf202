package shell

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/turns"
	"raftarium/viz/internal/player/settings"
)

// checkMoment checks both pictures of the moment at which the replay on real Raft waits.
func (r *rig) checkMoment() {
	r.t.Helper()
	m := r.guide.Turns.DecisiveMoment()
	if !r.guide.Turns.AtDecisiveMoment() {
		r.t.Fatalf("%s: the replay on real Raft isn't paused at its decisive moment, %+v", r.where(), m)
	}
	if r.view.Now != m.At {
		r.t.Fatalf("%s: the replay is paused at the wrong time, want its decisive moment at %v", r.where(), m.At)
	}
	for i, title := range []string{"shows real Raft.", "shows your run"} {
		r.wantTaskTitle(title)
		if r.size == laptop {
			r.find("task/heading", []string{"On real Raft", "Without the rule"}[i])
		}
		r.find("moment/without", m.Without.Text)
		r.find("moment/with", m.With.Text)
		r.find("moment/server", strings.ToUpper(m.Server.String()))
		r.checkText("at the moment that " + title)
		r.click("moment/switch")
	}
}

// openMoment wins a puzzle with its stored solution, and plays that on real Raft up to the moment.
func openMoment(t *testing.T, size draw.Point, name string) *rig {
	t.Helper()
	r := openTurns(t, size, name)
	r.playMoves(r.guide.Turns.Attempt().Task.Solution...)
	r.click("task/real")
	r.awaitTurn()
	return r
}

func TestAPuzzlesDecisiveMomentShowsTheStateWithAndWithoutItsRule(t *testing.T) {
	for _, c := range []struct{ puzzle, node, with, without string }{
		{"puzzle-4", "state/2", "voted for: S1", "voted for: S1, S3"},
		{"puzzle-7", "state/1", "on disk: unpaid, paid", "in memory: unpaid, paid; on disk: unpaid"},
		{"puzzle-8", "moment/exchange", "Do you have my entry 1? S2: No", "Do you have my entry 1? S2: Yes"},
		{"puzzle-10", "state/2", "in memory: S1; on disk: S1", "in memory: S3; on disk: no vote"},
		{"puzzle-10", "moment/exchange", "No, I voted for S1", "Yes"},
		{"puzzle-12", "log/1", "needs an entry of term 3 to commit", "x is cat"},
	} {
		for _, size := range slow.OneIn(2, []draw.Point{laptop, handset}) {
			t.Run(fmt.Sprintf("%s at size %v, %s", c.puzzle, size, c.node), func(t *testing.T) {
				r := openMoment(t, size, c.puzzle)
				for i, want := range []string{c.with, c.without} {
					if n := r.node(c.node); !strings.HasSuffix(n.Label+" "+n.Value, want) {
						t.Errorf("%s the rule, %s says %q, want the suffix %q", []string{"with", "without"}[i], c.node, n.Label+" "+n.Value, want)
					}
					r.click("moment/switch")
				}
			})
		}
	}
}

func TestAReplayPausesAtTheDecisiveMomentAndItsLinkOpensThere(t *testing.T) {
	r := openTurns(t, laptop, "puzzle-8")
	r.playMoves(r.guide.Turns.Attempt().Task.Solution...)
	r.find("task/move/1", "The flaw: S2 confirms an entry")
	r.click("task/real")
	for range 4 { // an impatient player must not skip it
		r.tick(1)
		r.clickAt(r.areas.Headline.Center())
	}
	r.awaitTurn()
	r.checkMoment()

	r.updateAddress()
	other := open(t, laptop)
	other.OpenAddress(r.host.history[len(r.host.history)-1].Encode(), true)
	other.settle()
	other.checkMoment()
	other.key("Space")
	other.awaitTurn()
	other.wantTaskTitle("Real Raft stays safe")
	other.find("task/move/1", "The rule: S2 checks its log")
}

func TestAProgressDotOpensItsPuzzle(t *testing.T) {
	r := openTurns(t, laptop, "puzzle-1")
	r.click("puzzles/open/7")
	expect.Equal(t, "the puzzle that the seventh dot opens", r.puzzleNumber(), 7)
}

func TestInPuzzle4AReconnectedServerLearnsTheCurrentTerm(t *testing.T) {
	r := openTurns(t, laptop, "puzzle-4")
	r.playMoves("Cut off S3", "Time out S1")
	r.find("move/cut-off-s1", "Cut off S1 instead")
	r.playMoves("Reconnect S3")
	r.find("task/move/3", "S3 has now seen term 1")
	r.playMoves("Cut off S3", "Time out S2", "Cut off S2", "Time out S3")
	r.wantTaskTitle("You broke it in 7 moves")
}

// walkMoves visits the position of the task. It then tries each first move, followed by a random second one.
func (r *rig) walkMoves(random *rand.Rand, visit func()) {
	visit()
	for _, first := range r.guide.Turns.Attempt().Offered {
		r.tryMove(first, func() {
			visit()
			if next := r.guide.Turns.Attempt().Offered; len(next) > 0 {
				r.tryMove(next[random.IntN(len(next))], visit)
			}
		})
	}
}

// tryMove makes a move, visits its position, and undoes it.
func (r *rig) tryMove(m *lecture.Move, visit func()) {
	r.guide.TurnPlayer.Move(m)
	for r.guide.Turns.Attempt().Running() {
		r.guide.TurnPlayer.FinishTurn()
	}
	visit()
	r.guide.TurnPlayer.UndoMove()
	for r.Arriving() {
		r.tick(1)
	}
}

// checkTurn checks the sentence of the last move, and the buttons of the next ones.
func (r *rig) checkTurn(when string) {
	r.t.Helper()
	a := r.guide.Turns.Attempt()
	for _, m := range a.Offered {
		if n := r.node(turns.MoveID(m.Name)); r.tree.At(n.Rect.Center()) != n {
			r.t.Fatalf("%s: the button of the move %q is covered, want a click to reach it", when, m.Name)
		}
	}
	if len(a.Moves) == 0 {
		return
	}

	effects := r.guide.Turns.Effects().Texts
	effect := effects[len(effects)-1]
	if sentences := strings.Count(effect+" ", ". "); sentences < 1 || sentences > 2 {
		r.t.Fatalf("%s: the last move's description is %q, want one or two sentences", when, effect)
	}
	id := fmt.Sprint("task/move/", len(a.Moves))
	if a.DeadEnd != "" {
		id = "task/deadend"
	}
	if newest := r.node(id); !r.drawsWhole(newest.Value, r.node("task/list").Rect) {
		r.t.Fatalf("%s: the list of moves clips %q, want it fully visible", when, newest.Value)
	}
}

// drawsWhole reports whether all lines of a text lie in an area.
func (r *rig) drawsWhole(text string, area draw.Rect) bool {
	var lines []string
	for _, c := range r.list.Cmds {
		top, bottom := c.Center, c.Center
		top.Y -= c.Size / 2
		bottom.Y += c.Size / 2
		if c.Op == draw.OpText && area.Inset(-1).Contains(top) && area.Inset(-1).Contains(bottom) {
			lines = append(lines, strings.TrimSpace(c.Text))
		}
	}
	return strings.Contains(strings.Join(lines, " "), text)
}

func TestServersKeepTheirPlacesAndEachMoveHasASentence(t *testing.T) {
	slow.Test(t, "plays whole lessons frame by frame")
	for _, file := range scenarios.Library() {
		if !strings.Contains(file.Text, " solution ") {
			continue
		}
		t.Run(file.Name, func(t *testing.T) {
			r := openTurns(t, laptop, file.Name)
			r.settings.Motion = settings.Reduced
			first := map[draw.Point]map[raft.ID]draw.Point{}
			r.walkMoves(rand.New(rand.NewPCG(1, 0)), func() {
				var moves []string
				for _, m := range r.guide.Turns.Attempt().Moves {
					moves = append(moves, m.Name)
				}
				for _, r.size = range []draw.Point{handset, laptop} {
					r.tick(1)
					when := fmt.Sprintf("size %v, after the moves %q", r.size, moves)
					if moves == nil {
						first[r.size] = r.serverPlaces()
					}
					if got := r.serverPlaces(); !maps.Equal(got, first[r.size]) {
						t.Fatalf("%s: the servers are at %v, want %v as before the first move", when, got, first[r.size])
					}
					r.checkTurn(when)
				}
			})
		})
	}
}
