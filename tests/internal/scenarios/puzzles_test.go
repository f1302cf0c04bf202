package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/solve"
	shipped "raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// win is a won puzzle, as the player has seen it.
type win struct {
	cluster.View
	notes []cluster.Note
	moves []string
}

// damages has, for each puzzle, the claims of its goal's text. They do not use the facts of the goal.
var damages = []func(w *win) bool{
	func(w *win) bool { return w.chargedTwice() && w.tells(cluster.SaysReplyLost) },
	func(w *win) bool {
		reader := w.readerAfterPayment()
		return reader != nil && reader.Raft.Role == raft.Leader && reader.Raft.Term < w.newestLeadership()
	},
	func(w *win) bool {
		return w.Clients[0].Completed == 1 && w.Clients[1].Completed == 1 && w.applied("cat") == 2 && w.applied("dog") == 2
	},
	(*win).sharesTermAndVoter,
	func(w *win) bool {
		hasCat := func(s cluster.ServerView) bool { return slices.Contains(valuesIn(s.Raft.Log), "cat") }
		return w.Clients[0].Completed == 1 && !slices.ContainsFunc(w.Servers, hasCat) && !w.executed("cat") && w.overwrote("cat")
	},
	(*win).lostPayment,
	func(w *win) bool { return w.lostPayment() && w.tells(cluster.SaysRestart) },
	func(w *win) bool { return w.applied("cat") > 0 && w.applied("dog") > 0 },
	func(w *win) bool {
		return w.chargedTwice() && w.Service.Executions[0].Term < w.Service.Executions[1].Term
	},
	func(w *win) bool { return w.sharesTermAndVoter() && w.tells(cluster.SaysRestart) },
	func(w *win) bool {
		lost := w.Service.Executions[0]
		return w.overwrote(lost.Op.Value) && w.Leader().Raft.Log[0].Term < lost.Term
	},
	func(w *win) bool {
		return w.executed("cat") && w.overwrote("cat") && valuesIn(w.Leader().Raft.Log)[0] == "dog"
	},
}

func valuesIn(log []raft.Entry) (values []string) {
	for _, e := range log {
		command, _ := kv.DecodeCommand(e.Data)
		values = append(values, command.Op.Value)
	}
	return values
}

func (w *win) tells(says cluster.Statement) bool {
	return slices.ContainsFunc(w.notes, func(n cluster.Note) bool { return n.Says == says })
}

func (w *win) newestLeadership() (term raft.Term) {
	for _, n := range w.notes {
		if n.Says == cluster.SaysWin {
			term = max(term, n.Term)
		}
	}
	return term
}

func (w *win) chargedTwice() bool {
	return w.Clients[0].Completed == 1 && string(w.Leader().KV.Keys[0].Value) == "$$"
}

// applied counts the servers that show a value, and have it as their only applied entry.
func (w *win) applied(value string) (servers int) {
	for _, s := range w.Servers {
		if s.Raft.Applied == 1 && string(s.KV.Keys[0].Value) == value {
			servers++
		}
	}
	return servers
}

func (w *win) executed(value string) bool {
	return slices.ContainsFunc(w.Service.Executions, func(x *cluster.Execution) bool { return x.Op.Value == value })
}

func (w *win) overwrote(value string) bool {
	return slices.ContainsFunc(w.Servers, func(s cluster.ServerView) bool { return slices.Contains(valuesIn(s.Overwritten), value) })
}

// readerAfterPayment returns the server at which the last move has read "unpaid" after C1's OK, or nil.
func (w *win) readerAfterPayment() *cluster.ServerView {
	var id raft.ID
	_, err := fmt.Sscanf(w.moves[len(w.moves)-1], "C2 reads at S%d", &id)
	if err != nil || w.Clients[0].Completed != 1 || string(w.Clients[1].Last.Value) != "unpaid" {
		return nil
	}
	return w.Server(id)
}

func (w *win) lostPayment() bool {
	reader := w.readerAfterPayment()
	return reader != nil && w.executed("paid") && !slices.Contains(valuesIn(reader.Raft.Log), "paid")
}

// sharesTermAndVoter reports whether two present leaders have won one term, with a common voter.
func (w *win) sharesTermAndVoter() bool {
	wins := slices.DeleteFunc(slices.Clone(w.notes), func(n cluster.Note) bool {
		if n.Says != cluster.SaysWin {
			return true
		}
		s := w.Server(n.Server)
		return !s.Up || s.Raft.Role != raft.Leader || s.Raft.Term != n.Term
	})
	for i, a := range wins {
		for _, b := range wins[:i] {
			votedForB := func(id raft.ID) bool { return slices.Contains(b.Named.Servers(), id) }
			if a.Term == b.Term && a.Server != b.Server && slices.ContainsFunc(a.Named.Servers(), votedForB) {
				return true
			}
		}
	}
	return false
}

type puzzle struct {
	*lecture.Task
	file   shipped.Scenario
	damage func(*win) bool
}

func eachPuzzle(t *testing.T, test func(*testing.T, puzzle)) {
	for i, damage := range damages {
		file := mustFind(t, fmt.Sprint("puzzle-", i+1))
		t.Run(file.Name, func(t *testing.T) {
			t.Parallel()
			test(t, puzzle{taskIn(t, file), file, damage})
		})
	}
}

