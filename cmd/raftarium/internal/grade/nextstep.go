package grade

import (
	"cmp"

	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
)

// firstFailure is the test with which the student should begin.
type firstFailure struct {
	Name      string
	Step      int // 0 if the exercise has no steps
	StepTitle string
	// Earlier is the earlier exercise whose check has failed, and is otherwise 0. Step is then one of its steps.
	Earlier   int
	Direct    bool // the test shows that its step is not done; see [course.Undone]
	HasOthers bool // further tests have failed
	// Report describes the failure, and Command shows it. Both are "" if the test is the first of the graded failures.
	Report, Command string
}

// fixFirst returns the failure at which `next` stops, so that the student gets the same advice from both. If undone
// is nil, for example because only a secret seed has failed, it returns the first of the sorted failures. It returns
// nil if the page has nothing to say.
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
