package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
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
			when := fmt.Sprintf("seed %d, Fire also before Partition: %v", seed, firesFirst)
			s := r.server(old)
			if s.Raft.Last() != s.Raft.Commit+1 {
				t.Errorf("%s: before Heal, the old leader has %d entries, %d committed; want exactly one uncommitted", when, s.Raft.Last(), s.Raft.Commit)
			}
			r.Apply(script.Heal{})
			r.Pass(time.Second)
			s = r.server(old)
			if len(s.KV.Keys) == 0 {
				t.Fatalf("%s: after Heal, the old leader's store is empty, want the key x", when)
			}
			value := strings.Split(string(s.KV.Keys[0].Value), "")
			slices.Sort(value)
			expect.Equal(t, when+": after Heal, the sorted letters of the old leader's x", strings.Join(value, ""), letters)
			expect.Len(t, when+": after Heal, the old leader's overwritten entries", s.Overwritten, 1)
		}
	}
	if overlaps < runs/2 {
		t.Errorf("only %d of %d runs have two leaders at once, want at least half", overlaps, runs)
	}
}

func TestPartitionCutsOffAMinorityOfAnyCluster(t *testing.T) {
	for _, n := range []int{2, 3, 4, 9, 25} {
		for _, elected := range []bool{false, true} {
			t.Run(fmt.Sprintf("%d servers, elected=%v", n, elected), func(t *testing.T) {
				r := clusterOf(t, n, 42)
				if elected {
					r.lead()
				}
				a := partition(r.model).(script.Partition)
				servers := max((n-1)/2, 1)
				small := a.Groups[0]
				if len(small) != servers+1 {
					t.Fatalf("%q: the minority has %d members, want %d servers and one client", a, len(small), servers)
				}
				if small[servers].Client == 0 {
					t.Fatalf("%q: the minority has no client, want one", a)
				}
				if len(a.Groups[1]) != n-servers+r.view.Active-1 {
					t.Fatalf("%q: the majority has %d members, want the other %d servers and clients", a, len(a.Groups[1]), n-servers+r.view.Active-1)
				}
				if elected && !slices.Contains(small, script.Endpoint{Server: r.leader()}) {
					t.Fatalf("%q: the minority lacks the leader, %v", a, r.leader())
				}
				r.Apply(a)
				r.wantActions(a.String())
			})
		}
	}
	got := partition(clusterOf(t, 1, 42).model)
	if _, ok := got.(widget.Say); !ok {
		t.Errorf("Partition with a single server gives the intent %#v, want a widget.Say that refuses it", got)
	}
}

func TestPartitionLeavesTheRunningServersToTheMajority(t *testing.T) {
	r := clusterOf(t, 5, 42).lead()
	old := r.leader()
	r.Apply(script.Crash{Servers: choices.Only(old%5 + 1)})
	r.Apply(partition(r.model))
	if r.Pass(2 * time.Second); r.leader() == old || r.leader() == raft.None {
		t.Errorf("2s after %q, the leader is %v, want the majority to elect a successor to %v", r.lines(), r.leader(), old)
	}
}
