package cluster_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func TestASettledViolationKeepsItsNumberToTheEnd(t *testing.T) {
	const settings = "servers 3\nclients 4\nkeys 3\nfor 3s\nloss 5%\nfaults partition,pause,crash\n"
	for name, text := range map[string]string{
		"stale reads and repeats":  "without reads-through-log session-table\n",
		"lost writes":              "without answer-after-commit\n",
		"results of other entries": "without check-applied-entry\n",
		"two kinds of stale reads": "without reads-through-log confirm-before-read\nat 1500ms reads index\n",
		"a long history":           "latency 50us..200us\nat 1500ms without reads-through-log session-table\n",
	} {
		t.Run(name, func(t *testing.T) {
			sc, err := script.Parse(strings.NewReader(settings+text), name)
			if err != nil {
				t.Fatal(err)
			}
			for seed := range uint64(slow.Count(2, 3)) {
				sc.Config.Seed = seed + 1
				checkSettledViolations(t, sc)
			}
		})
	}
}

// checkSettledViolations plays sc, and compares each violation at the moment it settles with the final verdict.
func checkSettledViolations(t *testing.T, sc *script.Scenario) {
	t.Helper()
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatal(err)
	}
	var settled []check.Violation
	for !s.AdvanceWithin(netsim.Time(sc.Config.For), 1) {
		if n := s.Judge().Settled(); n > len(settled) {
			settled = append(settled, s.Judge().Quick().Violations[len(settled):n]...)
		}
	}

	final := s.Final().Violations
	inTimeOrder := slices.IsSortedFunc(final, func(a, b check.Violation) int { return int(a.At.Sub(b.At) / 1000) })
	if !inTimeOrder {
		t.Errorf("seed %d: got the violations %+v, want them in time order", sc.Config.Seed, final)
	}
	for i, v := range settled {
		if i >= len(final) || final[i].Event != v.Event || final[i].Text != v.Text {
			t.Fatalf("seed %d: violation %d settled as %+v, but the final verdict has %+v", sc.Config.Seed, i+1, v, final)
		}
	}
	stopping := s.Judge().Violations()
	expect.Equal(t, "those that stop a test have priority", slices.Equal(check.ByPriority(final)[:len(stopping)], stopping), true)
}
