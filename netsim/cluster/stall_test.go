package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

func TestARunThatNeverServesHasNoProgress(t *testing.T) {
	slow.Test(t, "plays long runs")
	slow := func(c *script.Config) { c.Latency = netsim.Exactly(400 * time.Millisecond) }
	hasty := func(c *script.Config) {
		c.Timing.ElectionMin, c.Timing.ElectionMax = time.Millisecond, time.Millisecond
	}
	for name, change := range map[string]func(*script.Config){"slow links": slow, "1 ms election timeouts": hasty} {
		t.Run(name, func(t *testing.T) {
			s, v := run(t, config(change))
			if s.Stats().Committed > 0 {
				t.Errorf("%d entries were committed, want a run that commits none", s.Stats().Committed)
			}
			expect.Equal(t, "progress", v.Progress, check.No)
			if len(v.Violations) == 0 || v.Violations[len(v.Violations)-1].Property != check.Progress {
				t.Errorf("got the violations %+v, want a stall as the last", v.Violations)
			}
		})
	}
}

func TestNoProgressIsRequiredWithoutRequests(t *testing.T) {
	_, v := run(t, config(func(c *script.Config) {
		c.Latency, c.Workload = netsim.Exactly(400*time.Millisecond), script.NoWorkload
	}))
	if v.Progress == check.No {
		t.Errorf("with 400ms latency and no workload: got the verdict %+v, want no stall", v)
	}
}

// A cluster that commits at first and then stalls until the end violates progress. The violation
// names the cause: slow links or slow disks.
func TestStallAfterEarlierProgressIsAViolation(t *testing.T) {
	for slow, cause := range map[string]string{"latency 400ms": "messages take up to 400ms", "disk 3s": "durable writes up to 3s"} {
		t.Run(slow, func(t *testing.T) {
			s, v := play(t, "for 20s\nat 1s "+slow+"\nat 1s crash leader\n")
			last := len(v.Violations) - 1
			if s.Stats().Committed == 0 {
				t.Error("committed entries before the stall: got 0, want at least 1")
			}
			expect.Equal(t, "progress", v.Progress, check.No)
			if last < 0 {
				t.Fatal("got no violation, want one for the stall")
			}
			expect.Contains(t, "the last violation", v.Violations[last].Text, cause)
		})
	}
}

// A cluster is not stalled if it commits slowly, or if the network changed shortly before the end.
func TestASlowClusterThatServesIsNotStalled(t *testing.T) {
	for name, what := range map[string]string{
		"slow links":                "for 20s\nat 1s latency 90ms\n",
		"slow disks, long timeouts": "for 20s\nelection 2s..4s\nat 10s disk 1s\n",
		"slow links, long timeouts": "for 20s\nelection 2s..4s\nat 12s latency 500ms\n",
		"links slow down late":      "for 20s\nat 18500ms latency 400ms\nat 18500ms crash leader\n",
		"links recover late":        "for 20s\nat 1s latency 400ms\nat 19s latency 5ms\n",
		"disks slow down late":      "for 20s\nat 18s disk 1500ms\n",
		"links recover at the end":  "workload none\nlatency 400ms\nfor 20s\nat 10s append c1 x a\nat 19995ms latency 5ms\n",
	} {
		t.Run(name, func(t *testing.T) {
			s, v := play(t, what)
			wantNoSkippedSteps(t, s)
			if v.Progress == check.No {
				t.Errorf("scenario %q: got the verdict %+v, want no stall", what, v)
			}
		})
	}
}

