package verdict

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/internal/damage"
)

func TestEachVerdictHasASummaryAndAStatus(t *testing.T) {
	for _, c := range []struct {
		v      check.Verdict
		words  string
		status Status
	}{
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes}, "safe · linearizable", Passed},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown}, "undecided", Undecided},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.No}, "not linearizable", Failed},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes, Progress: check.No}, "safe · no progress", Failed},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown, Judged: []check.Property{check.LogMatching}}, "no violation · 2 of 13", Undecided},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes, Unchecked: []check.Omission{{Property: check.ExactlyOnce}}}, "not checked in full", Undecided},
		{check.Verdict{Violations: []check.Violation{{Property: check.LogMatching}}}, "log matching violated", Failed},
	} {
		t.Run(c.words, func(t *testing.T) {
			words, status := describeVerdict(&c.v, damage.Report{})
			expect.Equal(t, "the verdict's summary", words, c.words)
			expect.Equal(t, "the verdict's status", status, c.status)
		})
	}
}
