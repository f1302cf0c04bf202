package blame_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdata/hunted"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/blame"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func parse(t *testing.T, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "test.txt")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	return sc
}

func open(t *testing.T, sc *script.Scenario) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario without %v: %v", sc.Config.Without, err)
	}
	return s
}

// finish runs s to the end of its scenario, and returns its violations.
func finish(s *cluster.Session) []check.Violation {
	for !s.AdvanceTo(netsim.Time(s.Config().For)) {
	}
	return s.Final().Violations
}

// stillHappens plays the whole scenario, with rule switched on just before the given event, and looks for v.
func stillHappens(t *testing.T, sc *script.Scenario, v *check.Violation, rule string, from netsim.EventID) bool {
	t.Helper()
	shifted := &script.Scenario{Config: sc.Config, Set: sc.Set, Steps: slices.Clone(sc.Steps)}
	for i, step := range shifted.Steps {
		if step.Event >= from-1 {
			shifted.Steps[i].Event++
		}
	}
	s := open(t, shifted)
	for s.Events()+1 < from && s.Step() {
	}
	if next := s.Clone(); from <= v.Event && next.Step() {
		s.Wait(next.Now())
	}
	if _, err := s.Do("with " + rule); err != nil {
		t.Fatalf("switching on %s: %v", rule, err)
	}
	return slices.ContainsFunc(finish(s), func(w check.Violation) bool {
		return w.At == v.At && w.Property == v.Property && w.Server == v.Server && w.Index == v.Index && w.Key == v.Key
	})
}

// checkLastChance checks that the first violation, if any, is blamed on rule's last chance.
func checkLastChance(t *testing.T, text, rule string) (hasViolation bool) {
	t.Helper()
	sc := parse(t, text)
	end := open(t, sc)
	violations := finish(end)
	if len(violations) == 0 {
		return false
	}
	v, start := &violations[0], open(t, sc)
	d, ok := blame.LastChance(start, v)
	if v.Property.IsStall() {
		expect.Equal(t, "a stall has a last chance", ok, false)
		return true
	}
	if d.Rule != rule {
		t.Fatalf("%q has the last chance %+v, want one for %s", v.Text, d, rule)
	}

	for from, want := range map[netsim.EventID]bool{d.Event: true, d.Event + 1: false} {
		what := fmt.Sprintf("obeying the rule from event %d on avoids %q (last chance: %d)", from, v.Text, d.Event)
		expect.Equal(t, what, !stillHappens(t, sc, v, rule, from), want)
		expect.Equal(t, "Avoids says that "+what, blame.Avoids(start, v, rule, from), want)
	}

	found, err := cluster.FindDifferences(builtin.Code(), sc, d.Event, func(id netsim.EventID) bool { return id == d.Event })
	if !slices.Contains(found, d) {
		t.Errorf("event %d has the differences %v (error: %v), want %s to change it", d.Event, found, err, rule)
	}

	// A saved run ties each step to an event number, which switching a rule on must not disturb.
	if len(end.Triggers()) == 0 {
		saved, _ := blame.LastChance(open(t, end.Scenario()), v)
		expect.Equal(t, "the last chance in the saved run", saved, d)
	}
	return true
}

func TestLastChanceInDemonstrations(t *testing.T) {
	for _, rule := range rulelesson.Names() {
		t.Run(rule, func(t *testing.T) {
			text, _ := rulelesson.For(rule)
			expect.Equal(t, "the run has a violation", checkLastChance(t, text, rule), true)
		})
	}
}

func TestLastChanceInMinimisedHunts(t *testing.T) {
	for _, rule := range hunted.Rules(t) {
		t.Run(rule, func(t *testing.T) {
			expect.Equal(t, "the run has a violation", checkLastChance(t, hunted.Without(t, rule), rule), true)
		})
	}
}

// The second rule changes many events, but rarely does harm.
func TestLastChanceInRandomRunsWithASecondRuleOff(t *testing.T) {
	const settings = "servers 3\nclients 3\nkeys 2\nfor 3s\nloss 5%\nreorder 3%\nfaults crash,partition,pause\n"
	for _, rule := range []string{"election-restriction", "reads-through-log", "session-table", "truncate-only-on-conflict"} {
		t.Run(rule, func(t *testing.T) {
			failing := 0
			for seed := 1; failing < slow.Count(2, 8); seed++ {
				if seed > 500 {
					t.Fatalf("only %d of 500 seeds fail, want more", failing)
				}
				t.Logf("seed %d", seed)
				if checkLastChance(t, settings+fmt.Sprintf("seed %d\nwithout keep-vote-within-term %s\n", seed, rule), rule) {
					failing++
				}
			}
		})
	}
}

func TestASeededBugHasNoLastChance(t *testing.T) {
	sc := parse(t, hunted.Without(t, "one-vote-per-term"))
	sc.Config.Bug = "test"
	code := builtin.Code()
	code.Bugs = []cluster.Bug{{Name: "test", Rule: "session-table"}}
	start, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}
	if d, ok := blame.LastChance(start, &finish(start.Clone())[0]); ok {
		t.Errorf("a run with a seeded bug has the last chance %+v, want none", d)
	}
}

// The links are too slow for any election, which only the final verdict reports.
func TestAStallAtTheEndIsNotBlamedOnAHarmlessRule(t *testing.T) {
	sc := parse(t, "latency 2s\nfor 8s\nwithout retry-elsewhere\n")
	v := &finish(open(t, sc))[0]
	found, err := cluster.FindDifferences(builtin.Code(), sc, v.Event, func(netsim.EventID) bool { return true })
	if len(found) == 0 {
		t.Fatalf("setup: the rule changes no event (error: %v), want some", err)
	}
	expect.Equal(t, "the number of blamed events", len(blame.Select(open(t, sc), v, found)), 0)
}

// Switching persistent-log on makes each server save its log, which avoids the later violations if it comes early
// enough. That is no reason to blame whichever event happens to come next.
func TestEveryLastChanceHoldsAtItsOwnTime(t *testing.T) {
	const settings = "servers 3\nclients 1\nworkload none\nwithout persistent-log leader-noop\nfor 100ms\n"
	const steps = "at 10ms timeout s1\nat 60ms append c1 x A\n"
	for _, latency := range []string{"5ms", "1ms..9ms"} {
		sc := parse(t, settings+"latency "+latency+"\n"+steps)
		marked := 0
		for _, v := range finish(open(t, sc)) {
			d, ok := blame.LastChance(open(t, sc), &v)
			if !ok {
				continue
			}
			marked++
			if stillHappens(t, sc, &v, d.Rule, d.Event) {
				t.Errorf("latency %s: %q is blamed on event %d, but obeying the rule from there doesn't avoid it", latency, v.Text, d.Event)
			}
		}
		if marked == 0 {
			t.Errorf("latency %s: no violation has a last chance, want the acknowledgements to have one", latency)
		}
	}
}
