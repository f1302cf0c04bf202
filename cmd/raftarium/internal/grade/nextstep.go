package grade

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftarium/tests/exercises/lab"
)

// errFirstFailure ends the supervision of the tests, which would otherwise go on after a failure.
var errFirstFailure = errors.New("a test has failed")

// firstUndone returns the failure at which the student's command `next` stops, or nil. The graded tests cannot
// tell that, because many steps have only checks.
//
// It leaves out the checks of earlier exercises. They belong to the last step, so they precede no failure of another step.
func firstUndone(ctx context.Context, e *lab.Exercise, process lab.Process, sources []string) (*lab.Result, error) {
	withChecks := *e
	withChecks.Tests = slices.Concat(e.Tests, e.Checks)

	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var failure *lab.Result
	process.Args = []string{"next"} // this worker runs the tests in the order of the steps
	process.Told = func(res lab.Result) {
		if failure == nil && !res.Passed {
			failure = &res
			stop(errFirstFailure)
		}
	}

	_, err := lab.Supervise(ctx, &withChecks, process, lab.Options{Only: testsOfSteps(e), Sources: sources})
	switch {
	case err != nil && !errors.Is(err, errFirstFailure):
		return nil, fmt.Errorf("the feedback may name a later step than next does: %w", err)
	case failure == nil || failure.NotGraded > 0:
		return nil, nil
	}
	return failure, nil
}

// testsOfSteps returns the names of the tests and checks that the steps of an exercise list.
func testsOfSteps(e *lab.Exercise) (names []string) {
	for _, step := range e.Steps {
		names = append(names, step.Tests...)
	}
	return names
}
