package grade

import (
	"fmt"
	"slices"

	"raftarium/tests/exercises/syllabus"
)

// mistake is the failure that best shows what went wrong in a student's exercise.
type mistake struct {
	Exercise string
	Step     string // as in `step 3, “Ask for votes”`; "" if unknown
	Test     feedbackTest
}

// mistakesIn returns an exercise's first failure, if it has any. That's the one at which `next` stops, if known,
// because almost any mistake fails the tests that run a whole cluster. The seeded bugs are independent, so for them it
// returns every failure. sorted holds e's tests in the order of its steps.
func mistakesIn(e *Exercise, sorted []Test) (mistakes []mistake) {
	for _, t := range sorted {
		if !t.Passed && t.NotGraded == 0 && t.BlockedBy == "" {
			mistakes = append(mistakes, mistake{Exercise: e.Name, Test: t.forTeacher()})
		}
	}
	if len(mistakes) == 0 || hasKind(e.Name, syllabus.Bugs) {
		return mistakes
	}
	if e.undone == nil {
		return mistakes[:1]
	}

	step := fmt.Sprint("step ", e.undone.Step)
	if e.undone.Exercise != e.exam.Number {
		step += fmt.Sprint(" of exercise ", e.undone.Exercise)
	}
	first := Test{Exercise: e.Name, Result: e.undone.Result}
	return []mistake{{Exercise: e.Name, Step: fmt.Sprintf("%s, “%s”", step, e.undone.StepTitle), Test: first.forTeacher()}}
}

// commonFailure lists the students whose mistakes show in the same test.
type commonFailure struct {
	Example  mistake // the first student's
	Students []*classStudent
}

// maxCommonFailures limits the class report's list of common failures.
const maxCommonFailures = 8

// commonFailures groups the students' mistakes, the most frequent first.
func commonFailures(students []classStudent) (common []commonFailure) {
	add := func(student *classStudent, m mistake) {
		i := slices.IndexFunc(common, func(c commonFailure) bool {
			return c.Example.Exercise == m.Exercise && c.Example.Step == m.Step && c.Example.Test.Name == m.Test.Name
		})
		if i < 0 {
			i = len(common)
			common = append(common, commonFailure{Example: m})
		}
		common[i].Students = append(common[i].Students, student)
	}
	for i := range students {
		for _, e := range students[i].Sections {
			for _, m := range e.Mistakes {
				add(&students[i], m)
			}
		}
	}

	slices.SortStableFunc(common, func(a, b commonFailure) int { return len(b.Students) - len(a.Students) })
	return common[:min(len(common), maxCommonFailures)]
}
