package tests

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// betweenSaves branches off a busy run at each time at which a save became durable. In one branch
// that server crashes, and in another all servers do. It returns the number of branches and the
// first error.
func betweenSaves(t *testing.T, code cluster.Code, without ...string) (int, error) {
	cfg := script.DefaultConfig()
	cfg.Servers, cfg.Clients, cfg.Keys, cfg.Snapshot, cfg.Without = 3, 3, 2, 400, without
	cfg.Latency, cfg.Seed = netsim.Exactly(time.Millisecond), *firstSeed
	var saved raft.ID // the server whose save became durable in the last event
	s, err := cluster.Open(code, &script.Scenario{Config: cfg}, cluster.Options{Trace: -1, Observe: func(r *netsim.Record) {
		if saved = raft.None; r.Kind == netsim.Written {
			saved = raft.ID(r.Node)
		}
	}})
	if err != nil {
		t.Fatalf("opening the run with seed %d: %v", cfg.Seed, err)
	}
	// Start before the first election.
	branches := 0
	for s.Now() < netsim.Time(450*time.Millisecond) {
		s.Step()
		if saved == raft.None {
			continue
		}
		for _, who := range []script.Target{{IDs: []raft.ID{saved}}, {All: true}} {
			branches++
			c := s.Clone()
			for _, a := range []script.Action{script.Crash{Servers: who}, script.Restart{Servers: who}} {
				if _, err := c.Act(a); err != nil {
					t.Fatalf("seed %d, at %v, performing %v: %v", cfg.Seed, c.Now(), a, err)
				}
				runTo(c, c.Now().Add(5*time.Millisecond).Duration())
			}
			runTo(c, c.Now().Add(400*time.Millisecond).Duration())
			if v := c.Final(); !v.OK() || v.Linearizable != check.Yes {
				return branches, fmt.Errorf("seed %d, after a crash of %v at %v: want a linearizable run without violations, got %s\n  scenario: %s",
					cfg.Seed, who, s.Now(), describeVerdict(v), saveScenario(t, c))
			}
		}
	}
	return branches, nil
}

func TestCrashesBetweenAnyTwoSavesLoseNothing(t *testing.T) {
	slow.Test(t, "repeats a run with a crash after each save")
	eachNode(t, func(t *testing.T, code cluster.Code) {
		if branches, err := betweenSaves(t, code); err != nil {
			t.Error(err)
		} else if branches < 200 {
			t.Errorf("tried only %d crashes (two after each save), want at least 200 for enough coverage", branches)
		}
	})
}

// TestCrashesBetweenSavesRevealANonAtomicSnapshot checks that these crashes reveal a snapshot
// that is not saved in one piece.
func TestCrashesBetweenSavesRevealANonAtomicSnapshot(t *testing.T) {
	slow.Test(t, "repeats a run with a crash after each save")
	t.Parallel()
	if branches, err := betweenSaves(t, ours(), "snapshot-with-state", "gather-small-appends"); err == nil {
		t.Errorf("without snapshot-with-state, none of %d crashes caused a violation, want one from a partly saved snapshot", branches)
	}
}
