package shell

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// These tests check that the end of a task shows its result, and does not only tell it.

// checkRoom checks that a laptop shows all moves without scrolling, and large cells.
func (r *rig) checkRoom(when string) {
	r.t.Helper()
	if r.size != laptop {
		return
	}
	list, a := r.node("task/list").Rect, r.guide.Turns.Attempt()
	for i := range len(a.Moves) + len(a.Skipped) {
		if move := r.node(fmt.Sprint("task/move/", i+1)); !r.drawsWhole(move.Value, list) {
			r.t.Errorf("%s: the list of moves clips move %d, %q, want it fully visible", when, i+1, move.Value)
		}
	}
	r.checkCells(when)
}

// checkCells checks that the cells of a puzzle on a laptop are as large as those of free play.
func (r *rig) checkCells(when string) {
	r.t.Helper()
	if r.size != laptop || !r.guide.Turns.Attempt().Task.IsPuzzle() {
		return
	}
	freePlayCell := open(r.t, laptop).lead().node("cell/1/1").Rect
	for _, n := range r.tree.Nodes {
		isCell := strings.HasPrefix(n.ID, "cell/") || strings.HasPrefix(n.ID, "state/")
		if isCell && (n.Rect.W < freePlayCell.W || n.Rect.H < freePlayCell.H) {
			r.t.Errorf("%s: %s is %v×%v points, want at least %v×%v like a cell in free play", when, n.ID, n.Rect.W, n.Rect.H, freePlayCell.W, freePlayCell.H)
		}
	}
}

// checkFollowUp shows the follow-up of a finished attempt, if it has one. That must leave the attempt as it is.
func (r *rig) checkFollowUp() {
	r.t.Helper()
	run, _ := r.guide.Turns.FollowUp()
	if run == nil || run.EndsReplay {
		return
	}
	lines, progress := r.lines(), r.progress.Lessons[r.origin.file.Name]
	r.click("task/followup")
	r.awaitTurn()
	r.wantTaskTitle(run.Title)
	r.checkText("in the follow-up")
	r.checkCells("in the follow-up")
	expect.DeepEqual(r.t, "the attempt's actions, which the follow-up must not change", r.lines(), lines)
	expect.Equal(r.t, "the progress, which the follow-up must not change", r.progress.Lessons[r.origin.file.Name], progress)
}

func TestTwoLeadersCommitDifferentWritesAtTheTouchOfAButton(t *testing.T) {
	for _, name := range []string{"puzzle-4", "puzzle-10"} {
		t.Run(name, func(t *testing.T) {
			r := openTurns(t, laptop, name)
			solution := r.guide.Turns.Attempt().Task.Solution
			r.playMoves(solution...)
			r.click("task/followup")
			r.find("log/1", "x is dog")
			r.find("log/3", "x is cat")
			r.find("client/1", "done")
			r.find("client/2", "done")

			r.Shortcut("Z")
			r.awaitTurn()
			r.playMoves(solution[len(solution)-1])
			r.wantTaskTitle(fmt.Sprintf("You broke it in %d moves", len(solution)))
		})
	}
}

func TestPuzzle12ShowsThatACurrentTermEntryProtectsTheOlderOne(t *testing.T) {
	r := openMoment(t, laptop, "puzzle-12")
	r.click("task/finish")
	r.awaitTurn()
	r.click("task/followup")
	r.find("cell/3/1", "cat")
	r.find("cell/3/2", "fox")
	r.find("task/move/6", "S3 refuses, because S2's log is behind")
}

func TestAReplaySkipsAMoveThatIsNotPossible(t *testing.T) {
	r := openTurns(t, laptop, "puzzle-7")
	r.playMoves("C1 pays at S1", "Crash S1", "Restart S1", "Time out S1", "Restart S3", "Time out S1", "C2 reads at S1")
	r.click("task/real")
	r.awaitTurn()
	r.click("task/finish")
	r.awaitTurn()
	r.updateAddress()

	reloaded := open(t, laptop)
	reloaded.OpenAddress(r.host.history[len(r.host.history)-1].Encode(), true)
	reloaded.settle()
	for _, r := range []*rig{r, reloaded} {
		r.wantTaskTitle("Real Raft stays safe")
		r.find("task/move/6", "Skipped: S1 is already a leader.")
		r.find("task/move/7", `C2 reads "paid"`)
	}
}

// Whatever names a replay has, its list has each of them in order, and it plays exactly the possible ones.
func TestAReplayPlaysEachPossibleMove(t *testing.T) {
	labels := func(moves []*lecture.Move) (list []string) {
		for _, m := range moves {
			list = append(list, m.Label)
		}
		return list
	}
	names := []string{"Crash S1", "Restart S1", "Restart S3", "Time out S1", "Time out S2", "C1 pays at S1", "C1 pays at S2", "Dance"}
	for seed := range uint64(slow.Count(5, 40)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			r := openTurns(t, laptop, "puzzle-7")
			task := r.guide.Turns.Attempt().Task
			s, err := task.Start(code, cluster.Options{}, false)
			if err != nil {
				t.Fatalf("starting the task outside the shell: %v", err)
			}

			var replay []string
			var played []*lecture.Move
			reasons := []string{}
			for range 8 {
				name := names[random.IntN(len(names))]
				replay = append(replay, name)
				if m := lecture.Find(task.Offered(s, played), name); m != nil {
					played = append(played, m)
					r.must(task.Play(s, m))
				} else {
					reasons = append(reasons, task.Impossible(s, name))
				}
			}

			task.Solution = replay
			r.guide.TurnPlayer.PlaySolution()
			r.settle()
			for r.guide.Turns.Attempt().Running() {
				r.guide.TurnPlayer.FinishTurn()
				r.tick(1)
			}
			if got := r.guide.Turns.Attempt().Moves; !slices.Equal(got, played) {
				t.Errorf("replaying %q plays the moves %q, want %q", replay, labels(got), labels(played))
			}
			if got := r.guide.Turns.Effects().SkipReasons; !slices.Equal(got, reasons) {
				t.Errorf("replaying %q skips moves for the reasons %q, want %q", replay, got, reasons)
			}
		})
	}
}

