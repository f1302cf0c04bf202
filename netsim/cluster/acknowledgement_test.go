package cluster_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// In each run S3 acknowledges an entry that isn't on its disk.
func TestAnAcknowledgementBlamesTheDiskOnlyIfTheLogHasTheEntry(t *testing.T) {
	const (
		common  = "servers 3\nworkload none\nelection 10s..20s\nfor 2s\nwithout pre-vote leader-stickiness\nat 0s timeout s1\n"
		appends = "at 200ms fire 2 x\n"
		lags    = "at 150ms isolate s3\n" + appends + "at 600ms heal\n"
	)
	for _, c := range []struct{ rule, steps, want string }{
		{"append-consistency-check", lags, "but it has no such entry: its log ends at index 1"},
		{"persistent-log", appends, "but the log on its disk ends at index 1"},
		{"save-before-send", appends, "but the log on its disk ends at index 1"},
	} {
		for seed := range slow.Count(2, 12) {
			t.Run(fmt.Sprint(c.rule, "/seed ", seed), func(t *testing.T) {
				steps := "at 100ms without " + c.rule + "\n" + c.steps
				v := firstViolationOf(t, fmt.Sprintf("seed %d\n%s%s", seed, common, steps))
				if v.Property != check.AckDurable || !strings.HasSuffix(v.Text, c.want) {
					t.Errorf("got a violation of %q: %q, want one of %q that ends with %q", v.Property, v.Text, check.AckDurable, c.want)
				}
			})
		}
	}
}

func firstViolationOf(t *testing.T, scenario string) check.Violation {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(scenario), "scenario")
	if err != nil {
		t.Fatalf("parsing the scenario %q: %v", scenario, err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario %q: %v", scenario, err)
	}

	for done := false; !done; {
		done = s.AdvanceWithin(netsim.Time(sc.Config.For), 500)
	}
	all := s.Judge().Violations()
	if len(all) == 0 {
		t.Fatalf("got no violation in the scenario %q, want one", scenario)
	}
	return all[0]
}
