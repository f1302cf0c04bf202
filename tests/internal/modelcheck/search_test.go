package modelcheck

import (
	"fmt"
	"maps"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
	"raftarium/raft/core"
	"raftarium/tests/secondnode"
)

const maxStates = 4_000_000

func TestMain(m *testing.M) {
	debug.SetMemoryLimit(1 << 30)
	slow.Main(m)
}

// ours returns the model for our own Raft, with some more rules switched off.
func ours(m Model, without ...string) *Model {
	m.Raft = core.Implementation()
	m.Without = slices.Concat(m.Without, without)
	return &m
}

// check searches a model. If it finds a violation, it also replays and logs the steps.
func check(t testing.TB, m *Model) Result {
	t.Helper()
	result, err := Check(m, maxStates)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%d states", result.States)
	if result.Violation != nil {
		e := replay(t, m, result.Steps)
		t.Logf("%v\n%v", result.Violation, e)
		expect.Contains(t, "the replay's result", fmt.Sprint(e.Violation()), "violation of")
	}
	return result
}

func replay(t testing.TB, m *Model, steps []Step) *Execution {
	t.Helper()
	e, err := Replay(m, steps)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestEveryExecutionIsSafe(t *testing.T) {
	for _, m := range models {
		t.Run(m.Name, func(t *testing.T) {
			if m.slow {
				slow.Test(t, "searches a large model")
			}
			expect.Equal(t, "raft/core's violation", check(t, ours(m.Model)).Violation, nil)
			if m.second {
				m.Raft = secondnode.Implementation()
				expect.Equal(t, "secondnode's violation", check(t, &m.Model).Violation, nil)
			}
		})
	}
}

func TestSwitchingOffARuleGivesAViolation(t *testing.T) {
	for _, m := range models {
		for rule := range strings.FieldsSeq(m.catches) {
			t.Run(rule, func(t *testing.T) {
				if check(t, ours(m.Model, rule)).Violation == nil {
					t.Errorf("the model %q is safe without the rule, want a violation", m.Name)
				}
			})
		}
	}
}

func TestFigure8GoesOnToOverwriteTheAppliedEntry(t *testing.T) {
	m := ours(figure8, "current-term-commit")
	steps := check(t, m).Steps
	before := replay(t, m, steps).servers[0].status()
	expect.Equal(t, "s1's applied index", before.Applied, 1)
	expect.Equal(t, "the term of s1's entry 1", before.Log[0].Term, 1)

	// s2 learns of term 3, wins term 4, and repairs s1's log.
	learn := []Step{{Server: 2, Kind: Deliver, From: 1}}
	e := replay(t, m, slices.Concat(steps, learn, elect(2, 3), roundTrip(2, 1), roundTrip(2, 1)))
	t.Logf("the whole execution:\n%v", e)
	expect.Equal(t, "the term of s1's entry 1 at the end", e.servers[0].status().Log[0].Term, 2)
	expect.Equal(t, "the old entry is still a fact", slices.Contains(e.facts, fact(logged{entry: entryOf(before.Log[0])})), true)
}

func TestReachingTheLimitOnStatesIsAnError(t *testing.T) {
	_, err := Check(ours(figure8), 100)
	expect.Contains(t, "the error", fmt.Sprint(err), "more than 100 states")
}

// With a rule switched off, another check usually fails before these do.
func TestContradictoryFactsAreViolations(t *testing.T) {
	for want, facts := range map[string][]fact{
		"two logs held entry 2":       {logged{entry{index: 2, term: 2}, 1}, logged{entry{index: 2, term: 2}, 2}},
		"two logs held entry 1":       {logged{entry{index: 1, data: "A"}, 0}, logged{entry{index: 1, data: "B"}, 0}},
		"had taken effect by index 1": {hadValue{1, "a"}, hadValue{1, ""}},
		"was confirmed at index 1":    {appendConfirmedAt{1, 1}, hadValue{2, ""}},
		"was confirmed at index 2":    {appendConfirmedAt{2, 2}, hadValue{2, "a"}},
		"also with term 2":            {reached{index: 1, term: 1}, reached{index: 1, term: 2}},
		"and s1 s2":                   {reached{config: "s1"}, reached{config: "s1 s2"}},
	} {
		expect.Contains(t, fmt.Sprint("the violation in ", facts), fmt.Sprint(checkFacts(facts)), want)
	}
}

func TestACandidateNeedsAQuorumOfItsOwnConfiguration(t *testing.T) {
	committed := raft.Entry{Index: 1, Term: 1}
	for _, test := range []struct {
		config raft.Config
		unsafe bool
	}{
		{firstConfig, true},
		{soleVoter, true},
		{twoVoters, false},
		{raft.Config{Voters: []raft.ID{3}, Learners: []raft.ID{1}}, false},
		{raft.Config{Voters: []raft.ID{1}, Outgoing: []raft.ID{1, 2}}, false},
		{raft.Config{Voters: []raft.ID{1, 2}, Outgoing: []raft.ID{1}}, false},
		{raft.Config{Voters: []raft.ID{3}, Outgoing: []raft.ID{1}}, true},
	} {
		// Only s2 holds the entry, and s3 doesn't campaign.
		disks := [clusterSize]diskSummary{
			{newLogTerms(0, 0, nil), test.config},
			{newLogTerms(0, 0, []raft.Entry{committed}), twoVoters},
			{newLogTerms(0, 0, nil), twoVoters},
		}
		v := checkDisks(disks, []fact{applied{entryOf(committed), 1}})
		expect.Equal(t, fmt.Sprint("s1 could win without the entry in ", &test.config), v != nil, test.unsafe)
	}
}

func TestReductionsReachTheSameServersAsAPlainSearch(t *testing.T) {
	m := ours(Model{Without: basic, Candidates: []raft.ID{1}})
	if slow.On() {
		m.AsyncWrites, m.Budget = true, Budget{Restart: 1}
	}
	reduced := newSearch(m)
	if _, err := reduced.run(maxStates); err != nil {
		t.Fatal(err)
	}
	got := map[any]bool{} // the facts, and the combinations of servers
	for _, f := range reduced.cache.facts[reduced.confirmed+1:] {
		got[f] = true
	}
	for c := range reduced.seen {
		got[c[0].server.encode()+c[1].server.encode()+c[2].server.encode()] = true
	}

	// The plain search replays each path from the start, and skips a state only if it has seen exactly that state.
	want, seen := map[any]bool{}, map[string]bool{}
	var visit func(path []Step, budget Budget)
	visit = func(path []Step, budget Budget) {
		e, err := Replay(m, path)
		if err != nil || slices.ContainsFunc(e.servers[:], func(s *server) bool { return !m.allows(s.status()) }) {
			return
		}
		servers := e.servers[0].encode() + e.servers[1].encode() + e.servers[2].encode()
		steps := slices.Concat(m.stepsOf(1), m.stepsOf(2), m.stepsOf(3))
		network := map[sent]bool{}
		for _, f := range e.facts {
			want[f] = true
			if message, ok := f.(sent); ok && !network[message] {
				network[message] = true
				steps = append(steps, deliveryOf(message))
			}
		}
		key := fmt.Sprint(servers, network, budget)
		if seen[key] {
			return
		}
		seen[key], want[servers] = true, true
		for _, step := range steps {
			if left, ok := budget.spend(step.Kind); ok {
				visit(append(path, step), left)
			}
		}
	}
	visit(nil, m.Budget)

	t.Logf("%d states with the reductions, and %d without", reduced.states, len(seen))
	if !maps.Equal(got, want) {
		t.Errorf("the search reached %d facts and combinations of servers, want the plain search's %d", len(got), len(want))
	}
}

func BenchmarkSearch(b *testing.B) {
	states := 0
	for b.Loop() {
		states += check(b, ours(figure8)).States
	}
	b.ReportMetric(float64(states)/b.Elapsed().Seconds(), "states/s")
}
