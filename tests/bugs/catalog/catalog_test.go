package catalog

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/bug"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func code() cluster.Code {
	code := builtin.Code()
	code.Bugs = Bugs()
	return code
}

func TestCatalogHasValidBugsForAtLeast25Rules(t *testing.T) {
	all, rules, names := Entries(), map[string]bool{}, map[string]bool{}
	code := code()
	for _, e := range all {
		if names[e.Name] {
			t.Errorf("the catalog lists the bug %s twice, want it once", e.Name)
		}
		names[e.Name], rules[e.Rule] = true, true
		if !slices.Contains(code.RuleNames(), e.Rule) {
			t.Errorf("the bug %s names the rule %s, want an existing rule", e.Name, e.Rule)
		}
		if !slices.Contains(check.Properties(), e.Property) {
			t.Errorf("the bug %s names the property %q, want an existing property", e.Name, e.Property)
		}
		if n := len(strings.Fields(e.Noticed)); n < 20 || n > 80 {
			t.Errorf("the bug report of %s has %d words, want 20 to 80", e.Name, n)
		}
	}
	if len(all) < 25 {
		t.Errorf("the catalog has %d bugs, want at least 25", len(all))
	}
	if len(rules) < 25 {
		t.Errorf("the bugs cover %d different rules, want at least 25", len(rules))
	}
	if len(Bugs()) != len(all) {
		t.Errorf("%d of %d bugs have a scenario, want all; `go run ./tests/bugs` makes them", len(Bugs()), len(all))
	}
}

func expectHidden(t *testing.T, what, text, rule string) {
	t.Helper()
	if strings.Contains(text, rule) {
		t.Errorf("%s names the rule %s, want it hidden from the player:\n%s", what, rule, text)
	}
}

// No text that a player can see names the rule.
func TestNoVisibleTextRevealsTheRuleOfABug(t *testing.T) {
	code := code()
	for i := range code.Bugs {
		b := &code.Bugs[i]
		for _, rule := range code.RuleNames() {
			expectHidden(t, b.Name+": the bug report", b.Noticed, rule)
		}
		expectHidden(t, b.Name+": the scenario", b.Scenario, b.Rule)
		sc := scenario(t, code, b)
		s, err := cluster.Open(code, sc, cluster.Options{Narrate: true, Observe: func(r *netsim.Record) {
			if strings.Contains(cluster.Describe(r), b.Rule) {
				t.Errorf("%s: event %d names %s, want that rule hidden: %s", b.Name, r.ID, b.Rule, cluster.Describe(r))
			}
		}})
		if err != nil {
			t.Fatalf("opening the run of %s: %v", b.Name, err)
		}
		var v cluster.View
		told := 0
		for end := netsim.Time(sc.Config.For); ; {
			done := s.AdvanceTo(end)
			s.View(&v)
			expect.Equal(t, "the bug that the view names", v.Bug, b.Name)
			if slices.Contains(v.Without, b.Rule) {
				t.Errorf("%s: the view lists the disabled rules %v, want %s hidden", b.Name, v.Without, b.Rule)
			}
			for k := range v.Servers {
				if slices.Contains(v.Servers[k].Raft.Without, b.Rule) {
					t.Errorf("%s: the status of %s names %s, want that rule hidden", b.Name, v.Servers[k].ID, b.Rule)
				}
			}
			var notes []cluster.Note
			notes, told = s.Notes(told)
			for _, note := range notes {
				expectHidden(t, b.Name+": the narration", note.Text, b.Rule)
			}
			if done {
				break
			}
		}
		var journal bytes.Buffer
		_, err = s.Scenario().WriteTo(&journal)
		expect.Equal(t, b.Name+": error from writing the journal", err, nil)
		expect.Contains(t, b.Name+": the journal", journal.String(), "bug "+b.Name)
		expectHidden(t, b.Name+": the journal", journal.String(), b.Rule)
	}
}

func scenario(t *testing.T, code cluster.Code, b *cluster.Bug) *script.Scenario {
	t.Helper()
	sc, err := bug.Scenario(code, b)
	if err != nil {
		t.Fatalf("loading the scenario of %s: %v", b.Name, err)
	}
	return sc
}

