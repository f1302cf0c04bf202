package grade

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// Test is the result of one test.
type Test struct {
	Exercise string `json:"exercise"`
	lab.Result

	repeat     *repeat // nil if the student cannot repeat the failure
	forStudent string  // replaces Reason in the feedback, or is ""
}

// score describes the points of the test, and says why a failed one has any.
func (t *Test) score() string {
	text := score(t.Points, t.Of, t.NotGraded)
	if t.Credit > 0 {
		text += ", as credit for the steps"
	}
	return text
}

// panics reports whether the simulation has stopped a machine at a panic. Only the text of a violation says so.
func (t *Test) panics() bool {
	return t.Property == check.Contract && strings.Contains(t.Reason, ": panic")
}

// rank orders the failures on a page of feedback, from the lowest rank on. The page begins with those that the
// student's check shows too, and among them with undone, at which `next` stops. undone may be nil.
func (t *Test) rank(undone *course.Undone) int {
	switch {
	case t.NotGraded > 0:
		return 3
	case t.repeat == nil:
		return 2
	case t.repeat.furtherSeed:
		return 1
	case undone != nil && t.Name == undone.Result.Name:
		return -1
	}
	return 0
}

func (t *Test) feedback(clean func(string) string) feedbackTest {
	shown := feedbackTest{
		Name: t.Name, Score: t.score(), What: t.What, Section: t.Section,
		NotGraded: t.NotGraded > 0, Reason: t.Reason, Pictures: publicPictures(&t.Result, clean),
	}
	shown.Report = publicReport(t.Details(), clean)
	if len(shown.Pictures) > 0 {
		shown.Small = clean(t.Small)
	}

	switch {
	case t.repeat != nil:
		shown.Report = publicReport(t.repeat.Details(), clean)
		shown.Command = t.repeat.command
		shown.HasRun = t.repeat.Scenario != "" || t.repeat.Replay != ""
		shown.Folder = "your handout"
		if !isExercise(t.Exercise) {
			shown.Folder = "the folder of your lab"
		}
		if t.repeat.Limit != "" {
			shown.Note = "The grader may have had a lower limit of " + t.repeat.Limit + " than this command has."
		}
	case t.Seed != 0 && t.NotGraded == 0 && !hasKind(t.Exercise, syllabus.Bugs):
		shown.Note = "There is no command for this failure, because it appeared only with one of your teacher's secret seeds."
	}
	return shown
}

func (t *Test) forGradescope() gradescopeTest {
	test := gradescopeTest{Name: t.Exercise + ": " + t.Name, Score: t.Points, MaxScore: t.Of, Status: "failed", OutputFormat: plainFormat}
	switch {
	case t.Passed:
		test.Status = "passed"
		test.Output = "Passed: " + t.What
	case t.NotGraded > 0:
		test.Name += " (" + notGraded + ")"
		test.Output = t.Reason
	default:
		test.Output = "Expected: " + t.What + "\nFailed: " + t.Reason
	}
	return test
}

func (t *Test) junitText() string {
	if t.BlockedBy != "" {
		return t.score()
	}
	return fmt.Sprintf("%s\nseed %d\n%s\n%s", t.score(), t.Seed, strings.TrimSpace(t.Replay+"\n"+t.Offer()), t.Scenario)
}
