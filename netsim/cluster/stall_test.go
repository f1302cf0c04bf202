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
		s, v := run(t, config(change))
		if s.Stats().Committed > 0 {
			t.Errorf("%s: %d entries were committed, want a run that commits none", name, s.Stats().Committed)
		}
		expect.Equal(t, name+": progress", v.Progress, check.No)
		if len(v.Violations) == 0 || v.Violations[len(v.Violations)-1].Property != check.Progress {
			t.Errorf("%s: got the violations %+v, want a stall as the last", name, v.Violations)
		}
	}
}

func TestNoProgressIsRequiredWithoutRequests(t *testing.T) {
	_, v := run(t, config(func(c *script.Config) {
		c.Latency, c.Workload = netsim.Exactly(400*time.Millisecond), script.NoWorkload
	}))
	if v.Progress == check.No {
		t.Errorf("got the verdict %+v, want no stall", v)
	}
}

// A cluster that commits at first and then stalls until the end violates progress. The violation
// names the cause: slow links or slow disks.
func TestStallAfterEarlierProgressIsAViolation(t *testing.T) {
	for slow, cause := range map[string]string{"latency 400ms": "messages take up to 400ms", "disk 3s": "durable writes up to 3s"} {
		s, v := play(t, "for 20s\nat 1s "+slow+"\nat 1s crash leader\n")
		last := len(v.Violations) - 1
		if s.Stats().Committed == 0 {
			t.Errorf("%s: committed entries: got 0, want at least 1", slow)
		}
		expect.Equal(t, slow+": progress", v.Progress, check.No)
		if last < 0 || !strings.Contains(v.Violations[last].Text, cause) {
			t.Errorf("%s: got the violations %+v, want %q in the last", slow, v.Violations, cause)
		}
	}
}

// A cluster is not stalled if it commits slowly, or if the network changed shortly before the end.
func TestASlowClusterThatServesIsNotStalled(t *testing.T) {
	for _, what := range []string{
		"for 20s\nat 1s latency 90ms\n",
		"for 20s\nelection 2s..4s\nat 10s disk 1s\n",
		"for 20s\nelection 2s..4s\nat 12s latency 500ms\n",
		"for 20s\nat 18500ms latency 400ms\nat 18500ms crash leader\n",
		"for 20s\nat 1s latency 400ms\nat 19s latency 5ms\n",
		"for 20s\nat 18s disk 1500ms\n",
		"workload none\nlatency 400ms\nfor 20s\nat 10s append c1 x a\nat 19995ms latency 5ms\n",
	} {
		s, v := play(t, what)
		wantNoSkippedSteps(t, s)
		if v.Progress == check.No {
			t.Errorf("scenario %q: got the verdict %+v, want no stall", what, v)
		}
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
	if len(v.Violations) != 1 || !strings.Contains(v.Violations[0].Text, "range is too narrow") {
		t.Errorf("with equal timeouts: got the verdict %+v, want one violation that says the range is too narrow", v)
	}
}

func TestTheAdviceOnTimeoutsGivesTheFiguresThatApply(t *testing.T) {
	for scenario, want := range map[string]string{
		"servers 1\nfor 20s\ndisk 400ms\n": "A sole voter waits up to 400ms for its vote to be saved",
		"servers 3\nclients 1\nfor 20s\nat 0s timeout s1\nat 1s clock s1 +900%\nat 1s latency 30ms\n": "which last 15ms..30ms on the fastest clock",
	} {
		if _, v := play(t, scenario); len(v.Violations) != 1 || !strings.Contains(v.Violations[0].Text, want) {
			t.Errorf("%sgot the verdict %+v, want one violation that contains %q", scenario, v, want)
		}
	}
}

// A violation that blames the timeouts suggests timeouts that work.
func TestSuggestedTimeoutsEndTheStall(t *testing.T) {
	slow := "disk 500ms\nfor 20s\n"
	_, v := play(t, slow)
	if len(v.Violations) != 1 {
		t.Fatalf("got the verdict %+v, want one violation", v)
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
		s, v := play(t, fmt.Sprintf(deaf, without))
		if v.Progress != want || len(v.Violations) > 0 {
			t.Errorf("with the extra setting %q: progress is %v after %d committed entries, want %v and no violations; got the violations %+v", without, v.Progress, s.Stats().Committed, want, v.Violations)
		}
	}
	// Progress is not required without a majority, but earlier progress must not cover the stall.
	if _, v := play(t, "servers 3\nclients 1\nseed 1\nworkload append\nkeys 1\nfor 6s\nat 2s crash s1 s2\n"); v.Progress != check.Unknown {
		t.Errorf("without a majority progress is %v, want unknown", v.Progress)
	}
}
