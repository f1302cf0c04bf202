//go:build !js

package serve

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live/replay"
	"raftarium/netsim/cluster/check"
)

func TestOnlyACompleteCheckHasStatusZero(t *testing.T) {
	good, gap := check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes}, []string{"S1 has no record."}
	for name, c := range map[string]struct {
		run    replay.Run
		status int
		want   string
	}{
		"no gap":                {replay.Run{Verdict: good}, 0, "no gap"},
		"a gap at the start":    {replay.Run{Verdict: good, Gaps: gap}, 6, "verdict  not checked"},
		"a later gap":           {replay.Run{Verdict: good, Gaps: gap, Checked: time.Second}, 6, "first gap, at 1.000 s"},
		"a violation and a gap": {replay.Run{Verdict: check.Verdict{Violations: []check.Violation{{Text: "two leaders"}}}, Gaps: gap}, 3, "two leaders"},
	} {
		var out strings.Builder
		expect.Equal(t, name+": exit status (0 is passed, 3 is unsafe, 6 is undecided)", printVerdict(&out, &c.run), c.status)
		expect.Contains(t, name+": output", out.String(), c.want)
	}
}
