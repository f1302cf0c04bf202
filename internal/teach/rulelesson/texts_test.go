package rulelesson_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

var code = builtin.Code()

// A demonstration's futures.
const withoutRule, withRule = 0, 1

// forEachDemonstration runs a subtest, named after the rule, for each file.
func forEachDemonstration(t *testing.T, test func(t *testing.T, rule raft.Rule, text string)) {
	for _, rule := range code.Rules() {
		if text, ok := rulelesson.For(rule.Name); ok {
			t.Run(rule.Name, func(t *testing.T) { test(t, rule, text) })
		}
	}
}

func parse(t *testing.T, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "demonstration")
	if err != nil {
		t.Fatalf("parsing the demonstration: %v", err)
	}
	if len(sc.Futures) != 2 {
		t.Fatalf("got %d futures, want 2: one without the rule and one with it", len(sc.Branches()))
	}
	return sc
}

func notes(t *testing.T, sc *script.Scenario) []lecture.Stop {
	t.Helper()
	stops, err := lecture.Stops(code, sc)
	if err != nil {
		t.Fatalf("finding the demonstration's stops: %v", err)
	}
	return stops
}

// play runs one of sc's futures to its end.
func play(t *testing.T, sc *script.Scenario, future int) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, &script.Scenario{Config: sc.Config, Set: sc.Set, Steps: sc.Futures[future].Steps}, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening future %d: %v", future+1, err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) { // it returns early at each violation
	}
	return s
}

func expectNoViolation(t *testing.T, what string, s *cluster.Session) {
	t.Helper()
	if verdict := s.Final(); !verdict.OK() {
		t.Errorf("%s: got the violations %+v, want none", what, verdict.Violations)
	}
}

func TestExactlyTheSafetyAndLivenessRulesHaveADemonstration(t *testing.T) {
	var want []string
	for _, rule := range code.Rules() {
		if rule.Kind != raft.Cost {
			want = append(want, rule.Name)
		}
	}
	slices.Sort(want)
	for _, name := range want {
		expect.Equal(t, "the rule "+name+" has a demonstration", slices.Contains(rulelesson.Names(), name), true)
	}
	expect.DeepEqual(t, "demonstrations, compared with the sorted safety and liveness rules", rulelesson.Names(), want)
}

func TestADemonstrationHasAFutureWithoutItsRuleAndOneWithIt(t *testing.T) {
	forEachDemonstration(t, func(t *testing.T, rule raft.Rule, text string) {
		sc := parse(t, text)
		without, with := sc.Futures[withoutRule], sc.Futures[withRule]
		expect.Contains(t, "the header", text, "# Without "+rule.Name+": ", "\nwithout "+rule.Name)
		expect.Equal(t, "index of the future that opens first", sc.Current, withoutRule)
		expect.Equal(t, "the first future's name", without.Name, "without the rule")
		expect.Equal(t, "the second future's name", with.Name, "with the rule")

		shared := script.SharedSteps(with.Steps, without.Steps)
		if shared == len(with.Steps) {
			t.Fatalf("the second future has no step of its own, want `with %s`", rule.Name)
		}
		afterFork := with.Steps[shared].Action
		expect.DeepEqual[script.Action](t, "the first action after the fork", afterFork, script.With{Rules: []string{rule.Name}})
	})
}

func TestADemonstrationHasAFewPlainNotes(t *testing.T) {
	forEachDemonstration(t, func(t *testing.T, _ raft.Rule, text string) {
		sc := parse(t, text)
		var counts [2]int
		for _, stop := range notes(t, sc) {
			counts[stop.Future]++
			expect.Equal(t, fmt.Sprintf("the note %q is a question", stop.Text), stop.Ask != nil, false)
			expect.Equal(t, fmt.Sprintf("the note %q is a task", stop.Text), stop.Task, false)
			if stop.At.Duration() > sc.Config.For {
				t.Errorf("the note %q is at %v, want it by the run's end at %v", stop.Text, stop.At, sc.Config.For)
			}
		}
		if got := counts[withoutRule]; got < 3 || got > 6 {
			t.Errorf("got %d notes without the rule, want 3 to 6", got)
		}
		if got := counts[withRule]; got < 1 || got > 2 {
			t.Errorf("got %d notes with the rule, want 1 or 2", got)
		}
	})
}