// property returns the property that a bug violates.
func property(name string) check.Property {
	for _, e := range entries {
		if e.Name == name {
			return e.Property
		}
	}
	return ""
}

func TestEachBugViolatesOnlyItsPropertyAndItsRuleFixesIt(t *testing.T) {
	code := code()
	for i := range code.Bugs {
		t.Run(code.Bugs[i].Name, func(t *testing.T) {
			b := &code.Bugs[i]
			sc := scenario(t, code, b)
			r, err := hunt.Run(code, sc)
			if err != nil {
				t.Fatalf("running the scenario of %s: %v", b.Name, err)
			}
			expect.DeepEqual(t, "violated properties", r.Properties(), []check.Property{property(b.Name)})
			s, err := bug.Solve(code, b)
			if err != nil {
				t.Fatalf("solving the bug: %v", err)
			}
			if holds, err := s.Holds(code); err != nil || !holds {
				t.Errorf("with the rule %s on, all properties hold: got %t (error %v), want true", b.Rule, holds, err)
			}
		})
	}
}

func TestOnlyAFullyCorrectAnswerGetsAllPoints(t *testing.T) {
	slow.Test(t, "runs all seeded bugs")
	code := code()
	for i := range code.Bugs {
		t.Run(code.Bugs[i].Name, func(t *testing.T) {
			b := &code.Bugs[i]
			s, err := bug.Solve(code, b)
			if err != nil {
				t.Fatalf("solving the bug: %v", err)
			}
			if s.First.ID == 0 || s.First.ID > s.Violation.Event {
				t.Errorf("the first wrong event is %d, want one from 1 to the violation at %d", s.First.ID, s.Violation.Event)
			}
			expect.Equal(t, "the solution's rule", s.Rule.Name, b.Rule)
			right := bug.Answer{Property: property(b.Name), Event: s.First.ID, Rule: b.Rule}
			if m := grade(t, s, code, right); !m.Full() {
				t.Errorf("the right answer has %d points, want all: %+v", m.Points(), m)
			}
			m := grade(t, s, code, bug.Answer{})
			expect.Equal(t, "empty answer: points", m.Points(), 0)
			expect.Equal(t, "empty answer: has a hint for the property", m.Property.Hint != "", true)
			expect.Equal(t, "empty answer: has a hint for the event", m.Event.Hint != "", true)
			expect.Equal(t, "empty answer: has a hint for the rule", m.Rule.Hint != "", true)
			wrong := right
			wrong.Property = check.CommitMonotonic
			m = grade(t, s, code, wrong)
			expect.Equal(t, "wrong property: marked right", m.Property.Right, false)
			expect.Equal(t, "wrong property: points", m.Property.Points, 0)
			expect.Equal(t, "wrong property: has a hint", m.Property.Hint != "", true)
			expect.Equal(t, "wrong property: the event is marked right", m.Event.Right, true)
			expect.Equal(t, "wrong property: the rule is marked right", m.Rule.Right, true)
			for _, id := range []netsim.EventID{s.First.ID - 1, s.First.ID + 1, s.Violation.Event, s.Violation.Event + 1} {
				wrong = right
				wrong.Event = id
				if slices.Contains(s.Wrong, id) { // it may be the first of the other chain: see TestBothChainsOfCausesCount
					continue
				}
				m = grade(t, s, code, wrong)
				what := fmt.Sprintf("answer with event %d instead of %d", id, s.First.ID)
				expect.Equal(t, what+": marked right", m.Event.Right, false)
				expect.Equal(t, what+": has a hint", m.Event.Hint != "", true)
				most := bug.PointsEvent / 2
				if id < s.First.ID {
					most = 0
				}
				if m.Event.Points > most {
					t.Errorf("%s: got %d points, want at most %d", what, m.Event.Points, most)
				}
			}
			wrong = right
			wrong.Rule = "batching" // no bug has the property of this rule
			m = grade(t, s, code, wrong)
			expect.Equal(t, "wrong rule: marked right", m.Rule.Right, false)
			expect.Equal(t, "wrong rule: points", m.Rule.Points, 0)
			expect.Equal(t, "wrong rule: has a hint", m.Rule.Hint != "", true)
			expectHidden(t, "the hint for a wrong rule", m.Rule.Hint, b.Rule)
		})
	}
}

