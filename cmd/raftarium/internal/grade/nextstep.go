package grade

import (
	"cmp"

	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
)

// firstFailure is the test that the student should fix first.
type firstFailure struct {
	Name      string
	Step      int // 0 if the exercise has no steps
	StepTitle string
	// Earlier is the number of an earlier exercise whose check failed, or 0. If set, Step refers to that exercise.
	Earlier   int
	Direct    bool // the test shows that its step is not done; see [course.Undone]
	HasOthers bool // other tests failed too
	// Report describes the failure, and Command reproduces it. Both are empty if the test is also the first graded
	// failure.
	Report, Command string
}

// fixFirst returns the failure that `next` stops at, so that the page gives the same advice. If undone is nil, for
// example because only a secret seed failed, it falls back to the first of the sorted failures. It returns nil if there
// is nothing useful to say.
func fixFirst(failures []feedbackGroup, exam *lab.Exercise, undone *course.Undone, clean func(string) string) *firstFailure {
	if len(failures) == 0 || failures[0].First.NotGraded {
		return nil
	}
	first := &firstFailure{Name: failures[0].First.Name}
	first.HasOthers = len(failures) > 1 || len(failures[0].Others) > 0
	if undone == nil {
		first.Step = exam.StepOf(first.Name)
		if first.Step > 0 {
			first.StepTitle = exam.Steps[first.Step-1].Title
		} else if !first.HasOthers {
			return nil
		}
		return first
	}

	if res := &undone.Result; res.Name != first.Name {
		first = &firstFailure{Name: res.Name, Command: exerciseCommand(exam.Name, "next")}
		first.Report = cmp.Or(publicReport(res.Details(), clean), clean(res.Reason))
	}
	first.Step = undone.Step
	first.StepTitle = undone.StepTitle
	first.Direct = undone.Direct
	if undone.Exercise != exam.Number {
		first.Earlier = undone.Exercise
	}
	return first
}
