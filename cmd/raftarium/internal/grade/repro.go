package grade

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/tests/exercises/lab"
)

// repro is a failure together with a command that lets the student reproduce it.
type repro struct {
	lab.Result
	command string
	// extraSeed means that the test passes with the default seeds, so the student has not seen it fail.
	extraSeed bool
}

// lastPublicSeed is the highest seed tried when looking for a repro.
const lastPublicSeed = 20

// rerun runs the named tests again and returns their failures. If seeds is nil, it uses the defaults.
type rerun func(tests []string, seeds []uint64) ([]repro, error)

// findRepros returns the failures that a student can reproduce, keyed by test name. If the seeds were secret, it looks
// for a public seed that fails each test. It tries the default seeds first, because the student may have seen those
// failures already.
func findRepros(failures []repro, secret []uint64, again rerun) (map[string]*repro, error) {
	found := map[string]*repro{}
	if secret == nil {
		for i := range failures {
			found[failures[i].Name] = &failures[i]
		}
		return found, nil
	}

	isSecret := func(seed uint64) bool { return slices.Contains(secret, seed) }
	rounds := [][]uint64{nil}
	if further := slices.DeleteFunc(seedRange(1, lastPublicSeed), isSecret); len(further) > 0 {
		rounds = append(rounds, further)
	}
	var problems []error
	for _, seeds := range rounds {
		var missing []string
		limits := map[string]string{}
		for _, f := range failures {
			if found[f.Name] == nil {
				missing = append(missing, f.Name)
				limits[f.Name] = f.Limit
			}
		}
		if missing == nil {
			break
		}

		public, err := again(missing, seeds)
		problems = append(problems, err)
		for i, f := range public {
			// Running many seeds can hit a time limit that the student's single-seed command wouldn't.
			newLimit := f.Limit != "" && f.Limit != limits[f.Name]
			if !newLimit && !isSecret(f.Seed) {
				public[i].extraSeed = seeds != nil
				found[f.Name] = &public[i]
			}
		}
	}
	if err := errors.Join(problems...); err != nil {
		return found, fmt.Errorf("the feedback may lack commands or pictures: %w", err)
	}
	return found, nil
}

// exerciseRepros returns a repro for each failed result that has a seed.
func exerciseRepros(e *lab.Exercise, results []lab.Result) (failures []repro) {
	for _, r := range results {
		if !r.Passed && r.Seed != 0 {
			command := fmt.Sprintf("%s --%s %s --%s %d", checkCommand(e.Name), lab.FlagTests, r.Name, lab.FlagSeeds, r.Seed)
			failures = append(failures, repro{Result: r, command: command})
		}
	}
	return failures
}

// checkCommand returns the command that runs an exercise's tests in a handout.
func checkCommand(exercise string) string { return exerciseCommand(exercise, "check") }

func exerciseCommand(exercise, subcommand string) string {
	return "go run ./tests/exercises/" + exercise + " " + subcommand
}

func seedRange(first, last uint64) (seeds []uint64) {
	for seed := first; seed <= last; seed++ {
		seeds = append(seeds, seed)
	}
	return seeds
}
