package grade

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

func TestAFailureIsReproducedOnlyWithAPublicSeed(t *testing.T) {
	seeds := rapid.SliceOfN(rapid.Uint64Range(1, 2*lastPublicSeed), 1, 6)
	rapid.Check(t, func(t *rapid.T) {
		secret := seeds.Draw(t, "secret")
		failing := map[string][]uint64{"a": seeds.Draw(t, "a"), "b": seeds.Draw(t, "b")}
		run := func(tests []string, seeds []uint64) (failures []repro, err error) {
			if seeds == nil {
				seeds = seedRange(1, lab.DefaultSeeds)
			}
			for _, name := range tests {
				if i := slices.IndexFunc(seeds, func(seed uint64) bool { return slices.Contains(failing[name], seed) }); i >= 0 {
					failures = append(failures, repro{Result: lab.Result{Name: name, Seed: seeds[i]}})
				}
			}
			return failures, nil
		}

		failures, _ := run([]string{"a", "b"}, secret)
		found, err := findRepros(failures, secret, run)
		if err != nil || len(found) > len(failures) {
			t.Fatalf("findRepros: got %d repros and the error %v, want at most one for each of %d failures", len(found), err, len(failures))
		}
		isPublic := func(seed uint64) bool { return seed <= lastPublicSeed && !slices.Contains(secret, seed) }
		for _, f := range failures {
			got := found[f.Name]
			if want := slices.ContainsFunc(failing[f.Name], isPublic); (got != nil) != want {
				t.Fatalf("test %s fails with the seeds %v, and %v are secret: got the repro %+v, want one: %t", f.Name, failing[f.Name], secret, got, want)
			}
			if got != nil && !isPublic(got.Seed) {
				t.Fatalf("test %s is repeated with the seed %d, want one up to %d that isn't among the secret %v", f.Name, got.Seed, lastPublicSeed, secret)
			}
		}
	})
}

func TestATimeoutReproducesOnlyATestThatTimedOut(t *testing.T) {
	failures := []repro{{Result: lab.Result{Name: "wrong", Seed: 900}}, {Result: lab.Result{Name: "hangs", Seed: 900, Limit: "time"}}}
	found, err := findRepros(failures, []uint64{900}, func(tests []string, _ []uint64) (slow []repro, err error) {
		for _, name := range tests {
			slow = append(slow, repro{Result: lab.Result{Name: name, Seed: 1, Limit: "time"}})
		}
		return slow, nil
	})
	expect.Equal(t, "findRepros's error", err, nil)
	expect.Equal(t, "the repro of a wrong result whose rerun only times out", found["wrong"], nil)
	expect.Equal(t, "a timeout whose rerun also times out has a repro", found["hangs"] != nil, true)
}
