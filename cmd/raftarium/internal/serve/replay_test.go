//go:build !js

package serve

import (
	"strings"
	"testing"
	"time"

	"raftarium/kv/live/replay"
	"raftarium/netsim/cluster/check"
)

func TestOnlyACompleteCheckHasStatusZero(t *testing.T) {
	good, gap := check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes}, []string{"S1 has no record."}
	for _, c := range []struct {
		run    replay.Run
		status int
		want   string
	}{
		{replay.Run{Verdict: good}, 0, "no gap"},
		{replay.Run{Verdict: good, Gaps: gap}, 6, "verdict  not checked"},
		{replay.Run{Verdict: good, Gaps: gap, Checked: time.Second}, 6, "first gap, at 1.000 s"},
		{replay.Run{Verdict: check.Verdict{Violations: []check.Violation{{Text: "two leaders"}}}, Gaps: gap}, 3, "two leaders"},
	} {
		var out strings.Builder
		if status := printVerdict(&out, &c.run); status != c.status || !strings.Contains(out.String(), c.want) {
			t.Errorf("status %d, want %d and %q:\n%s", status, c.status, c.want, &out)
		}
	}
}
