package hunt_test

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

// The visualizer shows the verdict after every event, so a caveat must not appear even for a moment.
func TestOwnMachinesNeverGetACaveat(t *testing.T) {
	const events = 3000
	code := builtin.Code()
	for i, rule := range append(code.RuleNames(), "") {
		o := hunt.Default(code)
		if rule != "" {
			o.Without = []string{rule}
		}
		for n := range slow.Count(2, 3) {
			seed := uint64(1 + i + 100*n)
			o.Servers = 1 + int(seed%5)
			s, err := cluster.Open(code, hunt.Scenario(o, seed), cluster.Options{Trace: -1})
			if err != nil {
				t.Fatalf("opening seed %d without %q: %v", seed, rule, err)
			}
			for s.Events() < netsim.EventID(events) && s.Step() {
				v := s.Judge().Quick()
				v.Ignored = s.Ignored()
				if caveats := v.Caveats(); caveats != nil {
					t.Errorf("seed %d without %q has the caveats %q after event %d, want none", seed, rule, caveats, s.Events())
					break
				}
			}
			if votes, sessions := s.Judge().Unreported(); votes || sessions {
				t.Errorf("seed %d without %q: unreported votes = %v and sessions = %v, want neither", seed, rule, votes, sessions)
			}
			if v := s.Final(); v.Caveats() != nil {
				t.Errorf("seed %d without %q ends with the caveats %q, want none", seed, rule, v.Caveats())
			}
		}
	}
}

func TestTrialListsTheNamesThatItDropped(t *testing.T) {
	code := builtin.Code()
	code.Raft = secondnode.Implementation()
	o := hunt.Default(code)
	o.MaxEvents = 2000
	o.Kinds = []string{"crashes", "membership", "bandwidth", "lock", "expired-sessions"}
	o.Subjects = []string{"logs", "leases", "snapshots"}

	trial, err := hunt.Try(code, o, 1)
	if err != nil {
		t.Fatalf("Try returned the error %v, want none", err)
	}
	expect.DeepEqual(t, "the dropped kinds", trial.Dropped.Kinds, []string{"membership", "expired-sessions", "bandwidth"})
	expect.DeepEqual(t, "the dropped subjects", trial.Dropped.Subjects, []string{"leases", "snapshots"})
}

func TestTrialListsWhatTheCodeIgnoredInAllRuns(t *testing.T) {
	code := builtin.Code()
	code.Raft = secondnode.Implementation()
	for _, exercise := range []bool{false, true} {
		code.Exercise = exercise
		o := hunt.Default(code)
		o.MaxEvents = 2000
		o.Subjects = []string{"leaders"}

		trial, err := hunt.Try(code, o, 1)
		if err != nil {
			t.Fatalf("Try returned the error %v, want none", err)
		}
		var got, want []string
		for _, r := range trial.Ignored {
			got = append(got, r.Request)
		}
		if !exercise {
			want = []string{"TransferLeadership"}
		}
		expect.DeepEqual(t, "the ignored requests", got, want)
	}
}

func TestDeclaredLeasesAreTried(t *testing.T) {
	code := builtin.Code()
	code.Raft.Rules = nil
	code.Features = []raft.Feature{raft.NeedsReads}
	expect.Equal(t, "Leaseless with NeedsReads", hunt.Default(code).Leaseless, true)

	code.Features = []raft.Feature{raft.NeedsLeases}
	o := hunt.Default(code)
	o.MaxEvents = 1
	o.Subjects = []string{"leases"}
	trial, err := hunt.Try(code, o, 1)
	if err != nil {
		t.Fatalf("Try returned the error %v, want none", err)
	}
	expect.Equal(t, "the short runs about leases with NeedsLeases", trial.ShortRuns, 3)

	code.Lacks = []raft.Feature{raft.NeedsLeases}
	expect.Equal(t, "Leaseless if Lacks has NeedsLeases", hunt.Default(code).Leaseless, true)
}
