package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/netsim/cluster/check"
)

// After all disks are wiped, any leader lacks the committed entry, even the same server in the same term.
func TestAnyLeaderViolatesSafetyAfterAllDisksAreWiped(t *testing.T) {
	for servers := 1; servers <= 5; servers++ {
		for winner := 1; winner <= servers; winner++ {
			t.Run(fmt.Sprintf("s%d of %d servers", winner, servers), func(t *testing.T) {
				scenario := fmt.Sprintf(`servers %d
latency 1ms
workload none
for 1s
at 10ms timeout s1
at 20ms put c1 x a
at 100ms wipe all
at 200ms restart all
at 201ms timeout s%[2]d
at 360ms timeout s%[2]d
`, servers, winner)
				if _, v := play(t, scenario); v.Safety {
					t.Errorf("got the verdict %+v, want a safety violation, because the leader lacks the committed Put in\n%s", v, scenario)
				}
			})
		}
	}
}

func TestASecondVoteIsExplained(t *testing.T) {
	const split = `servers 2
latency 1ms
workload none
for 1s
without pre-vote leader-stickiness check-quorum one-vote-per-term
at 10ms timeout s1 s2
`
	_, v := play(t, split)
	explains := func(x check.Violation) bool {
		return strings.Contains(x.Text, "fewer than a majority; S2's vote does not count, because it had already voted for S2")
	}
	if !slices.ContainsFunc(v.Violations, explains) {
		t.Errorf("got the violations %+v, want one that says why S2's vote does not count", v.Violations)
	}
}

func TestASecondVoteIsReportedOnce(t *testing.T) {
	const wiped = "servers 3\nlatency 1ms\nworkload none\nfor 2s\nat 10ms timeout s1\nat 100ms wipe all\nat 200ms restart all\nat 201ms timeout s2\n"
	_, v := play(t, wiped)
	seen := map[string]bool{}
	for _, x := range v.Violations {
		if seen[x.Text] {
			t.Errorf("the violation %q is reported twice, want once", x.Text)
		}
		seen[x.Text] = true
	}
	if len(seen) == 0 {
		t.Error("got no violation after wiping all disks, want the second votes reported")
	}
}
