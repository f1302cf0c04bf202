// Package stale provides random runs with stale reads or lost writes, so that each package that shows a verdict is
// tested on the same runs.
package stale

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// ThenRepeat is a run with a stale read in event 233, which doesn't stop a test, and two repeated writes in event 282,
// which do.
const ThenRepeat = settings + "without reads-through-log session-table\nseed 1\n"

const settings = "servers 3\nclients 4\nkeys 3\nfor 3s\nloss 5%\nfaults partition,pause\n"

// Run is a failing run.
type Run struct {
	Text     string
	Scenario *script.Scenario
	All      []check.Violation // the violations in the final verdict
	First    check.Violation
}

// Each calls test in a subtest for each of several runs whose first violation is a stale read.
func Each(t *testing.T, code cluster.Code, test func(*testing.T, Run)) {
	t.Helper()
	beginsStale := func(r Run) bool { return r.First.Property == check.Linearizability }
	each(t, code, "reads-through-log session-table", slow.Count(3, 8), beginsStale, test)
}

// EachOvertaken calls test in a subtest for each of several runs in which a violation that doesn't stop a test comes
// before one that does. The former is a stale read, or a lost write that only the end of the run reveals.
func EachOvertaken(t *testing.T, code cluster.Code, test func(*testing.T, Run)) {
	t.Helper()
	isOvertaken := func(r Run) bool { return !slices.Equal(r.All, check.ByPriority(r.All)) }
	for _, rules := range []string{"reads-through-log session-table", "answer-after-commit"} {
		each(t, code, rules, slow.Count(1, 2), isOvertaken, test)
	}
}

func each(t *testing.T, code cluster.Code, rulesOff string, runs int, suits func(Run) bool, test func(*testing.T, Run)) {
	t.Helper()
	for seed, found := 1, 0; found < runs; seed++ {
		if seed > 2000 {
			t.Fatalf("without %s, only %d of 2000 seeds suit the test, want %d", rulesOff, found, runs)
		}
		if r := play(t, code, fmt.Sprintf("%swithout %s\nseed %d\n", settings, rulesOff, seed)); suits(r) {
			found++
			t.Run(fmt.Sprintf("%s seed %d", rulesOff, seed), func(t *testing.T) { test(t, r) })
		}
	}
}

func play(t *testing.T, code cluster.Code, text string) Run {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "stale.txt")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening %q: %v", text, err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}

	r := Run{Text: text, Scenario: sc, All: s.Final().Violations}
	if len(r.All) > 0 {
		r.First = r.All[0]
	}
	return r
}