func grade(t *testing.T, s *bug.Solution, code cluster.Code, a bug.Answer) bug.Marks {
	t.Helper()
	m, err := s.Grade(code, a)
	if err != nil {
		t.Fatalf("grading the answer %+v for the bug in %s: %v", a, s.Rule.Name, err)
	}
	return m
}

// pointsByOneChain grades an event by a single chain of causes, or by the whole run if that chain has no
// wrong event. found reports whether it has one.
func pointsByOneChain(s *bug.Solution, chain []netsim.Record, id netsim.EventID) (points int, found bool) {
	at := slices.IndexFunc(chain, func(r netsim.Record) bool { return slices.Contains(s.Wrong, r.ID) })
	first, later := s.Wrong[0], []netsim.Record(nil)
	if at >= 0 {
		first, later = chain[at].ID, chain[at+1:]
	}
	laterInChain := slices.ContainsFunc(later, func(r netsim.Record) bool { return r.ID == id })
	laterWrong := id > first && slices.Contains(s.Wrong, id)
	switch {
	case id == first:
		points = bug.PointsEvent
	case laterInChain || laterWrong:
		points = bug.PointsEvent / 2
	}
	return points, at >= 0
}

// lastChances lists the events that earn full points only because they are the last chance to avoid the violation.
var lastChances = map[string]netsim.EventID{"barbel": 61, "flounder": 299, "goby": 6, "sprat": 6}

func TestTheLastChanceEarnsFullPoints(t *testing.T) {
	code := code()
	for name, event := range lastChances {
		b, _ := code.Bug(name)
		r, err := bug.Mark(code, b, bug.Answer{Event: event}, true)
		if err != nil {
			t.Fatalf("marking %s: %v", name, err)
		}
		what := fmt.Sprintf("%s, event %d", name, event)
		expect.Equal(t, what+": points", r.Event.Points, bug.PointsEvent)
		expect.Contains(t, what+": the report", fmt.Sprint(r.Words()), "last chance")
	}
}

// Each event of each run gets the better of its grades by the chain of the violation and by that of the
// contradicted event, except for lastChances.
func TestBothChainsOfCausesCount(t *testing.T) {
	slow.Test(t, "runs all seeded bugs")
	code := code()
	raised, halves := 0, 0
	for i := range code.Bugs {
		b := &code.Bugs[i]
		s, err := bug.Solve(code, b)
		if err != nil {
			t.Fatalf("solving %s: %v", b.Name, err)
		}
		var own, contradicted []netsim.Record
		if p := s.Violation.Property; p != check.Progress && p != check.ChangeEnds {
			run, err := cluster.Open(code, scenario(t, code, b), cluster.Options{Trace: int(s.Violation.Event) + 1})
			if err != nil {
				t.Fatalf("opening the run of %s: %v", b.Name, err)
			}
			for run.Events() < s.Violation.Event && run.Step() {
			}
			own = s.Chain
			contradicted = run.Causes(s.Violation.Against.Event, int(s.Violation.Event))
		}

		for id := netsim.EventID(1); id <= s.Violation.Event+1; id++ {
			want, _ := pointsByOneChain(s, own, id)
			if other, found := pointsByOneChain(s, contradicted, id); found && other > want {
				want = other
				raised++
			}
			if id == lastChances[b.Name] {
				want = bug.PointsEvent
			}
			if want == bug.PointsEvent/2 {
				halves++
			}
			if got := grade(t, s, code, bug.Answer{Event: id}).Event.Points; got != want {
				t.Errorf("%s: event %d gets %d of %d points, want %d, the better of its grades by the two chains", b.Name, id, got, bug.PointsEvent, want)
			}
		}
	}
	if raised == 0 {
		t.Error("the contradicted event's chain raises no grade in any bug, want at least one")
	}
	if halves < 10 {
		t.Errorf("in all bugs, %d events get half the points, want at least 10", halves)
	}
}

