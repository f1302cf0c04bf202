package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/puzzle/solve"
	shipped "raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

type lesson struct {
	rule string // the lesson is wrong without it
	// otherwise has an action for each question. Performed at the question, it changes the answer.
	// "" switches the rule from the start instead.
	otherwise []string
}

var course = []lesson{
	{"majority-to-commit", []string{"without majority-to-commit", "without majority-to-commit"}},
	{"majority-to-win", []string{"without majority-to-win", "without one-vote-per-term"}},
	{"majority-to-commit", []string{"without majority-to-commit", "without step-down-on-higher-term"}},
	{"truncate-on-conflict", []string{"without truncate-only-on-conflict", "without truncate-on-conflict"}},
	{"compare-last-terms", []string{"without compare-last-terms", "without majority-to-win"}},
	{"current-term-commit", []string{"without truncate-on-conflict", "without election-restriction"}},
	{"persistent-log", []string{"", "without one-vote-per-term"}},
	{"session-table", []string{"without session-table", "without session-table"}},
	{"confirm-before-read", []string{"without confirm-before-read"}},
	{"joint-consensus", []string{"", "without both-majorities"}},
	{"append-consistency-check", []string{"without append-consistency-check", "wipe s3"}},
	{"send-snapshot", []string{"without send-snapshot", "without session-table"}},
	{"step-down-on-higher-term", []string{"without majority-to-win", "without step-down-on-higher-term"}},
	{"majority-to-win", []string{"without truncate-on-conflict", "without majority-to-win"}},
}

func eachLesson(t *testing.T, test func(*testing.T, shipped.Scenario, lesson)) {
	for i, file := range shipped.Library()[1:][:len(course)] {
		t.Run(file.Name, func(t *testing.T) { test(t, file, course[i]) })
	}
}

func TestTheLibraryBeginsWithTheCourse(t *testing.T) {
	intro, library := shipped.Library()[0], shipped.Library()[1:]
	expect.Equal(t, "the library's first file", intro.Name, shipped.Intro)
	expect.Equal(t, "the first file is a lesson", intro.Lesson(), true)
	if n := len(library) - len(course); n < 24 {
		t.Errorf("got %d scenarios besides the course, want at least 24", n)
	}
	for i, s := range library {
		if i < len(course) {
			expect.Equal(t, fmt.Sprintf("file %d after the introduction", i+1), s.Name, fmt.Sprint("lesson-", i+1))
			if len(s.Hints()) < 2 {
				t.Errorf("%s has the hints %q, want at least two", s.Name, s.Hints())
			}
		}
		expect.Equal(t, fmt.Sprintf("%s (file %d; the course has %d) is a lesson", s.Name, i+1, len(course)), s.Lesson(), i < len(course))
	}
}

// switched returns a future without a rule, or with it if a step of the future switches it off.
func switched(sc script.Scenario, rule string) script.Scenario {
	if i := slices.IndexFunc(sc.Steps, func(st script.Step) bool { return st.Action.String() == "without "+rule }); i >= 0 {
		sc.Steps = slices.Concat(sc.Steps[:i], sc.Steps[i+1:])
		return sc
	}
	sc.Config.Without = append(slices.Clone(sc.Config.Without), rule)
	return sc
}

func TestEachLessonFailsWithItsRuleSwitched(t *testing.T) {
	eachLesson(t, func(t *testing.T, file shipped.Scenario, l lesson) {
		for _, sc := range futures(t, file, 0) {
			if len(failures(play(t, switched(sc, l.rule)))) > 0 {
				return
			}
		}
		t.Errorf("all expectations hold with the rule %s toggled, want one to fail because the lesson depends on it", l.rule)
	})
}

// An expectation between a question and the next note must fail if the answer is another one.
func TestTheRunProvesEachAnswer(t *testing.T) {
	eachLesson(t, func(t *testing.T, file shipped.Scenario, l lesson) {
		var asked []int // lines
		for _, sc := range futures(t, file, 0) {
			for i, ask := range sc.Steps {
				if ask.Action.Verb() != "ask" || slices.Contains(asked, ask.Line) {
					continue
				}
				next := slices.IndexFunc(sc.Steps[i:], func(st script.Step) bool { return st.Action.Verb() == "note" })
				if next < 0 {
					t.Fatalf("the question in line %d has no note after it, want one", ask.Line)
				}
				if len(asked) == len(l.otherwise) {
					t.Fatalf("the question in line %d has no action in this test's course table, which lists only %q", ask.Line, l.otherwise)
				}
				other := sc
				other.Steps = slices.Concat(
					slices.DeleteFunc(slices.Clone(sc.Steps[:i]), func(st script.Step) bool { return st.Action.Verb() == "expect" }),
					sc.Steps[i:i+next])
				if line := l.otherwise[len(asked)]; line == "" {
					other = switched(other, l.rule)
				} else if a, err := script.ParseAction(line); err != nil {
					t.Fatalf("parsing %q from the course table: %v", line, err)
				} else {
					other.Steps[len(other.Steps)-next].Action = a
				}
				if len(failures(play(t, other))) == 0 {
					t.Errorf("the expectations after the question in line %d still hold after %q, which changes the answer; want one to fail",
						ask.Line, cmp.Or(l.otherwise[len(asked)], "toggling "+l.rule))
				}
				asked = append(asked, ask.Line)
			}
		}
		if len(asked) != len(l.otherwise) {
			t.Errorf("the lesson has %d questions, want %d as in the course table", len(asked), len(l.otherwise))
		}
	})
}

