package grade

import "slices"

// mistake is the failure that best shows what went wrong in a student's exercise.
type mistake struct {
	Exercise string
	Step     string // as in `step 3, “Ask for votes”`; "" if unknown
	Caveat   string // see [firstFailure.caveat]
	Test     feedbackTest
	IsListed bool // the list of the student's failures begins with Test
}

// mistakesIn returns an exercise's first failure, given the results of orderTests. The seeded bugs have no first
// failure, so for them it returns every failure.
func mistakesIn(e *Exercise, tests []Test, first *firstFailure) (mistakes []mistake) {
	if first == nil {
		for _, t := range tests {
			if t.hasOwnFailure() {
				mistakes = append(mistakes, mistake{Exercise: e.Name, Test: t.forTeacher()})
			}
		}
		return mistakes
	}

	test := Test{Exercise: e.Name, Result: first.Result}
	m := mistake{Exercise: e.Name, Test: test.forTeacher(), IsListed: first.isListed}
	if e.undone != nil { // otherwise the student's `next` command says that all steps are done
		m.Step = first.stepName()
		m.Caveat = first.caveat()
	}
	return []mistake{m}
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
