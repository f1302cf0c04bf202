// Package stale provides random runs with stale reads, so that each package that shows a verdict is tested on the same
// runs.
package stale

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Run is a run whose first violation is a stale read.
type Run struct {
	Text     string
	Scenario *script.Scenario
	First    check.Violation // the earliest violation in the final verdict, which needn't list it first
}

// Each calls test in a subtest for each of several runs.
func Each(t *testing.T, code cluster.Code, test func(*testing.T, Run)) {
	t.Helper()
	const settings = "servers 3\nclients 4\nkeys 3\nfor 3s\nloss 5%\nfaults partition,pause\nwithout reads-through-log session-table\n"
	for seed, found := 1, 0; found < slow.Count(3, 20); seed++ {
		if seed > 2000 {
			t.Fatalf("only %d of 2000 seeds begin with a stale read, want more", found)
		}
		if r := play(t, code, settings+fmt.Sprintf("seed %d\n", seed)); r.First.Property == check.Linearizability {
			found++
			t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { test(t, r) })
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

	r := Run{Text: text, Scenario: sc}
	for i, v := range s.Final().Violations {
		if i == 0 || v.Event < r.First.Event {
			r.First = v
		}
	}
	return r
}
