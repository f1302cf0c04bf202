//go:build !js || !viz

package course

import (
	"context"
	"errors"

	checker "raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// Undone is the failure that the command `next` reports, with the step to which it sends the student.
type Undone struct {
	Result lab.Result
	// Exercise is the number of the step's exercise. It is an earlier one if the code breaks one of its rules.
	Exercise  int
	Step      int // from 1
	StepTitle string
	// Direct reports that the test gave single events to one machine. Otherwise the cause may be in another step.
	Direct bool
}

// FirstUndone returns the failure that `next` reports for a program of an exercise with steps, or nil if all steps
// are done. It sets the arguments of the process itself. sources are the student's files.
func FirstUndone(ctx context.Context, e *lab.Exercise, process lab.Process, sources []string) (*Undone, error) {
	steps := ladder.Of(e)
	v := new(verdict)
	if err := findFailure(ctx, steps, process, lab.Options{Sources: sources}, v); err != nil || v.failure == nil {
		return nil, err
	}

	res := v.reported()
	undone := &Undone{Result: *res, Exercise: e.Number, Direct: isDirect(res)}
	step := steps.StepToRead(res)
	undone.Step = step.Number
	undone.StepTitle = step.Title
	if step.Exercise != e.Name {
		undone.Exercise = syllabus.Named(step.Exercise).Number()
	}
	return undone, nil
}

// isDirect reports whether a test has given single events to one machine. Only such a test can show that the rule
// of its own step is broken.
func isDirect(res *lab.Result) bool { return res.Directed && res.Scenario == "" }

// findFailure runs the selected tests in the order of the steps until one fails, and puts the results into v.
func findFailure(ctx context.Context, steps *ladder.Ladder, process lab.Process, selection lab.Options, v *verdict) (err error) {
	e := steps.Exercise()
	process.Args = []string{"next"} // this worker has the tests of the ladder
	v.passed, v.failure, err = untilFailure(ctx, e, process, selection)
	if err != nil || v.failure == nil {
		return err
	}
	if len(selection.Only) > 0 || !mayHaveEarlierCause(steps, v.failure) {
		return nil
	}

	selection.Only = steps.EarlierChecks()
	_, earlier, err := untilFailure(ctx, e, process, selection)
	// Any other failure may come from the unfinished work of this exercise, such as a service that does not reply yet.
	if earlier != nil && earlier.Directed {
		v.cause = earlier
	}
	return err
}

// errFirstFailure ends the supervision of the tests, which would otherwise go on after a failure.
var errFirstFailure = errors.New("a test has failed")

// untilFailure runs tests until one fails. It returns the number of tests that have passed, and the failure or nil.
func untilFailure(ctx context.Context, e *lab.Exercise, process lab.Process, selection lab.Options) (passed int, failure *lab.Result, err error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	process.Told = func(res lab.Result) {
		switch {
		case failure != nil:
		case res.Passed:
			passed++
		default:
			failure = &res
			stop(errFirstFailure)
		}
	}
	if _, err := lab.Supervise(ctx, e, process, selection); err != nil && !errors.Is(err, errFirstFailure) {
		return 0, nil, err
	}
	if failure != nil && failure.NotGraded > 0 {
		return 0, nil, errors.New(failure.Reason)
	}
	return passed, failure, nil
}

// mayHaveEarlierCause reports whether the checks of the earlier exercises may explain a failure. A whole cluster
// needs all their rules. For example, a double vote can break a guarantee in a test of snapshots.
func mayHaveEarlierCause(steps *ladder.Ladder, failure *lab.Result) bool {
	rung, _ := steps.Rung(failure.Name)
	breaksGuarantee := failure.Property != "" && failure.Property != checker.Contract && !failure.Directed
	return breaksGuarantee && rung.Origin == rung.Step && len(steps.EarlierChecks()) > 0
}
