package tests

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/suite"
)

// The course's tests with snapshots, of the service and of Raft alone. Package suite describes
// them.

func TestSnapshot(t *testing.T)                            { withSnapshots(t) }
func TestSnapshotUnreliable(t *testing.T)                  { withSnapshots(t) }
func TestSnapshotRecover(t *testing.T)                     { withSnapshots(t) }
func TestSnapshotPartitions(t *testing.T)                  { withSnapshots(t) }
func TestSnapshotUnreliableRecoverPartitions(t *testing.T) { withSnapshots(t) }

func TestSnapshotRPC(t *testing.T)                                     { withSnapshots(t) }
func TestSnapshotSize(t *testing.T)                                    { withSnapshots(t) }
func TestSnapshotSpeed(t *testing.T)                                   { withSnapshots(t) }
func TestSnapshotUnreliableRecover(t *testing.T)                       { withSnapshots(t) }
func TestSnapshotUnreliableRecoverPartitionsLinearizable(t *testing.T) { withSnapshots(t) }
func TestSnapshotBasic(t *testing.T)                                   { withSnapshots(t) }
func TestSnapshotInstall(t *testing.T)                                 { withSnapshots(t) }
func TestSnapshotInstallUnreliable(t *testing.T)                       { withSnapshots(t) }
func TestSnapshotInstallCrash(t *testing.T)                            { withSnapshots(t) }
func TestSnapshotInstallUnCrash(t *testing.T)                          { withSnapshots(t) }
func TestSnapshotAllCrash(t *testing.T)                                { withSnapshots(t) }
func TestSnapshotInit(t *testing.T)                                    { withSnapshots(t) }

// withSnapshots runs the test with t's name on each seed, with the node that supports snapshots.
func withSnapshots(t *testing.T) {
	t.Parallel()
	test, ok := suite.Named(t.Name())
	if !ok {
		t.Fatalf("package suite has no test named %s", t.Name())
	}
	for i := range *seeds {
		test.Judge(t, ours(), *firstSeed+uint64(i))
	}
}

const domainTorn = netsim.DomainUser + 202

// folding returns a chaotic run in which logs are compacted every few entries.
func folding(seed uint64) (script.Config, []script.Step) {
	cfg, steps := chaos(seed)
	cfg.Snapshot = 200 + int(seed%4)*200
	return cfg, steps
}

// absences returns steps in which each of three servers in turn is down until it needs a snapshot.
func absences(end time.Duration) []script.Step {
	var steps []script.Step
	server := func(n int) script.Target { return script.Target{IDs: []raft.ID{raft.ID(1 + n%3)}} }
	for n := 0; ; n++ {
		down := 300*time.Millisecond + time.Duration(n)*time.Second
		if down+900*time.Millisecond > end {
			return steps
		}
		steps = append(steps,
			script.Step{At: netsim.Time(down), Action: script.Crash{Servers: server(n)}},
			script.Step{At: netsim.Time(down + 700*time.Millisecond), Action: script.Restart{Servers: server(n)}})
	}
}

// overtaken returns a run in which servers need snapshots whose parts arrive out of order.
func overtaken(seed uint64) (script.Config, []script.Step) {
	cfg := script.DefaultConfig()
	cfg.Seed, cfg.For, cfg.Workload = seed, 4*time.Second, script.Appends
	cfg.Servers, cfg.Clients, cfg.Window = 3, 3, 3
	cfg.Latency = netsim.Range{Min: 2 * time.Millisecond, Max: 4 * time.Millisecond}
	cfg.Disk, cfg.Reorder, cfg.Snapshot = 0, netsim.Percent(4), 8000
	cfg.Timing.Heartbeat, cfg.Timing.ElectionMin, cfg.Timing.ElectionMax = 20*time.Millisecond, 60*time.Millisecond, 160*time.Millisecond
	return cfg, absences(cfg.For)
}

// late returns a run in which servers need snapshots, and messages are delayed and duplicated.
func late(seed uint64) (script.Config, []script.Step) {
	cfg := script.DefaultConfig()
	cfg.Seed, cfg.For = seed, 8*time.Second
	cfg.Servers, cfg.Clients, cfg.Window = 3, 3, 2
	cfg.Latency = netsim.Range{Min: time.Millisecond, Max: 10 * time.Millisecond}
	cfg.Duplicate, cfg.Reorder, cfg.Snapshot = netsim.Percent(10), netsim.Percent(10), 200+int(seed%4)*200
	return cfg, absences(cfg.For)
}

