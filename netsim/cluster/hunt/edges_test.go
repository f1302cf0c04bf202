package hunt

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// reading is the situation in which a read arrives at a leader.
type reading struct {
	*cluster.ServerView
	run       *cluster.Session
	restarted bool // the leader has crashed before
	hadVoters int  // the most voters at any earlier read, or at the start
}

func (r reading) hasVoters(n int) bool {
	return len(r.Raft.Config.Voters) == n && len(r.Raft.Config.Outgoing) == 0
}

// justRestarted reports that the leader has restarted, and has not yet learned what is committed.
func (r reading) justRestarted() bool {
	return r.restarted && r.Raft.Commit < raft.Index(r.run.Stats().Committed)
}

func (r reading) justChanged() bool {
	return r.Raft.ConfigIndex > 0 && r.Raft.Commit <= r.Raft.ConfigIndex+1
}

func (r reading) justShrank() bool { return r.justChanged() && len(r.Raft.Config.Voters) < r.hadVoters }

// lacksVoter reports that a voter is down, or cut off from all other servers.
func (r reading) lacksVoter() bool {
	return slices.ContainsFunc(r.Raft.Config.Voters, func(id raft.ID) bool { return !r.run.Glance(id).Up || r.run.Isolated(id) })
}

// edgeStates returns the states that the hunt must reach, by name.
func edgeStates(reads kv.Reads) map[string]func(reading) bool {
	states := map[string]func(reading) bool{}
	for name, holds := range map[string]func(reading) bool{
		"one voter, right after a restart":  func(r reading) bool { return r.hasVoters(1) && r.justRestarted() },
		"two voters, right after a restart": func(r reading) bool { return r.hasVoters(2) && r.justRestarted() },
		"one voter, right after a shrink":   func(r reading) bool { return r.hasVoters(1) && r.justShrank() },
		"two voters, right after a shrink":  func(r reading) bool { return r.hasVoters(2) && r.justShrank() },
		"one voter, after a shrink and right after a restart": func(r reading) bool {
			return r.hasVoters(1) && r.hadVoters > 1 && r.justRestarted()
		},
		"one voter, right after a restart from a snapshot": func(r reading) bool {
			return r.hasVoters(1) && r.justRestarted() && r.Raft.Snapshot.Index > 0
		},
		"one voter beside a learner":           func(r reading) bool { return r.hasVoters(1) && len(r.Raft.Config.Learners) > 0 },
		"two voters, one of them out of reach": func(r reading) bool { return r.hasVoters(2) && r.lacksVoter() },
		"two voters, right after a promotion": func(r reading) bool {
			return r.hasVoters(2) && r.justChanged() && r.hadVoters == 1
		},
		"a leader that isn't a voter": func(r reading) bool { return !slices.Contains(r.Raft.Config.Voters, r.ID) },
	} {
		states[fmt.Sprintf("%s, reads %v", name, reads)] = holds
	}
	return states
}

// eachReading replays a run, and calls visit after each read that arrives at a leader.
func eachReading(t *testing.T, sc *script.Scenario, visit func(reading)) {
	t.Helper()
	var event netsim.Record
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Trace: -1, Observe: func(r *netsim.Record) { event = *r }})
	if err != nil {
		t.Fatalf("seed %d: opening the replay: %v", sc.Config.Seed, err)
	}

	var view cluster.View
	crashed := map[raft.ID]bool{}
	hadVoters := sc.Config.Servers
	for s.Now() < netsim.Time(sc.Config.For) && s.Step() {
		for id := raft.ID(1); int(id) <= sc.Config.Servers; id++ {
			crashed[id] = crashed[id] || !s.Glance(id).Up
		}
		id := raft.ID(event.Node)
		request, ok := event.Payload.(*kv.Request)
		isRead := ok && event.Kind == netsim.Delivery && request.Op.Kind == kv.Get
		if g := s.Glance(id); !isRead || !g.Up || g.Role != raft.Leader {
			continue
		}

		s.View(&view)
		leader := &view.Servers[slices.IndexFunc(view.Servers, func(s cluster.ServerView) bool { return s.ID == id })]
		visit(reading{ServerView: leader, run: s, restarted: crashed[id], hadVoters: hadVoters})
		hadVoters = max(hadVoters, len(leader.Raft.Config.Voters))
	}
}

// A hunt finds no bug in a state that it never reaches. With -v, the test prints its counts.
func TestShortRunsReachEachEdgeCaseInEveryReadMode(t *testing.T) {
	slow.Test(t, "hunts through many seeds")
	const seeds = 100
	o := Default(builtin.Code())
	runs := map[string]int{} // the number of runs that reach each state
	for _, reads := range []kv.Reads{kv.ReadsByLog, kv.ReadsByIndex, kv.ReadsByLease} {
		for name := range edgeStates(reads) {
			runs[name] = 0
		}
	}

	for i := range uint64(seeds * ShortRuns) {
		seed := shortSeed(1+i/ShortRuns, int(i%ShortRuns))
		if subjectOf(&o, seed).name != "edges" {
			continue
		}
		s, err := driveShortRun(builtin.Code(), &o, seed)
		if err != nil {
			t.Fatalf("driving short run %d: %v", seed, err)
		}
		if hasFinding(s) {
			t.Errorf("short run %d has the violations %+v, want none with correct code", seed, s.Final().Violations)
		}
		unreached := edgeStates(s.Config().Reads)
		eachReading(t, scenarioOf(s), func(r reading) {
			for name, holds := range unreached {
				if holds(r) {
					runs[name]++
					delete(unreached, name)
				}
			}
		})
	}

	for _, name := range slices.Sorted(maps.Keys(runs)) {
		t.Logf("%3d runs: %s", runs[name], name)
		if runs[name] == 0 {
			t.Errorf("no run of %d seeds delivers a read to a leader in the state %q; want one, or the hunt misses bugs there", seeds, name)
		}
	}
}