func TestTheExpectationsHoldInBothFutures(t *testing.T) {
	forEachDemonstration(t, func(t *testing.T, _ raft.Rule, text string) {
		first, second, _ := strings.Cut(text, "\nfuture 2 ")
		expect.Contains(t, "the first future, which needs an expectation line", first, "\n#? ")
		expect.Contains(t, "the second future, which needs an expectation line", second, "\n#? ")

		enabled := strings.ReplaceAll(text, "\n#? ", "\n")
		expect.Equal(t, "`#?` marks that don't start an expectation line", strings.Count(enabled, "#?"), 0)
		sc := parse(t, enabled)
		for _, stop := range notes(t, sc) {
			expect.Equal(t, fmt.Sprintf("the failed expectation near the note %q", stop.Text), stop.Failed, "")
		}
		for future := range sc.Futures {
			for _, skipped := range play(t, sc, future).Skipped() {
				t.Errorf("future %d skipped %q (%v), want every step performed", future+1, skipped.Step, skipped.Err)
			}
		}
	})
}

func TestTheFirstFutureViolatesTheRulesProperty(t *testing.T) {
	forEachDemonstration(t, func(t *testing.T, rule raft.Rule, text string) {
		var got []check.Property
		for _, v := range play(t, parse(t, text), withoutRule).Final().Violations {
			got = append(got, v.Property)
		}
		if !slices.Contains(got, check.Property(rule.Defends)) {
			t.Errorf("without the rule: got violations of %q, want one of %q, which the rule defends", got, rule.Defends)
		}
	})
}

// The header may switch off other rules to simplify the picture. They mustn't be the cause of the damage.
func TestADemonstrationPassesWithItsRuleOn(t *testing.T) {
	forEachDemonstration(t, func(t *testing.T, rule raft.Rule, text string) {
		sc := parse(t, text)
		expectNoViolation(t, "the second future", play(t, sc, withRule))

		sc.Config.Without = slices.DeleteFunc(sc.Config.Without, func(name string) bool { return name == rule.Name })
		expectNoViolation(t, "the first future with the rule on in the header", play(t, sc, withoutRule))
		expectNoViolation(t, "the second future with the rule on in the header", play(t, sc, withRule))
	})
}

func TestANoteReportsTheCommitOfAnEntryThatALeaderLaterLacks(t *testing.T) {
	reportsCommit := regexp.MustCompile(`\b(commit|confirm)`)
	forEachDemonstration(t, func(t *testing.T, _ raft.Rule, text string) {
		sc := parse(t, text)
		violations := play(t, sc, withoutRule).Final().Violations
		first := slices.IndexFunc(violations, func(v check.Violation) bool { return v.Property == check.LeaderCompleteness })
		if first < 0 {
			return
		}
		index := violations[first].Index
		knowsCommit := func(s cluster.ServerView) bool { return s.Raft.Commit >= index }

		s, err := cluster.Open(code, &script.Scenario{Config: sc.Config, Set: sc.Set, Steps: sc.Futures[withoutRule].Steps}, cluster.Options{Trace: -1})
		if err != nil {
			t.Fatalf("opening the first future: %v", err)
		}
		for _, note := range notes(t, sc) {
			for !s.AdvanceTo(note.At) { // it returns early at each violation
			}
			var v cluster.View
			s.View(&v)
			if !slices.ContainsFunc(v.Servers, knowsCommit) {
				continue
			}
			if !reportsCommit.MatchString(note.Text) {
				t.Errorf("the first note after entry %d commits is %q, want it to say so", index, note.Text)
			}
			return
		}
		t.Errorf("no stop shows entry %d as committed, want one", index)
	})
}
