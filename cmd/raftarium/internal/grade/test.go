package grade

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// Test is the result of one test.
type Test struct {
	Exercise string `json:"exercise"`
	lab.Result

	repro      *repro // nil if the student cannot reproduce the failure
	forStudent string // if set, replaces Reason in the feedback
}

// score formats the test's score, noting any credit for steps.
func (t *Test) score() string {
	text := score(t.Points, t.Of, t.NotGraded)
	if t.Credit > 0 {
		text += ", as credit for completed steps"
	}
	return text
}

// panics reports whether the code under test panicked. Only the violation's text records this.
func (t *Test) panics() bool {
	return t.Property == check.Contract && strings.Contains(t.Reason, ": panic")
}

// hasOwnFailure reports whether the test was graded and failed, and not just because another test did.
func (t *Test) hasOwnFailure() bool { return !t.Passed && t.NotGraded == 0 && t.BlockedBy == "" }

// studentsRun returns the failure that the student can reproduce, or the graded result if there is none.
func (t *Test) studentsRun() *lab.Result {
	if t.repro != nil {
		return &t.repro.Result
	}
	return &t.Result
}

// rank is the main sort key for failures. Those that the student's own check also shows come first.
func (t *Test) rank() int {
	switch {
	case t.NotGraded > 0:
		return 4
	case t.BlockedBy != "":
		return 3
	case t.repro == nil:
		return 2
	case t.repro.extraSeed:
		return 1
	}
	return 0
}

// describe returns the fields that the feedback page and the class report share.
func (t *Test) describe(clean func(string) string) feedbackTest {
	shown := feedbackTest{
		Name: t.Name, Score: t.score(), What: t.What, Section: t.Section,
		NotGraded: t.NotGraded > 0, Reason: t.Reason, Pictures: publicPictures(&t.Result, clean),
	}
	shown.Report = publicReport(t.Details(), clean)
	if len(shown.Pictures) > 0 {
		shown.Small = clean(t.Small)
	}
	return shown
}

// forTeacher describes the graded run, with nothing redacted.
func (t *Test) forTeacher() feedbackTest {
	shown := t.describe(func(text string) string { return text })
	shown.Graded = &t.Result
	return shown
}

func (t *Test) feedback(clean func(string) string) feedbackTest {
	shown := t.describe(clean)
	switch {
	case t.repro != nil:
		shown.Report = publicReport(t.repro.Details(), clean)
		shown.Command = t.repro.command
		shown.HasRun = t.repro.Scenario != "" || t.repro.Replay != ""
		shown.Folder = "your handout"
		if !isExercise(t.Exercise) {
			shown.Folder = "your lab's folder"
		}
		if t.repro.Limit != "" {
			shown.Note = "The grader may have used a lower " + t.repro.Limit + " limit than this command does."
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