// torn returns a run in which servers with frequent snapshots crash during a write, one at a time,
// and restart at once.
func torn(seed uint64) (script.Config, []script.Step) {
	cfg := script.DefaultConfig()
	cfg.Seed, cfg.For = seed, 6*time.Second
	cfg.Servers, cfg.Clients, cfg.Keys = 3, 3, 2
	cfg.Latency, cfg.Disk = netsim.Exactly(time.Millisecond), 4*time.Millisecond
	cfg.Snapshot = script.MinSnapshot
	var steps []script.Step
	for n := range uint64(20) {
		at := netsim.Time(500*time.Millisecond) + netsim.Time(n)*netsim.Time(150*time.Millisecond)
		at += netsim.Time(netsim.Below(netsim.Draw(seed, domainTorn, n, 0, 0), uint64(50*time.Millisecond)))
		server := script.Target{IDs: []raft.ID{raft.ID(1 + n%3)}}
		steps = append(steps,
			script.Step{At: at, Action: script.Tear{Servers: server}},
			script.Step{At: at + netsim.Time(10*time.Millisecond), Action: script.Restart{Servers: server}})
	}
	return cfg, steps
}

// farBehind returns a run in which a crashed server misses compacted entries, and is then needed
// for a majority.
func farBehind(seed uint64) (script.Config, []script.Step) {
	cfg, steps := directed(story{servers: 3, clients: 2, workload: script.Appends, length: 6 * time.Second, steps: `
		at 10ms timeout s1
		at 100ms crash s3
		at 1500ms restart s3
		at 1510ms crash s2
	`})(seed)
	cfg.Snapshot = 1000
	return cfg, steps
}

// crossing returns a run in which appends and snapshots to a follower overtake each other. It has
// many small appends and frequent compaction.
func crossing(seed uint64) (script.Config, []script.Step) {
	cfg := script.DefaultConfig()
	cfg.Seed, cfg.For, cfg.Workload = seed, time.Second, script.Appends
	cfg.Servers, cfg.Keys, cfg.Window, cfg.Snapshot = 3, 1, 4, 200
	return cfg, nil
}

// These runs show the absence of the rules of snapshots.
func init() {
	maps.Copy(offences, map[string]offence{
		"send-snapshot":                {by: farBehind, seeds: 1},
		"chunks-in-order":              {by: overtaken, seeds: 40},
		"refuse-older-snapshot":        {by: late, seeds: 30, besides: atOnce},
		"snapshot-keeps-later-entries": {by: crossing, seeds: 30, besides: append(slices.Clip(atOnce), "next-above-match")},
		"compacted-prefix-matches":     {by: folding, skip: 190, seeds: 30},
		"snapshot-with-state":          {by: torn, seeds: 5},
		"sessions-in-snapshot":         {by: folding, skip: 110, seeds: 30},
	})
}

// TestSnapshotsBreakNothingWhileAllRulesHold checks the same runs with all rules on. There must be
// no violation, and the final leader must have a snapshot.
func TestSnapshotsBreakNothingWhileAllRulesHold(t *testing.T) {
	slow.Test(t, "makes many random runs")
	for name, by := range map[string]func(uint64) (script.Config, []script.Step){
		"frequent compaction": folding, "late messages": late, "torn writes": torn, "follower far behind": farBehind,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for i := range uint64(min(*hunt, 60)) {
				t.Run(fmt.Sprint("seed ", *firstSeed+i), func(t *testing.T) {
					cfg, steps := by(*firstSeed + i)
					s, v := runToEnd(t, ours(), cfg, steps...)
					if !v.OK() || v.Linearizable != check.Yes {
						t.Errorf("want a linearizable run without violations, got %s\n  scenario: %s", describeVerdict(v), saveScenario(t, s))
					}
					var view cluster.View
					s.View(&view)
					if l := view.Leader(); l == nil {
						t.Error("the run ends without a leader, want one")
					} else if l.Raft.Snapshot.Index == 0 {
						t.Errorf("the final leader %v has no snapshot, want one, or the run doesn't test snapshots", l.ID)
					}
				})
			}
		})
	}
}

// TestClonesAndJournalsReproduceRunsWithSnapshots compares a run with its repetition, with a clone and
// with a repetition from the journal.
func TestClonesAndJournalsReproduceRunsWithSnapshots(t *testing.T) {
	for seed := uint64(1); seed <= 5; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			cfg, steps := folding(seed)
			s := openSession(t, ours(), cfg, steps...)
			runTo(s, cfg.For/2)
			c := s.Clone()
			runTo(s, cfg.For)
			runTo(c, cfg.For)
			expect.DeepEqual(t, "final state of the clone, against the original run", state(c), state(s))
			sc := s.Scenario()
			again := openSession(t, ours(), sc.Config, sc.Steps...)
			runTo(again, cfg.For)
			expect.DeepEqual(t, "final state of the replay, against the original run", state(again), state(s))
		})
	}
}

func TestSnapshotRecoverManyClients(t *testing.T) {
	slow.Test(t, "executes 67,000 operations")
	withSnapshots(t)
}
