package ladder

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

func tests(names ...string) (list []lab.Test) {
	for _, name := range names {
		list = append(list, lab.Test{Name: name})
	}
	return list
}

// describe returns "NAME in step N" for each rung, and adds the origin of an earlier check.
func describe(l *Ladder) (list []string) {
	for _, r := range l.Rungs {
		text := fmt.Sprintf("%s in step %d", r.Test.Name, r.Step.Number)
		if r.Origin != r.Step {
			text += fmt.Sprintf(" (from exercise %s, step %d)", r.Origin.Exercise, r.Origin.Number)
		}
		list = append(list, text)
	}
	return list
}

func TestTheLastStepRepeatsOnlyTheChecksOfAllEarlierExercises(t *testing.T) {
	first := lab.Exercise{
		Number: 1, Name: "01", Tests: tests("graded"), Checks: tests("a"),
		Steps: []lab.Step{{Tests: []string{"graded"}}, {Tests: []string{"a"}}},
	}
	second := lab.Exercise{
		Number: 2, Name: "02", Checks: tests("a"), Steps: []lab.Step{{Tests: []string{"a"}}},
		Earlier: func() lab.Exercise { return first },
	}
	third := lab.Exercise{
		Number: 3, Name: "03", Tests: tests("x", "y"), Checks: tests("a"),
		Steps:   []lab.Step{{Tests: []string{"y", "a"}}, {Tests: []string{"x"}}},
		Earlier: func() lab.Exercise { return second },
	}

	want := []string{"y in step 1", "a in step 1", "ex1-a in step 2 (from exercise 01, step 2)", "ex2-a in step 2 (from exercise 02, step 1)", "x in step 2"}
	expect.DeepEqual(t, "the tests in exercise 3's ladder", describe(Of(&third)), want)
	if got := len(third.Tests); got != 2 {
		t.Errorf("Of changed its input: the exercise now has %d graded tests, want its own 2", got)
	}
}

func TestALadderFollowsATeachersChangesOfTheGradedTests(t *testing.T) {
	e := lab.Exercise{
		Tests: tests("added", "kept"),
		Steps: []lab.Step{{Tests: []string{"kept"}}, {Tests: []string{"removed"}}},
	}
	want := []string{"kept in step 1", "added in step 2"}
	expect.DeepEqual(t, "the ladder after a teacher removed step 2's test and added one without a step", describe(Of(&e)), want)
}

func TestAStepIsFoundInAReadmeWithWindowsLineEndings(t *testing.T) {
	const readme = "# Title\r\n\r\n### 12. Count\r\n### 2. Count\r\n"
	if got := (Step{Number: 2, Title: "Count"}).Line(readme); got != 4 {
		t.Errorf("in the README %q, step 2's heading is found in line %d, want 4", readme, got)
	}
}
