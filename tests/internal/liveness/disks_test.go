package liveness

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func TestClustersServeBesideBadDisks(t *testing.T) {
	for name, rule := range map[string]string{
		"hanging-disk.txt":     "yield-when-stalled",
		"hanging-snapshot.txt": "yield-when-stalled",
		"slow-follower.txt":    "reply-while-writing",
		"slow-followers.txt":   "",
		"slow-leader.txt":      "",
	} {
		t.Run(name, func(t *testing.T) {
			sc := load(t, "disks/"+name)
			for seed := range uint64(slow.Count(3, 10)) {
				for _, reads := range []kv.Reads{kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease} {
					sc.Config.Seed, sc.Config.Reads = seed+1, reads
					t.Run(fmt.Sprintf("seed %d, reads by %v", seed+1, reads), func(t *testing.T) {
						s := play(t, builtin.Code(), sc)
						wantNoSkippedSteps(t, s)
						if v := s.Final(); !v.OK() {
							t.Errorf("got %s, want no violation", summary(v))
						}
						for _, e := range s.Expectations() {
							if !e.OK {
								t.Errorf("at %v, the scenario expects %q, but %s", e.At, e.Fact, e.Actual)
							}
						}
					})
				}
			}
			if sc.Config.Without = []string{rule}; rule != "" {
				if v := play(t, builtin.Code(), sc).Final(); v.Progress != check.No {
					t.Errorf("without the rule %s: got %s, want a violation of progress", rule, summary(v))
				}
			}
		})
	}
}

func TestNarrationSaysWhenASlowLeaderStopsAndResumesHeartbeats(t *testing.T) {
	sc := load(t, "disks/slow-leader.txt")
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening slow-leader.txt: %v", err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	notes, _ := s.Notes(0)
	var texts []string
	for _, n := range notes {
		texts = append(texts, n.Text)
	}
	for _, want := range []string{"S1 stops its heartbeats", "S1 sends heartbeats again"} {
		if !slices.ContainsFunc(notes, func(n cluster.Note) bool { return strings.HasPrefix(n.Text, want) }) {
			t.Errorf("slow-leader.txt: want a note that starts with %q, got:\n%s", want, strings.Join(texts, "\n"))
		}
	}
}

// Exercises and other Rafts owe nothing beside such faults.
func TestOnlyCodeWithTheRulesGetsBadDisksAndSlowLinks(t *testing.T) {
	for name, code := range implementations() {
		t.Run(name, func(t *testing.T) {
			drawn, limited := false, false
			for seed := range uint64(200) {
				sc := hunt.Scenario(hunt.Default(code), seed)
				for _, step := range sc.Steps {
					d, ok := step.Action.(script.SlowDisk)
					drawn = drawn || ok && d.Write > time.Hour
				}
				limited = limited || sc.Config.Bandwidth != 0
			}
			expect.Equal(t, "any of 200 hunt scenarios has a hanging disk (only builtin must cope with one)", drawn, name == "builtin")
			expect.Equal(t, "any of 200 hunt scenarios limits the bandwidth (only builtin must cope with that)", limited, name == "builtin")
		})
	}
}