// checkWin plays a won attempt again with narration, and checks all that the player is told about it.
func (z puzzle) checkWin(t *testing.T, p solve.Position) {
	t.Helper()
	if len(p.Played) < len(z.Solution) {
		t.Fatalf("the attempt %v wins, want no win shorter than the solution %q", p, z.Solution)
	}
	if p.DeadEnd != "" {
		t.Fatalf("the attempt %v wins after the dead end %q, want no win after a dead end", p, p.DeadEnd)
	}

	s, err := z.Start(code, cluster.Options{Trace: -1, Narrate: true}, false)
	for i := 0; err == nil && i < len(p.Played); i++ {
		err = z.Play(s, p.Played[i])
	}
	if err != nil {
		t.Fatalf("replaying the attempt %v with narration: %v", p, err)
	}
	w := win{moves: p.Names()}
	w.notes, _ = s.Notes(0)
	s.View(&w.View)
	z.checkFollowUps(t, w.moves, z.checkMoment(t, w.moves))
	if !z.damage(&w) {
		t.Fatalf("the attempt %v wins, but the cluster's state contradicts the goal's text %q (see damages)", p, z.Won(s).Text)
	}
	checkRealRaft(t, follow(t, firstPosition(t, z.Task, true), w.moves...))
}

func checkRealRaft(t *testing.T, p solve.Position) {
	if violations := p.Judge().Violations(); len(violations) > 0 {
		t.Fatalf("the attempt %v has the violations %v on real Raft, want none", p, violations)
	}
	if p.Won {
		t.Fatalf("the attempt %v wins on real Raft, want a win only with the puzzle's flaw", p)
	}
}

func TestEachPuzzleIsCompleteAndItsSolutionWins(t *testing.T) {
	eachPuzzle(t, func(t *testing.T, z puzzle) {
		end := follow(t, firstPosition(t, z.Task, false), z.Solution...)
		if !end.Won {
			t.Fatalf("the solution %v does not win: it still needs %s", end, z.Missing(end.Session))
		}
		z.checkWin(t, end)

		expect.Equal(t, "the file's topic", z.file.Topic(), shipped.Puzzles)
		expect.Len(t, "hints", z.file.Hints(), 2)
		expect.Equal(t, "the task counts as a puzzle", z.IsPuzzle(), true)
		for _, rule := range z.Rules {
			name := shipped.PuzzleFor(rule).Name
			lesson := shipped.PuzzleFor(rule).Lesson
			expect.Equal(t, "the puzzle for "+rule, name, z.file.Name)
			if _, found := shipped.Find(lesson); !found {
				t.Errorf("PuzzleFor(%q).Lesson = %q, which isn't in the library", rule, lesson)
			} else if !strings.HasPrefix(lesson, "lesson-") {
				t.Errorf("PuzzleFor(%q).Lesson = %q, want the prefix \"lesson-\"", rule, lesson)
			}
		}
	})
}

// The puzzles play without the no-op of free play. That confuses a beginner, so a puzzle says it only where it matters.
func TestAPuzzleMentionsTheNoOpOnlyIfItChangesTheReplay(t *testing.T) {
	expectations := regexp.MustCompile(`(?m)^at \S+ +expect .*`) // they count the entries
	eachPuzzle(t, func(t *testing.T, z puzzle) {
		outcome := func(task *lecture.Task) (rolesAndValues string) {
			var v cluster.View
			follow(t, firstPosition(t, task, true), z.Solution...).Session.View(&v)
			for _, s := range v.Servers {
				rolesAndValues += fmt.Sprintln(s.Raft.Role)
				for _, key := range s.KV.Keys {
					rolesAndValues += fmt.Sprintln(string(key.Value))
				}
			}
			return rolesAndValues
		}

		withNoOp := z.file
		withNoOp.Text = strings.Replace(withNoOp.Text, "without leader-noop", "without", 1)
		if withNoOp.Text == z.file.Text {
			t.Fatal(`the puzzle lacks "without leader-noop", so this test cannot switch the no-op on`)
		}
		withNoOp.Text = expectations.ReplaceAllString(withNoOp.Text, "")
		without, with := outcome(z.Task), outcome(taskIn(t, withNoOp))
		if got, want := strings.Contains(z.Flaw.Rule, "no-op"), with != without; got != want {
			t.Errorf("the rule %q mentions the no-op: got %v, want %v; the final roles and values are %q with a no-op and %q without",
				z.Flaw.Rule, got, want, with, without)
		}
	})
}

func TestEveryShortWinOfAPuzzleIsGenuineAndFailsOnRealRaft(t *testing.T) {
	slow.Test(t, "searches all moves of twelve puzzles")
	eachPuzzle(t, func(t *testing.T, z puzzle) {
		turns, wins := 0, 0
		search(t, firstPosition(t, z.Task, false), len(z.Solution), func(p solve.Position) {
			turns++
			if p.Won {
				wins++
				z.checkWin(t, p)
			}
		})
		if wins == 0 {
			t.Errorf("the search finds no win in %d turns, want at least the solution %q", turns, z.Solution)
		}
		search(t, firstPosition(t, z.Task, true), len(z.Solution), func(p solve.Position) { checkRealRaft(t, p) })
		t.Logf("%d wins in %d turns", wins, turns)
	})
}

func TestLongRandomWinsOfAPuzzleAreGenuine(t *testing.T) {
	eachPuzzle(t, func(t *testing.T, z puzzle) {
		wander(t, firstPosition(t, z.Task, false), slow.Count(2, 50), func(p solve.Position) {
			if p.Won {
				z.checkWin(t, p)
			}
		})
	})
}