// praises has, for each lesson, the claims of its goal's text. They do not use the facts of the goal.
var praises = map[string]func(w *win) bool{
	"lesson-1": func(w *win) bool { return w.knowsCommitted("e") && w.logsWith("e", 1) == 3 },
	"lesson-2": func(w *win) bool {
		leader := w.Leader().Raft
		return leader.Term == 4 && leader.Log[0].Term == 1 && leader.Log[1].Term == 4
	},
	"lesson-3": func(w *win) bool {
		terms := w.termsOfLeaders()
		return len(terms) == 2 && terms[0] != terms[1]
	},
	"lesson-4": func(w *win) bool { return w.Server(1).Raft.Log[11].Term > 8 && w.logsWith("z", 1) == 0 },
	"lesson-5": func(w *win) bool { return w.Leader().ID == 4 },
	"lesson-6": func(w *win) bool {
		leader := w.Leader().Raft
		return w.knowsCommitted("a") && leader.Entry(leader.Commit).Term == leader.Term
	},
	"lesson-7": func(w *win) bool { return w.Leader().ID == 5 && valuesIn(w.Leader().Raft.Log)[1] == "paid" },
	"lesson-8": func(w *win) bool {
		leader := w.Leader()
		return w.logsWith("c", 2) >= 2 && leader.Raft.Applied >= 4 && string(leader.KV.Keys[0].Value) == "abc"
	},
	"lesson-9": func(w *win) bool {
		readLast := strings.HasPrefix(w.moves[len(w.moves)-1], "C1 reads")
		return readLast && w.Clients[1].Completed == 1 && string(w.Clients[0].Last.Value) == "old"
	},
	"lesson-10": func(w *win) bool {
		running := slices.DeleteFunc(slices.Clone(w.Servers), func(s cluster.ServerView) bool { return !s.Up })
		wonWithJointEntry := w.Leader().Raft.Log[2].Term == 1 && w.Leader().Raft.Log[3].Term > 1
		return w.Leader().ID == 4 && wonWithJointEntry && len(running) == 4
	},
	"lesson-11": func(w *win) bool { return w.Server(3).Raft.Applied >= 4 && w.Server(3).Raft.Log[3].Term == 3 },
	"lesson-12": func(w *win) bool {
		s3 := w.Server(3).Raft
		return s3.Applied == w.Leader().Raft.Applied && s3.Entry(2) == nil
	},
	"lesson-13": func(w *win) bool {
		cutsLeader := func(move string) bool { return strings.HasPrefix(move, "Cut link S1") }
		return w.Leader().ID != 1 && len(w.moves) > 1 && slices.ContainsFunc(w.moves, cutsLeader)
	},
	"lesson-14": func(w *win) bool {
		return slices.Equal(w.termsOfLeaders(), []raft.Term{1, 1}) && slices.Contains(w.moves, "Wipe the disk of S2")
	},
}

// knowsCommitted reports whether some server has a write of a value within its commit index.
func (w *win) knowsCommitted(value string) bool {
	return slices.ContainsFunc(w.Servers, func(s cluster.ServerView) bool {
		return slices.Contains(valuesIn(s.Raft.Log[:s.Raft.Commit]), value)
	})
}

// logsWith counts the logs that have at least n writes of a value.
func (w *win) logsWith(value string, n int) (logs int) {
	for _, s := range w.Servers {
		writes := slices.DeleteFunc(valuesIn(s.Raft.Log), func(v string) bool { return v != value })
		if len(writes) >= n {
			logs++
		}
	}
	return logs
}

func (w *win) termsOfLeaders() (terms []raft.Term) {
	for _, s := range w.Servers {
		if s.Up && s.Raft.Role == raft.Leader {
			terms = append(terms, s.Raft.Term)
		}
	}
	return terms
}

