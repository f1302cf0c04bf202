package grade

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/tests/exercises/lab"
)

// repeat is a failure with the command that shows it to the student.
type repeat struct {
	lab.Result
	command string
	// furtherSeed means that the test passes with the default seeds, so the student has not seen it fail.
	furtherSeed bool
}

// lastPublicSeed ends the search for a failure without a secret seed.
const lastPublicSeed = 20

// rerun runs some tests of a submission again, and returns their failures. nil selects the default seeds.
type rerun func(tests []string, seeds []uint64) ([]repeat, error)

// findRepeats returns the failures that a student can repeat, by the name of the test. If the seeds were
// secret, it replaces each failure by one of the same test with a public seed. It tries the default seeds
// first, because the student may have seen those failures already.
func findRepeats(failures []repeat, secret []uint64, again rerun) (map[string]*repeat, error) {
	found := map[string]*repeat{}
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
			// Many seeds can use up the time of an exercise, which would not happen with the command.
			newLimit := f.Limit != "" && f.Limit != limits[f.Name]
			if !newLimit && !isSecret(f.Seed) {
				public[i].furtherSeed = seeds != nil
				found[f.Name] = &public[i]
			}
		}
	}
	if err := errors.Join(problems...); err != nil {
		return found, fmt.Errorf("the feedback may lack commands or pictures: %w", err)
	}
	return found, nil
}

// exerciseRepeats returns the failures among the results of an exercise that happened in a run, with their
// commands for the handout.
func exerciseRepeats(e *lab.Exercise, results []lab.Result) (failures []repeat) {
	for _, r := range results {
		if !r.Passed && r.Seed != 0 {
			command := fmt.Sprintf("%s --%s %s --%s %d", checkCommand(e.Name), lab.FlagTests, r.Name, lab.FlagSeeds, r.Seed)
			failures = append(failures, repeat{Result: r, command: command})
		}
	}
	return failures
}

// checkCommand returns the command that runs the tests of an exercise in a handout.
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
