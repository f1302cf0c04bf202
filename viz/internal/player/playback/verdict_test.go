package playback

import (
	"os"
	"testing"

	"raftarium/internal/searchwork"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
)

func TestTheFinalVerdictStaysWithinTheBudget(t *testing.T) {
	slow.Test(t, "searches for seconds")
	const budget = 1000
	text, err := os.ReadFile("../../../../netsim/cluster/story/testdata/dense-stale-read.txt")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	p, _ := load(t, string(text), budget)
	for p.View.Now < 4*second {
		p.AdvanceTo(4*second, 1<<20)
	}
	expect.Equal(t, "linearizable before the final verdict", p.View.Verdict.Linearizable, check.Unknown)

	p.ExpectViolation()
	for working := true; working; {
		if searched := searchwork.Events(func() { working = p.ComputeFinalVerdict() }); searched > 2*budget {
			t.Fatalf("one call searched for as long as %d events, want about %d", searched, budget)
		}
	}
	expect.Equal(t, "linearizable in the final verdict", p.View.Verdict.Linearizable, check.No)
}
