//go:build !js || !viz

package course

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// Undone describes an unfinished step: the failure that `next` reports, and the step it refers the student to.
// `check` and `grade` lead with it too.
type Undone struct {
	Result lab.Result
	// Exercise is the number of the step's exercise. It's an earlier exercise if the code breaks a rule taught there.
	Exercise  int
	Step      int // 1-based
	StepTitle string
	// Direct is set if the test fed individual events to one machine. Otherwise the cause may be in another step.
	Direct bool
	// Symptom names the test that fails first, if Result is reported in its place as the likely cause.
	Symptom string
}

// IndexIn finds the graded test among failed that shows this failure, or returns -1. Some of the checks that `next` runs
// are parts of graded tests, which then fail with the same reason.
func (u *Undone) IndexIn(failed []*lab.Result) int {
	i := slices.IndexFunc(failed, func(res *lab.Result) bool { return res.Name == u.Result.Name })
	if i >= 0 || !u.Direct {
		return i
	}
	return slices.IndexFunc(failed, func(res *lab.Result) bool { return res.Reason == u.Result.Reason })
}

// stepName returns a phrase such as `step 3, "Ask for votes"`. It adds the exercise unless that is the current one.
func (u *Undone) stepName(current int) string {
	if u.Exercise != current {
		return fmt.Sprintf("step %d of exercise %d, %q", u.Step, u.Exercise, u.StepTitle)
	}
	return fmt.Sprintf("step %d, %q", u.Step, u.StepTitle)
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
	if v.cause != nil {
		undone.Symptom = v.failure.Name
	}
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
	if err != nil || v.failure == nil || len(selection.Only) > 0 {
		return err
	}

	finder := causeFinder{steps: steps, firstFailure: func(names []string) (*lab.Result, error) {
		selection.Only = names
		_, failure, err := untilFailure(ctx, e, process, selection)
		return failure, err
	}}
	v.cause, err = finder.find(v.failure)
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
