package verdict

import (
	"testing"

	"raftarium/netsim/cluster/check"
)

func TestTheVerdictsSummaryNamesTheFailedProperty(t *testing.T) {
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
		if words, status := describeVerdict(&c.v); words != c.words || status != c.status {
			t.Errorf("describeVerdict(%+v) = %q, %v, want %q, %v", c.v, words, statusNames[status], c.words, statusNames[c.status])
		}
	}
}
