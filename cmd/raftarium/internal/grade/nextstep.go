package grade

import "cmp"

// fixAdvice is a feedback page's paragraph about the first failure.
type fixAdvice struct {
	Name      string
	Step      int // 0 if the exercise has no steps
	StepTitle string
	// Earlier is the number of an earlier exercise that teaches the broken rule, or 0. If set, Step refers to that
	// exercise.
	Earlier   int
	Direct    bool   // the test shows that its step is not done; see [course.Undone]
	Symptom   string // see [course.Undone]
	Caveat    string // see [firstFailure.caveat]
	HasOthers bool   // other tests failed too
	// Report describes the failure, and Command reproduces it. Both are empty if the test is also the first graded
	// failure.
	Report, Command string
}

// newFixAdvice describes first, for a page that lists failures. It returns nil if there is nothing useful to say.
func newFixAdvice(exercise string, first *firstFailure, failures []feedbackGroup, clean func(string) string) *fixAdvice {
	if first == nil {
		return nil
	}
	advice := &fixAdvice{Name: first.Result.Name, Step: first.Step, StepTitle: first.StepTitle, Direct: first.Direct, Symptom: first.Symptom}
	advice.Caveat = first.caveat()
	if first.isEarlier {
		advice.Earlier = first.Exercise
	}
	if !first.isListed {
		advice.Report = cmp.Or(publicReport(first.Result.Details(), clean), clean(first.Result.Reason))
		advice.Command = exerciseCommand(exercise, "next")
		return advice
	}

	advice.HasOthers = len(failures) > 1 || len(failures[0].Others) > 0
	if advice.Step == 0 && !advice.HasOthers {
		return nil
	}
	return advice
}
