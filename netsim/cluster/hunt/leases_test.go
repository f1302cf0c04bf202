package hunt

import (
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/builtin"
)

func TestOnlyATimeoutBeforeTheMinimumBreaksLeases(t *testing.T) {
	const restart = "at 100ms crash s1\nat 100ms restart s1\n"
	for steps, want := range map[string]bool{
		"reads index\nat 10ms timeout s1":                                     false,
		"reads lease\nat 149ms timeout s1":                                    true,
		"reads lease\nat 150ms timeout s1":                                    false,
		"reads lease\n" + restart + "at 150ms timeout s1":                     true,
		"reads lease\nat 0s clock s1 -4%\n" + restart + "at 252ms timeout s1": true,
		"reads lease\nat 0s clock s1 -4%\n" + restart + "at 257ms timeout s1": false,
	} {
		sc := scenario(t, "election 150ms..10s\n"+steps)
		if got := breaksLeases(builtin.Code(), sc); got != want {
			t.Errorf("breaksLeases = %t, want %t with a minimum election timeout of 150ms and\n%s", got, want, steps)
		}
	}
}

// Without the steps before it, a timeout can come so early that correct code fails too.
func TestMinimizeAddsNoEarlyTimeoutThatBreaksLeases(t *testing.T) {
	const mostRuns = 4000
	code := builtin.Code()
	for _, rule := range []string{"lease-from-sending", "abstain-after-restart"} {
		o := Default(code)
		o.Subjects = append(namedHunt().Subjects, "edges") // a further subject would shift the seeds
		o.Without = []string{rule}
		missing := slow.Count(1, 3)
		for seed := uint64(0); missing > 0; seed++ {
			if seed == mostRuns {
				t.Fatalf("without the rule %s, too few of the first %d short runs fail, want %d more to minimize", rule, mostRuns, missing)
			}
			if subjectOf(&o, seed).name != "leases" {
				continue
			}
			s, err := driveShortRun(code, &o, seed)
			if err != nil {
				t.Fatalf("without the rule %s, driving short run %d: %v", rule, seed, err)
			}
			if !hasFinding(s) {
				continue
			}
			missing--

			small, err := Minimize(code, scenarioOf(s), check.Linearizability, DefaultEffort/40, nil)
			if err != nil {
				t.Fatalf("without the rule %s, minimizing short run %d: %v", rule, seed, err)
			}
			if breaksLeases(code, small.Scenario) {
				t.Errorf("without the rule %s, seed %d gains an early timeout when minimized, want none, because it breaks leases:\n%s", rule, seed, lines(small.Scenario))
			}
		}
	}
}
