package verdict

import (
	"testing"

	"raftarium/netsim/cluster/check"
)

func TestPillNamesTheProperty(t *testing.T) {
	for _, c := range []struct {
		v     check.Verdict
		words string
		mood  mood
	}{
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes}, "safe · linearizable", good},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown}, "safe · linearizable?", open},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.No}, "not linearizable", bad},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes, Progress: check.No}, "safe · no progress", bad},
		{check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown, Judged: []check.Property{check.LogMatching}}, "no violation · 2 of 13", open},
		{check.Verdict{Violations: []check.Violation{{Property: check.LogMatching}}}, "log matching violated", bad},
	} {
		if words, mood := pill(&c.v); words != c.words || mood != c.mood {
			t.Errorf("%+v: %q, %v", c.v, words, mood)
		}
	}
}
