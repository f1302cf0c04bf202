package hunt_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func ours() cluster.Code { return builtin.Code() }

func TestCorrectCodePassesLongRuns(t *testing.T) {
	slow.Test(t, "makes many random runs")
	var unknown, excused []uint64
	const seeds = 60
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("seed ", seed+1), func(t *testing.T) {
			r, err := hunt.Run(ours(), hunt.Scenario(hunt.Default(ours()), seed+1))
			if err != nil {
				t.Fatalf("Run: %v", err)
			}
			if r.Failed() {
				t.Errorf("got the violations %+v, want none", r.Verdict.Violations)
			}
			if r.Verdict.Linearizable == check.Unknown {
				unknown = append(unknown, r.Seed)
			}
			if r.Verdict.Progress != check.Yes {
				// A stall during the faults rules out Yes. The majority must still work in the end.
				excused = append(excused, r.Seed)
				sc := hunt.Scenario(hunt.Default(ours()), r.Seed)
				s, err := cluster.Open(ours(), sc, cluster.Options{Trace: -1})
				if err != nil {
					t.Fatalf("reopening the scenario: %v", err)
				}
				s.Advance(sc.Config.For - hunt.Recovery(sc.Config.For))
				before := s.Stats().Committed
				if s.Advance(hunt.Recovery(sc.Config.For)); s.Stats().Committed == before {
					t.Errorf("the commit count stayed at %d during the final recovery, want new commits", before)
				}
			}
		})
	}
	if subtests.Filtered() {
		return
	}
	// The checkers must reach a verdict on the runs of a hunt.
	if len(unknown) > seeds/10 {
		t.Errorf("linearizability is undecided for the seeds %v, want at most %d of %d seeds", unknown, seeds/10, seeds)
	}
	if len(excused) > seeds/10 {
		t.Errorf("progress is unconfirmed for the seeds %v, want at most %d of %d seeds", excused, seeds/10, seeds)
	}
}

// Without the performance rules, a follower may catch up entry by entry. That takes seconds for
// thousands of entries, but is not a violation.
func TestDisablingAllOptimisationsCausesNoViolation(t *testing.T) {
	slow.Test(t, "hunts without any optimisation")
	code := ours()
	o := hunt.Default(code)
	for _, r := range code.Rules() {
		if r.Kind == raft.Cost {
			o.Without = append(o.Without, r.Name)
		}
	}
	for seed := uint64(40); seed < 52; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, err := hunt.Run(code, hunt.Scenario(o, seed))
			if err != nil {
				t.Fatalf("Run: %v", err)
			}
			if r.Failed() {
				t.Errorf("without the rules %q: got the violations %+v, want none", o.Without, r.Verdict.Violations)
			}
		})
	}
}

// After a change of membership, a majority may need the server that still receives the delayed
// heartbeats of an old leader. So the leader that the recovery crashes must return.
func TestRecoveryRestartsTheLeaderAfterDelayedHeartbeatsAndAMembershipChange(t *testing.T) {
	o := hunt.Default(ours())
	checked := 0
	for seed := range uint64(1000) {
		var actions []string
		for _, step := range hunt.Scenario(o, seed).Steps {
			actions = append(actions, step.Action.String())
		}
		haunted := slices.ContainsFunc(actions, func(a string) bool { return strings.HasPrefix(a, "latency s") && strings.HasSuffix(a, " 3s") })
		if !haunted || !slices.Contains(actions, "add s6 s7") {
			continue
		}
		checked++
		want := []string{"crash leader", "restart all"}
		if got := actions[len(actions)-2:]; !slices.Equal(got, want) {
			t.Errorf("seed %d ends with %q, want %q, because the new majority may need the crashed leader", seed, got, want)
		}
	}
	if checked == 0 {
		t.Error("no run has a delayed leader and a change of membership, want at least one to check")
	}
}
