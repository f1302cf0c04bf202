package grade

// One mistake often fails many tests. This file chooses the failure to begin with, for the terminal, the class report
// and the feedback page alike.

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/netsim/cluster/check"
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
	// symptom is the name of an earlier step's failed test, if this failure was preferred as its likely cause.
	symptom string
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
	if f.Direct || f.symptom != "" { // the test names the mistake
		return ""
	}
	return "The test only shows where a mistake appears, so the cause may be in another step."
}

// indexIn finds the graded test that shows this failure, or returns -1. Some of the checks that `next` runs are parts of
// graded tests, which then fail with the same reason.
func (f *firstFailure) indexIn(tests []Test) int {
	i := slices.IndexFunc(tests, func(t Test) bool { return t.hasOwnFailure() && t.Name == f.Result.Name })
	if i >= 0 || !f.Direct {
		return i
	}
	return slices.IndexFunc(tests, func(t Test) bool { return t.hasOwnFailure() && t.studentsRun().Reason == f.Result.Reason })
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
	failed := slices.DeleteFunc(slices.Clone(tests), func(t Test) bool { return !t.hasOwnFailure() })
	if len(failed) == 0 {
		return tests, nil
	}

	first = chooseFirst(exam, failed, e.undone)
	first.isEarlier = first.Exercise != exam.Number
	if i := first.indexIn(tests); i >= 0 {
		first.Result = tests[i].Result
		first.isListed = true
		tests = slices.Concat(tests[i:i+1], tests[:i], tests[i+1:])
	}
	return tests, first
}

// chooseFirst returns the failure in the earliest step: undone, where `next` stops, or else failed[0]. But if that
// failure shows only the damage, it prefers a test that caught the very event that broke a rule. For example, "a
// heartbeat cleared the vote" says more than "S7 voted twice, 900 events into the run".
func chooseFirst(exam *lab.Exercise, failed []Test, undone *course.Undone) *firstFailure {
	earliest := locate(exam, failed[0].studentsRun())
	if undone != nil {
		earliest = *undone
	}

	cause := slices.IndexFunc(failed, func(t Test) bool { return t.studentsRun().Directed && t.Name != earliest.Result.Name })
	if cause < 0 || !showsOnlyDamage(&earliest.Result) {
		return &firstFailure{Undone: earliest}
	}
	return &firstFailure{Undone: locate(exam, failed[cause].studentsRun()), symptom: earliest.Result.Name}
}

// showsOnlyDamage reports whether res is a violation of safety that names no mistake. A stall or a missed goal doesn't
// count: it may just mean that its step is unfinished, and then the tests of later steps fail for lack of code.
func showsOnlyDamage(res *lab.Result) bool {
	switch res.Property {
	case "", check.Contract, check.Progress, check.ChangeEnds:
		return false
	}
	return !res.Directed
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
