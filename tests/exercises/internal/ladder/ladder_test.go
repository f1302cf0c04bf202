package ladder

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/tests/exercises/lab"
)

func tests(names ...string) (list []lab.Test) {
	for _, name := range names {
		list = append(list, lab.Test{Name: name})
	}
	return list
}

// describe returns "NAME STEP" for each rung, and adds the origin of an earlier check.
func describe(l *Ladder) (list []string) {
	for _, r := range l.Rungs {
		text := fmt.Sprintf("%s %d", r.Test.Name, r.Step.Number)
		if r.Origin != r.Step {
			text += fmt.Sprintf(" from %s/%d", r.Origin.Exercise, r.Origin.Number)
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

	want := []string{"y 1", "a 1", "ex1-a 2 from 01/2", "ex2-a 2 from 02/1", "x 2"}
	if got := describe(Of(&third)); !slices.Equal(got, want) {
		t.Errorf("got the tests and their steps %q, want %q", got, want)
	}
	if got := len(third.Tests); got != 2 {
		t.Errorf("the exercise now has %d graded tests, want its own 2", got)
	}
}

func TestALadderFollowsATeachersChangesOfTheGradedTests(t *testing.T) {
	e := lab.Exercise{
		Tests: tests("added", "kept"),
		Steps: []lab.Step{{Tests: []string{"kept"}}, {Tests: []string{"removed"}}},
	}
	if got, want := describe(Of(&e)), []string{"kept 1", "added 2"}; !slices.Equal(got, want) {
		t.Errorf("got the tests and their steps %q, want %q", got, want)
	}
}

func TestAStepIsFoundInAReadmeWithWindowsLineEndings(t *testing.T) {
	const readme = "# Title\r\n\r\n### 12. Count\r\n### 2. Count\r\n"
	if got := (Step{Number: 2, Title: "Count"}).Line(readme); got != 4 {
		t.Errorf("the heading of step 2 is found in line %d, want 4", got)
	}
}
