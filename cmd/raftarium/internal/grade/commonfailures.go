package grade

import (
	"slices"

	"raftarium/tests/exercises/syllabus"
)

// maxCommonFailures limits the class report's list of common failures.
const maxCommonFailures = 8

// commonFailure is a test at which some submissions first go wrong.
type commonFailure struct {
	Exercise string
	Example  feedbackTest // the first student's failure
	Students []*classStudent
}

// commonFailures ranks the tests by how many students fail them first. Counting every failure would rank the random
// tests highest, because almost any mistake fails them. The seeded bugs are independent, so each of those counts.
func commonFailures(students []classStudent) (common []commonFailure) {
	add := func(student *classStudent, exercise string, test feedbackTest) {
		i := slices.IndexFunc(common, func(c commonFailure) bool { return c.Exercise == exercise && c.Example.Name == test.Name })
		if i < 0 {
			i = len(common)
			common = append(common, commonFailure{Exercise: exercise, Example: test})
		}
		common[i].Students = append(common[i].Students, student)
	}
	for i := range students {
		for _, e := range students[i].Sections {
			failed := ownFailures(e)
			if !hasKind(e.Name, syllabus.Bugs) {
				failed = failed[:min(len(failed), 1)]
			}
			for _, test := range failed {
				add(&students[i], e.Name, test)
			}
		}
	}

	slices.SortStableFunc(common, func(a, b commonFailure) int { return len(b.Students) - len(a.Students) })
	return common[:min(len(common), maxCommonFailures)]
}

// ownFailures lists the failed tests in a result of exerciseForTeacher. It omits ungraded tests, and those that fail
// only because another test does.
func ownFailures(e feedbackExercise) (failed []feedbackTest) {
	for _, group := range e.Failures {
		failed = append(failed, group.First)
		failed = append(failed, group.Others...)
	}
	return slices.DeleteFunc(failed, func(t feedbackTest) bool { return t.NotGraded || t.Graded.BlockedBy != "" })
}
