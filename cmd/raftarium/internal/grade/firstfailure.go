package grade

// One mistake often fails many tests. This file chooses the failure to begin with, for the terminal, the class report
// and the feedback page alike.

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// firstFailure is the failure that a student should fix first, and the step to read. Step is 0 if the exercise has no
// steps.
type firstFailure struct {
	course.Undone
	// isListed means that the failure is the first of the exercise's ordered tests. Otherwise only `next` finds it.
	isListed bool
	// isEarlier means that the step belongs to an earlier exercise.
	isEarlier bool
}

// stepName returns a phrase such as `step 3 of exercise 1, “Ask for votes”`.
func (f *firstFailure) stepName() string {
	if f.isEarlier {
		return fmt.Sprintf("step %d of exercise %d, “%s”", f.Step, f.Exercise, f.StepTitle)
	}
	return fmt.Sprintf("step %d, “%s”", f.Step, f.StepTitle)
}

// caveat returns the sentence that follows the step's name if the mistake may be in another step, or "".
func (f *firstFailure) caveat() string {
	if f.Direct || f.Symptom != "" { // the test names the mistake
		return ""
	}
	return "The test only shows where a mistake appears, so the cause may be in another step."
}

// report describes the failure, without commands.
func (f *firstFailure) report() string { return cmp.Or(f.Result.Details(), f.Result.Reason) }

// orderTests returns e's tests in the order in which the reports list them, and the first failure. all holds the whole
// submission's tests. first is nil if no graded test failed, and for the seeded bugs, which are independent.
func orderTests(e *Exercise, all []Test) (tests []Test, first *firstFailure) {
	tests = slices.DeleteFunc(slices.Clone(all), func(t Test) bool { return t.Exercise != e.Name })
	if hasKind(e.Name, syllabus.Bugs) {
		return tests, nil
	}

	exam := cmp.Or(e.exam, new(lab.Exercise)) // a lab has no steps
	slices.SortStableFunc(tests, func(a, b Test) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), exam.CompareFailures(a.studentsRun(), b.studentsRun()))
	})
	var failed []*lab.Result
	for i := range tests {
		if tests[i].hasOwnFailure() {
			failed = append(failed, tests[i].studentsRun())
		}
	}
	if len(failed) == 0 {
		return tests, nil
	}

	// Lead with the failure that `next` reports. There is none if only secret seeds fail.
	first = &firstFailure{Undone: locate(exam, failed[0])}
	if e.undone != nil {
		first.Undone = *e.undone
	}
	first.isEarlier = first.Exercise != exam.Number
	if shown := first.IndexIn(failed); shown >= 0 {
		i := slices.IndexFunc(tests, func(t Test) bool { return t.Name == failed[shown].Name })
		first.Result = tests[i].Result
		first.isListed = true
		tests = slices.Concat(tests[i:i+1], tests[:i], tests[i+1:])
	}
	return tests, first
}

// locate finds the step for a graded test's failure. A test can cover several steps, so the result is Direct only if
// the failure itself names the step that teaches the broken rule.
func locate(exam *lab.Exercise, res *lab.Result) course.Undone {
	number, step := res.RuleStep()
	teacher := exam
	for teacher.Number != number && teacher.Earlier != nil {
		teacher = new(teacher.Earlier())
	}
	namesStep := teacher.Number == number && step >= 1 && step <= len(teacher.Steps)
	if !namesStep {
		teacher = exam
		step = exam.StepOf(res.Name)
	}

	located := course.Undone{Result: *res, Exercise: teacher.Number, Step: step, Direct: namesStep}
	if step > 0 {
		located.StepTitle = teacher.Steps[step-1].Title
	}
	return located
}
