package hunt_test

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
)

func TestTheOldTermWarningDoesNotRevealASeededBug(t *testing.T) {
	const rule = "current-term-commit"
	code := watchedCode()
	code.Bugs = []cluster.Bug{{Name: "secret", Rule: rule}}
	o := hunt.Default(code)
	o.Without = []string{rule}
	o.MaxEvents = 20_000
	var trial hunt.Trial
	for seed := uint64(1); seed <= 5 && trial.OldTermCommit == nil; seed++ {
		trial = tryOrFail(t, code, o, seed)
	}
	if trial.OldTermCommit == nil {
		t.Fatalf("five seeds without %s have no old-term commit, want one", rule)
	}

	// Play the same run, but with the rule switched off by the bug.
	seeded := *trial.OldTermScenario
	seeded.Config.Without = slices.DeleteFunc(slices.Clone(seeded.Config.Without), func(name string) bool { return name == rule })
	seeded.Config.Bug = "secret"
	s, err := cluster.Open(code, &seeded, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening the scenario with the bug: %v", err)
	}
	for s.Events() < netsim.EventID(trial.OldTermCommit.Event) && s.Step() {
	}
	expect.Equal(t, "the commit index of the leader", s.Glance(trial.OldTermCommit.Leader).Commit, trial.OldTermCommit.To)
	expect.Len(t, "the old-term commits with a seeded bug", s.OldTermCommits(), 0)
}
