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

// Undone describes an unfinished step: the failure that `next` reports, and the step it refers the student to.
type Undone struct {
	Result lab.Result
	// Exercise is the number of the step's exercise. It's an earlier exercise if the code breaks a rule taught there.
	Exercise  int
	Step      int // 1-based
	StepTitle string
	// Direct is set if the test fed individual events to one machine. Otherwise the cause may be in another step.
	Direct bool
}

// FirstUndone returns the failure that `next` would report, or nil if all steps are done. e must have steps.
// process.Args is ignored, and sources lists the student's files.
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

// isDirect reports whether the failed test fed individual events to one machine. Only such a test proves that its own
// step's rule is broken.
func isDirect(res *lab.Result) bool { return res.Directed && res.Scenario == "" }

// findFailure runs the selected tests in step order until one fails, and records the results in v.
func findFailure(ctx context.Context, steps *ladder.Ladder, process lab.Process, selection lab.Options, v *verdict) (err error) {
	e := steps.Exercise()
	process.Args = []string{"next"} // a `next` worker runs the ladder's tests
	v.passed, v.failure, err = untilFailure(ctx, e, process, selection)
	if err != nil || v.failure == nil {
		return err
	}
	if len(selection.Only) > 0 || !mayHaveEarlierCause(steps, v.failure) {
		return nil
	}

	selection.Only = steps.EarlierChecks()
	_, earlier, err := untilFailure(ctx, e, process, selection)
	// An undirected failure may just reflect unfinished work in this exercise, such as a service that doesn't reply
	// yet.
	if earlier != nil && earlier.Directed {
		v.cause = earlier
	}
	return err
}

// errFirstFailure cancels lab.Supervise, which would otherwise continue after a failure.
var errFirstFailure = errors.New("a test has failed")

// untilFailure runs tests until one fails. It returns how many passed, and the failure, if any.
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

// mayHaveEarlierCause reports whether earlier exercises' checks might explain failure. A full cluster depends on all
// their rules: for example, a double vote can cause a violation in a snapshot test.
func mayHaveEarlierCause(steps *ladder.Ladder, failure *lab.Result) bool {
	rung, _ := steps.Rung(failure.Name)
	breaksGuarantee := failure.Property != "" && failure.Property != checker.Contract && !failure.Directed
	return breaksGuarantee && rung.Origin == rung.Step && len(steps.EarlierChecks()) > 0
}
