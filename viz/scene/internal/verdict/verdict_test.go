package verdict

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

func TestEachVerdictHasASummaryAndAStatus(t *testing.T) {
	statusNames := map[status]string{passed: "passed", undecided: "undecided", failed: "failed"}
	for _, c := range []struct {
		v      check.Verdict
		words  string
		status status
	}{
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes}, "safe · linearizable", passed},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown}, "safe · linearizable?", undecided},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.No}, "not linearizable", failed},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes, Progress: check.No}, "safe · no progress", failed},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown, Judged: []check.Property{check.LogMatching}}, "no violation · 2 of 13", undecided},
		{check.Verdict{Violations: []check.Violation{{Property: check.LogMatching}}}, "log matching violated", failed},
	} {
		t.Run(c.words, func(t *testing.T) {
			words, status := describeVerdict(&c.v)
			expect.Equal(t, "the verdict's summary", words, c.words)
			expect.Equal(t, "the verdict's status", statusNames[status], statusNames[c.status])
		})
	}
}