func TestATaskHidesItsMinimumMoveCountIfThatWouldGiveItAway(t *testing.T) {
	for name, want := range map[string]bool{"lesson-1": false, "lesson-10": false, "lesson-2": true, "puzzle-1": true} {
		r := openTurns(t, laptop, name)
		for _, move := range r.guide.Turns.Attempt().Task.Solution {
			if got := r.tree.Find("task/fewest") != nil; got != want {
				t.Errorf("%s, before %q: the minimum move count is shown: got %v, want %v", name, move, got, want)
			}
			r.playMoves(move)
		}
		r.find("task/fewest", "It can be done in")
	}
}

func TestAnOpeningScreenShowsItsSubject(t *testing.T) {
	for _, c := range []struct{ address, node, want string }{
		{"open=puzzle-4&step=1", "state/1", "voted for: S1"},
		{"open=puzzle-4&step=2", "server/1", "leader"},
		{"open=puzzle-4&step=2", "server/2", "leader"},
		{"open=puzzle-4&step=2", "state/3", "voted for: S2"},
		{"open=puzzle-4&step=3", "state/1", "voted for: none"},
		{"open=puzzle-5&step=1", "cell/1/1", "bee"},
		{"open=puzzle-5&step=2", "cell/1/1", "fox"},
		{"open=puzzle-6&step=1", "log/1", "waits for a majority"},
		{"open=puzzle-6&step=2", "cell/1/2", "paid"},
		{"open=puzzle-7&step=1", "state/3", "in memory: erased; on disk: unpaid"},
		{"open=puzzle-8&step=2", "log/2", "Refused: It has no entry 1"},
		{"open=puzzle-9&step=1", "log/3", "x is $"},
		{"open=puzzle-10&step=1", "state/2", "in memory: erased; on disk: S1"},
		{"open=puzzle-10&step=2", "state/1", "has voted for: none"},
		{"open=puzzle-11&step=1", "cell/2/1", "term 2"},
		{"open=puzzle-12&step=2", "cell/3/1", "term 1"},
	} {
		for _, size := range []draw.Point{laptop, handset} {
			t.Run(fmt.Sprint(c.address, " at size ", size), func(t *testing.T) {
				r := open(t, size)
				r.OpenAddress(c.address, true)
				r.settle()
				r.find(c.node, c.want)
				r.checkText(c.address)
			})
		}
	}
}

func TestTheLostPaymentStaysVisibleAndRealRaftReadsIt(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := openTurns(t, size, "puzzle-7")
			r.playMoves("C1 pays at S1", "Crash S1")
			r.find("state/1", "in memory: erased; on disk: unpaid; lost: paid")
			r.find("state/2", "in memory: unpaid, paid; on disk: unpaid")

			r.playMoves("Restart S1", "Restart S3", "Time out S3", "C2 reads at S3")
			r.find("state/1", "in memory: unpaid, read; on disk: unpaid; lost: paid")
			r.find("state/2", "in memory: unpaid, read; on disk: unpaid; lost: paid")
			r.find("state/3", "in memory: unpaid, read;") // it never had the payment
			r.checkText("after the win")

			r.click("task/real")
			r.awaitTurn()
			r.click("task/finish")
			r.awaitTurn()
			r.wantTaskTitle("Real Raft stays safe")
			r.find("task/added/2", `C2 reads "paid"`)
			r.find("state/3", "in memory: unpaid, paid, read;")
			r.checkText("after the replay")
		})
	}
}

func TestPuzzle8ExplainsARepairWithoutTheCheck(t *testing.T) {
	r := openTurns(t, laptop, "puzzle-8")
	r.playMoves("Time out S2", "Save dog at S2", "Reconnect S1")
	r.find("cell/1/1", "dog")
	r.find("task/deadend", "a follower replaces an entry when it gets another one for the same index")
}

// A dashed cell means that its server does not know of a commit.
func TestPuzzle7DoesNotCallACommittedEntryUncommitted(t *testing.T) {
	r := open(t, laptop)
	r.OpenAddress("open=puzzle-7&step=1", true)
	r.settle()
	if texts := r.textsIn(r.areas.Logs); slices.Contains(texts, "not yet") || slices.Contains(texts, "not committed") {
		t.Errorf("all entries are committed, and the logs say %q, want neither \"not yet\" nor \"not committed\"", texts)
	}

	r = openTurns(t, laptop, "puzzle-7")
	r.playMoves("C1 pays at S1")
	if role := r.view.Server(1).Raft.Role; role != raft.Leader {
		t.Fatalf("after the payment, S1 is a %v, want a leader", role)
	}
	if commit := r.view.Server(1).Raft.Commit; commit != 2 {
		t.Fatalf("after the payment, S1's commit index is %d, want 2", commit)
	}
	for _, c := range r.list.Cmds {
		if c.Dash > 0 && r.areas.Logs.Contains(c.Rect.Center()) {
			t.Errorf("all entries are committed, but the cell at %+v is dashed, want it solid", c.Rect)
		}
	}
}
