package shell

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
)

// clusterOf returns a shell with a new run.
func clusterOf(t *testing.T, servers int, seed uint64) *rig {
	sc := setup.Initial()
	sc.Config.Servers, sc.Config.Seed = servers, seed
	return openWith(t, wide, Options{Scenario: sc})
}

func TestPartitionFireHealOverwritesAnEntryAndAppliesItOnce(t *testing.T) {
	overlaps, runs := 0, 0
	for seed := uint64(40); seed < 46; seed++ {
		for _, firesFirst := range []bool{true, false} {
			r := clusterOf(t, 5, seed).lead()
			letters := "ABCDE"
			if firesFirst {
				r.Apply(fire(r.model))
				r.Pass(time.Second)
				letters += "FGHIJ"
			}
			old := r.leader()
			r.Apply(partition(r.model))
			r.Apply(fire(r.model))
			two := false
			for range 100 {
				r.Pass(10 * time.Millisecond)
				two = two || r.server(old).Raft.Role == raft.Leader && r.leader() != old
			}
			if runs++; two {
				overlaps++
			}
			s := r.server(old)
			if s.Raft.Last() != s.Raft.Commit+1 {
				t.Errorf("seed %d: the old leader has %d entries, %d committed", seed, s.Raft.Last(), s.Raft.Commit)
			}
			r.Apply(script.Heal{})
			r.Pass(time.Second)
			s = r.server(old)
			value := strings.Split(string(s.KV.Keys[0].Value), "")
			if slices.Sort(value); strings.Join(value, "") != letters || len(s.Overwritten) != 1 {
				t.Errorf("seed %d: x is %s after %d overwritten entries", seed, s.KV.Keys[0].Value, len(s.Overwritten))
			}
		}
	}
	if overlaps < runs/2 {
		t.Errorf("only %d of %d runs have two leaders at once", overlaps, runs)
	}
}

func TestPartitionCutsOffAMinorityOfAnyCluster(t *testing.T) {
	for _, n := range []int{2, 3, 4, 9, 25} {
		for _, elected := range []bool{false, true} {
			r := clusterOf(t, n, 42)
			if elected {
				r.lead()
			}
			a := partition(r.model).(script.Partition)
			servers := max((n-1)/2, 1)
			if small := a.Groups[0]; len(small) != servers+1 || small[servers].Client == 0 || len(a.Groups[1]) != n-servers+r.view.Active-1 ||
				elected && !slices.Contains(small, script.Endpoint{Server: r.leader()}) {
				t.Errorf("%d servers, leader %d: %s", n, r.leader(), a)
			}
			r.Apply(a)
			r.did(a.String())
		}
	}
	if _, ok := partition(clusterOf(t, 1, 42).model).(widget.Say); !ok {
		t.Error("a single server is partitioned")
	}
}

func TestPartitionLeavesTheRunningServersToTheMajority(t *testing.T) {
	r := clusterOf(t, 5, 42).lead()
	old := r.leader()
	r.Apply(script.Crash{Servers: choices.Only(old%5 + 1)})
	r.Apply(partition(r.model))
	if r.Pass(2 * time.Second); r.leader() == old || r.leader() == raft.None {
		t.Errorf("the majority elects no leader after %q", r.lines())
	}
}