// checkAttempt checks all that the player of a lesson is told at a position.
func checkAttempt(t *testing.T, name string, p solve.Position) {
	t.Helper()
	const mostButtons = 13
	if n := len(p.Offered()); n > mostButtons {
		t.Fatalf("after the moves %q, the task offers %d moves, want at most %d", p, n, mostButtons)
	}
	breaksRaft := name == "lesson-9" || name == "lesson-14"
	if violations := p.Judge().Violations(); len(violations) > 0 && !breaksRaft {
		t.Fatalf("the attempt %v has the violations %v, want none", p, violations)
	}
	if !p.Won {
		return
	}

	if len(p.Played) < len(p.Task.Solution) {
		t.Fatalf("the attempt %v wins, want no win shorter than the solution %q", p, p.Task.Solution)
	}
	if p.DeadEnd != "" {
		t.Fatalf("the attempt %v wins after the dead end %q, want no win after a dead end", p, p.DeadEnd)
	}
	w := win{moves: p.Names()}
	p.View(&w.View)
	if !praises[name](&w) {
		t.Fatalf("the attempt %v wins, but the cluster's state contradicts the goal's text %q (see praises)", p, p.Task.Won(p.Session).Text)
	}
}

func TestTheSolutionOfEachLessonWins(t *testing.T) {
	eachLesson(t, func(t *testing.T, file shipped.Scenario, _ lesson) {
		task := taskIn(t, file)
		end := follow(t, firstPosition(t, task, false), task.Solution...)
		if !end.Won {
			t.Fatalf("the solution %v does not win: it still needs %s", end, task.Missing(end.Session))
		}
		checkAttempt(t, file.Name, end)
		if len(task.Solution) < 2 {
			t.Errorf("the attempt %v wins with one click, want a solution of at least 2 moves", end)
		}
		if task.IsPuzzle() {
			t.Errorf("the task has the flaw %q, want none because only puzzles have flaws", task.Flaw.Text)
		}
	})
}

// The search is deep enough to show that no solution is shorter.
func TestEveryShortAttemptAtALessonGetsTrueFeedback(t *testing.T) {
	slow.Test(t, "tries all short sequences of moves")
	eachLesson(t, func(t *testing.T, file shipped.Scenario, _ lesson) {
		task := taskIn(t, file)
		depth := max(len(task.Solution)-1, 3)
		search(t, firstPosition(t, task, false), depth, func(p solve.Position) { checkAttempt(t, file.Name, p) })
	})
}

func TestLesson6IsHopelessOnceS5Leads(t *testing.T) {
	file := mustFind(t, "lesson-6")
	lost := follow(t, firstPosition(t, taskIn(t, file), false), "Time out S5", "Time out S5")
	if !strings.HasPrefix(lost.DeadEnd, "S5 overwrote v=a") {
		t.Fatalf("the attempt %v has the dead end %q, want one that starts with \"S5 overwrote v=a\"", lost, lost.DeadEnd)
	}
	search(t, lost, slow.Count(3, 5), func(p solve.Position) { checkAttempt(t, file.Name, p) })
}

func TestLongRandomAttemptsAtALessonGetTrueFeedback(t *testing.T) {
	eachLesson(t, func(t *testing.T, file shipped.Scenario, _ lesson) {
		first := firstPosition(t, taskIn(t, file), false)
		wander(t, first, slow.Count(1, 50), func(p solve.Position) { checkAttempt(t, file.Name, p) })
	})
}

// Without the no-op, a solution may need a client only to give the leader an entry. A student cannot guess that.
func TestATaskThatNeedsAWriteInPlaceOfTheNoOpSaysSo(t *testing.T) {
	for i, stops := range courseStops(t) {
		file := shipped.Library()[1+i]
		lacksNoOp := slices.Contains(futures(t, file, 0)[0].Config.Without, "leader-noop")
		needsClient := slices.ContainsFunc(taskIn(t, file).Solution, func(move string) bool { return strings.HasPrefix(move, "C1 ") })
		task := stops[len(stops)-1].Text
		if want := lacksNoOp && needsClient; strings.Contains(task, "doesn't add an entry until a client writes") != want {
			t.Errorf("%s: the task %q mentions the missing no-op: got %t, want %t (no-op is off: %t, solution needs a client: %t)",
				file.Name, task, !want, want, lacksNoOp, needsClient)
		}
	}
}

func TestSetupClientsLeaveBeforeTheFirstStop(t *testing.T) {
	for _, name := range []string{"lesson-4", "lesson-5", "figure-7"} {
		file := mustFind(t, name)
		s := start(t, futures(t, file, 0)[0])
		for len(s.Stops()) == 0 && s.Step() {
		}
		if len(s.Stops()) == 0 {
			t.Fatalf("%s ends without a stop, want at least one", name)
		}
		var v cluster.View
		if s.View(&v); len(v.Clients) > 0 {
			t.Errorf("%s shows %d clients at its first stop, want none", name, len(v.Clients))
		}
	}
}
