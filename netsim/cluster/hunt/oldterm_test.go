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

func watchedCode() cluster.Code {
	code := builtin.Code()
	code.WatchCommits = true
	return code
}

func tryOrFail(t *testing.T, code cluster.Code, o hunt.Options, seed uint64) hunt.Trial {
	t.Helper()
	trial, err := hunt.Try(code, o, seed)
	if err != nil {
		t.Fatalf("Try for seed %d returned the error %v, want none", seed, err)
	}
	return trial
}

func TestHuntNoticesAnOldTermCommitWithoutChangingItsRuns(t *testing.T) {
	const seeds = 5
	o := hunt.Default(builtin.Code())
	o.Without = []string{"current-term-commit"}
	o.MaxEvents = 20_000
	for seed := uint64(1); seed <= seeds; seed++ {
		trial := tryOrFail(t, watchedCode(), o, seed)
		if trial.OldTermCommit == nil {
			continue
		}

		s, err := cluster.Open(watchedCode(), trial.OldTermScenario, cluster.Options{Trace: -1})
		if err != nil {
			t.Fatalf("opening the scenario of seed %d: %v", seed, err)
		}
		for s.Events() < netsim.EventID(trial.OldTermCommit.Event) && s.Step() {
		}
		expect.DeepEqual(t, "the commits in the replay", s.OldTermCommits(), []cluster.OldTermCommit{*trial.OldTermCommit})

		unwatched := tryOrFail(t, builtin.Code(), o, seed)
		expect.Equal(t, "the commit without WatchCommits", unwatched.OldTermCommit, nil)
		expect.Equal(t, "the digest without WatchCommits", unwatched.Digest, trial.Digest)
		expect.Equal(t, "the events without WatchCommits", unwatched.AllEvents, trial.AllEvents)
		return
	}
	t.Errorf("%d seeds without current-term-commit have no old-term commit, want one", seeds)
}

func TestSafeRaftsMakeNoOldTermCommit(t *testing.T) {
	second := watchedCode()
	second.Raft = secondnode.Implementation()
	for _, code := range []cluster.Code{watchedCode(), second} {
		optimisations := []string{""}
		for _, r := range code.Raft.Rules {
			if r.Kind == raft.Cost {
				optimisations = append(optimisations, r.Name)
			}
		}
		for n := range slow.Count(2, 6) {
			o := hunt.Default(code)
			o.MaxEvents = 20_000
			if rule := optimisations[n%len(optimisations)]; rule != "" {
				o.Without = []string{rule}
			}
			seed := uint64(1 + n)
			if c := tryOrFail(t, code, o, seed).OldTermCommit; c != nil {
				t.Errorf("the Raft %q without %q, seed %d: found %q, want no old-term commit", code.Raft.Name, o.Without, seed, c)
			}
		}
	}
}