// In event 51, the leader sees term 2 and stays leader. Event 53 is the first wrong one in the other chain.
func TestBugLingAcceptsTheFirstWrongEventOfEitherChain(t *testing.T) {
	code := code()
	b, ok := code.Bug("ling")
	if !ok {
		t.Fatal("the catalog has no bug named ling")
	}
	for _, event := range []netsim.EventID{51, 53} {
		r, err := bug.Mark(code, b, bug.Answer{Event: event}, true)
		if err != nil {
			t.Fatalf("marking event %d: %v", event, err)
		}
		expect.Equal(t, fmt.Sprintf("points for answering event %d (hint %q)", event, r.Event.Hint), r.Event.Points, bug.PointsEvent)
		expect.Equal(t, fmt.Sprintf("the solution's event after answering event %d", event), r.Solution.Event, 51)
	}
}

// The solution depends only on the scenario: a repetition, a clone and the journal give the same
// result. The search for it does not change the run.
func TestARunWithABugIsDeterministic(t *testing.T) {
	slow.Test(t, "plays each bug twice")
	code := code()
	for i := range code.Bugs {
		t.Run(code.Bugs[i].Name, func(t *testing.T) {
			b := &code.Bugs[i]
			sc := scenario(t, code, b)
			end := netsim.Time(sc.Config.For)
			open := func(sc *script.Scenario, twins bool) *cluster.Session {
				s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, Twins: twins})
				if err != nil {
					t.Fatalf("opening the run of %s with Twins %t: %v", b.Name, twins, err)
				}
				return s
			}
			through := func(s *cluster.Session) uint64 {
				for !s.AdvanceTo(end) {
				}
				return s.Digest()
			}
			first := open(sc, true)
			first.AdvanceTo(end / 2)
			clone := first.Clone()
			want, got := through(first), through(clone)
			expect.Equal(t, "the clone's digest, against the original run's", got, want)
			if !slices.Equal(first.Departures(), clone.Departures()) {
				t.Errorf("the clone's Departures are %v, want the original run's %v", clone.Departures(), first.Departures())
			}
			expect.Equal(t, "the digest without Options.Twins, against the one with it", through(open(sc, false)), want)
			again := open(first.Scenario(), true)
			expect.Equal(t, "the replay's digest, against the original run's", through(again), want)
			if !slices.Equal(first.Departures(), again.Departures()) {
				t.Errorf("the replay's Departures are %v, want the original run's %v", again.Departures(), first.Departures())
			}
		})
	}
}

// A player who switches rules in a run with a bug neither repairs it nor learns its rule.
func TestEnablingTheRuleDoesNotRepairTheBug(t *testing.T) {
	code := code()
	b := &code.Bugs[0]
	sc := scenario(t, code, b)
	sc.Steps = append([]script.Step{{Action: script.With{Rules: []string{b.Rule}}}}, sc.Steps...)
	s, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the run of %s with %s switched on: %v", b.Name, b.Rule, err)
	}
	if s.AdvanceTo(netsim.Time(sc.Config.For)) {
		t.Errorf("%s with %s switched on: got no violation, want one, because a player's switch must not affect a seeded bug", b.Name, b.Rule)
	}
}

func TestAnUnavailableBugIsRefused(t *testing.T) {
	code := code()
	name := code.Bugs[0].Name
	for _, c := range []struct {
		situation string
		cut       func(*cluster.Code)
		name      string
		want      string
	}{
		{"misspelt name", func(*cluster.Code) {}, name + "x", "did you mean `" + name + "`?"},
		{"unknown name", func(*cluster.Code) {}, "nothing-like-it", "the bugs are anchovy, barbel, "},
		{"code without bugs", func(c *cluster.Code) { c.Bugs = nil }, name, "has no seeded bugs"},
		{"code without rules", func(c *cluster.Code) { c.Raft.Rules = []raft.Rule{}; c.Server.Rules = nil; c.Client.Rules = nil }, name, "lacks the rule"},
	} {
		t.Run(c.situation, func(t *testing.T) {
			cfg := script.DefaultConfig()
			cfg.Bug = c.name
			other := code
			c.cut(&other)
			if _, err := cluster.Open(other, &script.Scenario{Config: cfg}, cluster.Options{}); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("starting a run with the bug %q: got the error %v, want one with %q", c.name, err, c.want)
			}
		})
	}
}
