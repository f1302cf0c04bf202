package scenarios

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	shipped "raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/slow"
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
	{"append-consistency-check", []string{"without append-consistency-check", "without truncate-only-on-conflict"}},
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
	if intro.Name != shipped.Intro || !intro.Lesson() {
		t.Errorf("the library begins with %s", intro.Name)
	}
	if n := len(library) - len(course); n < 24 {
		t.Errorf("%d scenarios besides the course", n)
	}
	for i, s := range library {
		want := i < len(course)
		if s.Lesson() != want || want && (s.Name != fmt.Sprint("lesson-", i+1) || len(s.Hints()) < 2) {
			t.Errorf("place %d has %s, with the topic %s and %d hints", i+1, s.Name, s.Topic(), len(s.Hints()))
		}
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
		t.Errorf("all expectations hold with %s switched", l.rule)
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
				if next < 0 || len(asked) == len(l.otherwise) {
					t.Fatalf("line %d: the question lacks its note or its test", ask.Line)
				}
				other := sc
				other.Steps = slices.Concat(
					slices.DeleteFunc(slices.Clone(sc.Steps[:i]), func(st script.Step) bool { return st.Action.Verb() == "expect" }),
					sc.Steps[i:i+next])
				if line := l.otherwise[len(asked)]; line == "" {
					other = switched(other, l.rule)
				} else if a, err := script.ParseAction(line); err != nil {
					t.Fatal(err)
				} else {
					other.Steps[len(other.Steps)-next].Action = a
				}
				if len(failures(play(t, other))) == 0 {
					t.Errorf("line %d: the expectations also hold with another answer", ask.Line)
				}
				asked = append(asked, ask.Line)
			}
		}
		if len(asked) != len(l.otherwise) {
			t.Errorf("%d questions, want %d", len(asked), len(l.otherwise))
		}
	})
}

// attempts reads a file of attempts at a task. Blank lines separate them. Each line has a delay
// and an action, such as "+300ms crash s1".
func attempts(t *testing.T, name string) []string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	list := strings.Split(strings.ReplaceAll(string(text), "\r", ""), "\n\n")
	if len(list) < 2 {
		t.Fatalf("%s needs two attempts", name)
	}
	return list
}

// attempt performs an attempt at the task, which is the last step of a lesson.
func attempt(t *testing.T, file shipped.Scenario, seed int, lines string) *cluster.Session {
	t.Helper()
	all := futures(t, file, seed)
	sc := all[len(all)-1]
	s := start(t, sc)
	wait(s, time.Duration(sc.Steps[len(sc.Steps)-1].At))
	for line := range strings.Lines(lines) {
		delay, action, _ := strings.Cut(strings.TrimSpace(line), " ")
		d, err := time.ParseDuration(delay)
		if err != nil {
			t.Fatal(err)
		}
		wait(s, d)
		if _, err := s.Do(action); err != nil {
			t.Errorf("%s: %v", action, err)
		}
	}
	wait(s, 3*time.Second)
	return s
}

func praised(s *cluster.Session) bool {
	return slices.ContainsFunc(s.Stops(), func(stop cluster.Stop) bool { return stop.Triggered })
}

func TestOnlySolutionsCompleteATask(t *testing.T) {
	eachLesson(t, func(t *testing.T, file shipped.Scenario, _ lesson) {
		for seed := range slow.Count(1, 21) {
			for kind, want := range map[string]bool{".solution": true, ".miss": false} {
				for _, lines := range attempts(t, file.Name+kind) {
					if got := praised(attempt(t, file, seed, lines)); got != want {
						t.Errorf("seed %d: complete is %v after\n%s", seed, got, lines)
					}
				}
			}
			s := attempt(t, file, seed, "")
			wait(s, 10*time.Second)
			if v := s.Judge().Violations(); praised(s) || len(v) > 0 {
				t.Errorf("seed %d, without an action: complete is %v, violations: %v", seed, praised(s), v)
			}
		}
	})
}

func TestALessonWithoutNoOpsSaysSoFirst(t *testing.T) {
	eachLesson(t, func(t *testing.T, file shipped.Scenario, _ lesson) {
		sc := futures(t, file, 0)[0]
		first := play(t, sc).Stops()[0].Text
		if slices.Contains(sc.Config.Without, "leader-noop") != strings.Contains(first, "skip the no-op") {
			t.Errorf("without %v, the first note is %q", sc.Config.Without, first)
		}
	})
}

func TestTheClientsOfASetUpLeaveBeforeTheFirstStop(t *testing.T) {
	for _, name := range []string{"lesson-4", "lesson-5", "figure-7"} {
		file, _ := shipped.Find(name)
		s := start(t, futures(t, file, 0)[0])
		for len(s.Stops()) == 0 && s.Step() {
		}
		var v cluster.View
		if s.View(&v); len(v.Clients) > 0 {
			t.Errorf("%s shows %d clients", name, len(v.Clients))
		}
	}
}