// Equal timeouts and frequent reordering split votes in any Raft. The judge reports no violation
// during the run, and its final verdict names the timing as the cause.
func TestStallWithUnsuitableTimeoutsIsBlamedOnTheTiming(t *testing.T) {
	blamesTiming := false
	for seed := range 25 {
		_, v := play(t, fmt.Sprintf("seed %d\nservers 7\nlatency 5ms..30ms\nreorder 100%%\nfor 3s\n", seed+1))
		if len(v.Violations) > 0 {
			t.Errorf("seed %d, with reordering: got the violations %+v, want none", seed+1, v.Violations)
		}
		blamesTiming = blamesTiming || strings.Contains(v.Stall, "§5.6")
	}
	if !blamesTiming {
		t.Error("with reordering, none of 25 seeds has a Verdict.Stall that cites §5.6, want at least one")
	}
	_, v := play(t, "latency 1ms\ndisk 0s\nelection 300ms..300ms\nfor 10s\n")
	if expect.Len(t, "violations with equal election timeouts", v.Violations, 1) {
		expect.Contains(t, "the violation with equal election timeouts", v.Violations[0].Text, "range is too narrow")
	}
}

func TestTheAdviceOnTimeoutsGivesTheFiguresThatApply(t *testing.T) {
	for scenario, want := range map[string]string{
		"servers 1\nfor 20s\ndisk 400ms\n": "A sole voter waits up to 400ms for its vote to be saved",
		"servers 3\nclients 1\nfor 20s\nat 0s timeout s1\nat 1s clock s1 +900%\nat 1s latency 30ms\n": "which last 15ms..30ms on the fastest clock",
	} {
		if _, v := play(t, scenario); expect.Len(t, fmt.Sprintf("violations of %q", scenario), v.Violations, 1) {
			expect.Contains(t, fmt.Sprintf("the violation of %q", scenario), v.Violations[0].Text, want)
		}
	}
}

// A violation that blames the timeouts suggests timeouts that work.
func TestSuggestedTimeoutsEndTheStall(t *testing.T) {
	slow := "disk 500ms\nfor 20s\n"
	_, v := play(t, slow)
	if len(v.Violations) != 1 {
		t.Fatalf("with 500ms disks: got the violations %+v, want one for the stall", v.Violations)
	}
	_, help, found := strings.Cut(v.Violations[0].Text, "try longer timeouts: ")
	if !found {
		t.Fatalf("got the violation %q, want it to suggest longer timeouts", v.Violations[0].Text)
	}
	if s, v := play(t, slow+help+"\n"); s.Stats().Committed == 0 {
		t.Errorf("with the suggested %q, nothing is committed, want commits; the verdict is %+v", help, v)
	}
}

// play runs a scenario to its end.
func play(t *testing.T, scenario string) (*cluster.Session, check.Verdict) {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(scenario), t.Name())
	if err != nil {
		t.Fatalf("parsing %q: %v", scenario, err)
	}
	s, err := cluster.Open(ours(), sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening %q: %v", scenario, err)
	}
	for !s.AdvanceTo(netTime(sc.Config.For)) {
	}
	return s, s.Final()
}

// One-way links excuse a stall. If the stall lasts to the end, the verdict on progress is Unknown.
func TestStallBehindOneWayLinksMakesProgressUnknown(t *testing.T) {
	deaf := "servers 5\nclients 2\nseed 5\nlatency 5ms..10ms\nworkload append\nkeys 3\nfor 10s\n%s" +
		"at 50ms timeout s1\nat 1s cut s2 -> s1\nat 1s cut s3 -> s1\nat 1s cut s4 -> s1\nat 1s cut s5 -> s1\n"
	for without, want := range map[string]check.Answer{"": check.Yes, "without check-quorum\n": check.Unknown} {
		t.Run(fmt.Sprint("check-quorum=", without == ""), func(t *testing.T) {
			s, v := play(t, fmt.Sprintf(deaf, without))
			expect.Equal(t, fmt.Sprintf("progress with the followers' links to the leader cut (%d entries committed)", s.Stats().Committed), v.Progress, want)
			expect.Len(t, "violations", v.Violations, 0)
		})
	}
	// Progress is not required without a majority, but earlier progress must not cover the stall.
	if _, v := play(t, "servers 3\nclients 1\nseed 1\nworkload append\nkeys 1\nfor 6s\nat 2s crash s1 s2\n"); v.Progress != check.Unknown {
		t.Errorf("without a majority progress is %v, want unknown", v.Progress)
	}
}
