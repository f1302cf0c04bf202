package liveness

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/builtin"
)

const figure2 = "without pre-vote leader-stickiness check-quorum\n"

// No client waits in these runs, so only the time without a leader can rule out Yes.
func TestOnlyALongTimeWithoutALeaderLeavesProgressUnknown(t *testing.T) {
	const (
		served     = "servers 3\nclients 1\nworkload none\nfor 13s\nat 0s timeout s1\nat 500ms put c1 x 1\n"
		leaderless = "a healthy majority had no leader from "
		slowLinks  = served + "at 1s latency 400ms\nat 1s crash s1\n"
		splitVote  = "without pre-vote retry-election\n" + served + "at 1s crash s1\nat 1s timeout s2 s3\n"
	)
	for name, test := range map[string]struct{ scenario, want string }{
		"requests that give up": {
			figure2 + slowLinks + "at 3s put c1 x 2 via s2\nat 9s put c1 x 3 via s3",
			leaderless + "1s to 13s: election timeouts of 150ms..300ms are too tight",
		},
		"a leader at last": {slowLinks + "at 6s latency 10ms", leaderless + "1s to 6."},
		"lost messages":    {served + "at 1s crash s1\nat 1s loss 100%", leaderless + "1s to 13s: 100% of messages are lost"},
		"no obstacle":      {splitVote, leaderless + "1s to 13s: an election usually needs at most 3s"},
		"repeated faults":  {splitVote + "at 3s pause s2\nat 3.1s resume s2\n" + repeated(time.Second, "pause s2;resume s2"), leaderless + "1s to 13s"},
		"a later outage":   {splitVote + "at 5s crash s2", leaderless + "1s to 5s"},
		"a leader of a minority": {
			"without check-quorum\n" + served + "at 1s cut s2 -> s1\nat 1s cut s3 -> s1",
			leaderless + "1s to 13s",
		},

		"a short election":  {slowLinks + "at 2s latency 10ms", ""},
		"no majority":       {served + "at 1s crash s1 s2\nat 12s restart all", ""},
		"long timeouts":     {"election 4s..8s\n" + served + "at 1s crash s1", ""},
		"several elections": {served + repeated(500*time.Millisecond, "crash leader;restart all", "heal"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			v := play(t, builtin.Code(), parse(t, test.scenario)).Final()
			want := check.Unknown
			if test.want == "" {
				want = check.Yes
			}
			if !v.OK() {
				t.Errorf("got %s, want no violation", summary(v))
			}
			if v.Progress != want {
				t.Fatalf("got %s, want progress %s in:\n%s", summary(v), want, test.scenario)
			}
			if !strings.HasPrefix(v.Stall, test.want) {
				t.Errorf("the wait is explained as %q, want %q at its start", v.Stall, test.want)
			}
		})
	}
}

// A former voter campaigns until it learns that its removal is committed. With a fast clock and the
// rules of Figure 2, it then deposes every leader.
func TestFormerVoterThatCampaignsCausesNoViolation(t *testing.T) {
	for seed := range uint64(slow.Count(6, 100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 4))
			text := fmt.Sprintf("servers %d\nclients 1\nlatency 8ms..16ms\nworkload none\nseed %d\nfor 7s\n", pick(r, 3, 4, 5), seed) + figure2
			text += fmt.Sprintf("at 0s timeout s1\nat 1s %s\n", pick(r, "remove s1", "remove s1 joint", "demote s1"))
			text += "at 2s crash s1\nat 2.1s restart s1\n"
			text += pick(r, "", "at 2.1s cut s2 -> s1\nat 2.1s cut s3 -> s1\n")
			text += "at 2.5s clock s1 +900%\nat 3s put c1 x 1\n"
			v := play(t, builtin.Code(), parse(t, text)).Final()
			if !v.OK() && !strings.Contains(v.Violations[0].Text, "on the fastest clock") {
				t.Errorf("%sgot %s, want no violation, or one that blames the fastest clock", text, summary(v))
			}
		})
	}
}

// A former voter that knows of its removal excuses nothing. Neither does a learner that never voted.
func TestServerThatCannotCampaignExcusesNoStall(t *testing.T) {
	const start = "servers 3\nclients 1\nworkload none\nfor 8s\n" + figure2 + "at 0s timeout s1\n"
	for name, steps := range map[string]string{
		"removed voter": "at 1s remove s1\nat 2s clock s1 +900%\nat 3s without retry-election\nat 3s crash s2 s3\nat 3s restart all\nat 3s timeout s2 s3\n",
		"learner":       "at 1s add s4\nat 2s crash s1 s4\nat 2s restart s4\nat 2s clock s4 +900%\nat 2s without retry-election\nat 2s timeout s2 s3\n",
	} {
		t.Run(name, func(t *testing.T) {
			v := play(t, builtin.Code(), parse(t, start+steps+"at 3s put c1 x 1")).Final()
			if v.Progress != check.No {
				t.Fatalf("%sgot %s, want a violation of progress, since the split vote is never retried", steps, summary(v))
			}
			if got, want := v.Violations[0].Text, "nothing new was applied"; !strings.HasPrefix(got, want) {
				t.Errorf("got the violation %q, want %q at its start", got, want)
			}
		})
	}
}
