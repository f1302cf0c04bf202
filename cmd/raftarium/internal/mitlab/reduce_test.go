package mitlab

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/script"
)

// stepSubsets returns subsets of a test's step numbers that a reduction might try. Each kind of step is left out once,
// which removes every repair of one fault. The other subsets are random.
func stepSubsets(s runSpec, random *rand.Rand) (subsets [][]int) {
	steps := testSteps(s.test, s.config)
	keepUnless := func(drop func(job.Step) bool) {
		kept := slices.DeleteFunc(allStepNumbers(s), func(number int) bool { return drop(steps[number-1]) })
		if len(kept) > 0 {
			subsets = append(subsets, kept)
		}
	}

	var seen []job.Op
	for _, step := range steps {
		if !slices.Contains(seen, step.Op) {
			seen = append(seen, step.Op)
			keepUnless(func(other job.Step) bool { return other.Op == step.Op })
		}
	}
	for _, dropPercent := range []int{20, 60} {
		keepUnless(func(job.Step) bool { return random.IntN(100) < dropPercent })
	}
	return subsets
}

// expectAllSubsetsPass runs stepSubsets of each of r's tests.
func expectAllSubsetsPass(t *testing.T, r *runner) {
	t.Helper()
	random := rand.New(rand.NewPCG(1, 0))
	for test := range r.Tests {
		s := newSearch(r).spec(test, 1)
		s.config.Servers = min(s.config.Servers, minServers)
		for _, s.keptSteps = range stepSubsets(s, random) {
			if o := must(r.run(t.Context(), s)); o.Failure != nil {
				t.Errorf("--test %s --servers %d --seed 1 --steps %s: got the failure %q, want none",
					s.test, s.config.Servers, formatSteps(s.keptSteps), o.Failure.Finding.Text)
			}
		}
	}
}

func TestCorrectCodePassesAnySubsetOfSteps(t *testing.T) {
	t.Run("Raft", func(t *testing.T) {
		expectAllSubsetsPass(t, small(t, "", 1, NamesOf(withExtras(Suite()))...))
	})
	t.Run("random faults", func(t *testing.T) {
		r := small(t, "", 1, randomTest)
		r.Config.For = 10 * time.Second
		r.Config.Loss = 50_000
		r.Config.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause}
		expectAllSubsetsPass(t, r)
	})
	t.Run("service", func(t *testing.T) {
		r := smallService(t, "kvraft", "", 1)
		r.Tests = NamesOf(withExtras(ServiceSuite()))
		expectAllSubsetsPass(t, r)
	})
	t.Run("single server and lock", func(t *testing.T) {
		expectAllSubsetsPass(t, smallSingle(t, lockPackage, ""))
	})
}
