package grade

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
)

// failureOf returns a failed result whose reason shows where a report prints it.
func failureOf(test string) lab.Result {
	return lab.Result{Name: test, Of: 1, Seed: 1, Reason: "«" + test + "»"}
}

var markedReason = regexp.MustCompile(`«(.+?)»`)

// printedFailures returns the tests whose reasons each of the three reports prints, in order.
func printedFailures(t rapid.TB, k *task) map[string][]string {
	t.Helper()
	k.repros, _ = findRepros(exerciseRepros(k.exercise, k.results), nil, nil) // without secret seeds, nothing can fail
	all := []Submission{{Name: "ann"}}
	all[0].add(k)

	var terminal, class strings.Builder
	WriteText(&terminal, all)
	if err := writeClassReport(&class, review{all: all}); err != nil {
		t.Fatalf("writing the class report: %v", err)
	}
	overview, details, _ := strings.Cut(class.String(), "<h2>Details")
	return map[string][]string{
		"the terminal":                captures(markedReason, terminal.String()),
		"the feedback page":           captures(markedReason, pageOf(t, &all[0])),
		"the class report's overview": captures(markedReason, overview),
		"the class report's details":  captures(markedReason, details),
	}
}

func TestAllReportsBeginWithTheSameFailureAndPrintItOnce(t *testing.T) {
	exams := slices.DeleteFunc(catalog.All(), func(e lab.Exercise) bool { return len(e.Steps) == 0 || len(e.Tests) < 2 })
	properties := []check.Property{"", check.ElectionSafety, check.Progress, check.Contract}
	rapid.Check(t, func(t *rapid.T) {
		exam := &exams[rapid.IntRange(0, len(exams)-1).Draw(t, "exercise")]
		k := task{name: exam.Name, exercise: exam}
		for i, test := range exam.Tests {
			res := failureOf(test.Name)
			res.Passed = i > 0 && rapid.Bool().Draw(t, "passed")
			res.Directed = rapid.Bool().Draw(t, "directed")
			res.Property = rapid.SampledFrom(properties).Draw(t, "property")
			k.results = append(k.results, res)
		}
		if rapid.Bool().Draw(t, "next fails") {
			stop := rapid.SampledFrom(append([]lab.Result{failureOf("a-check")}, k.results...)).Draw(t, "next stops at")
			stop.Passed = false
			k.undone = &course.Undone{Result: stop, Exercise: exam.Number, Step: 1}
		}

		printed := printedFailures(t, &k)

		want := printed["the feedback page"][0]
		for report, tests := range printed {
			if tests[0] != want || slices.Contains(tests[1:], want) {
				t.Errorf("%s prints the failures %q, want %q first and only once", report, tests, want)
			}
		}
	})
}

// In exercise 7, lost-answer shows the damage that step 1 prevents, and the later steps' tests fail for lack of code.
func TestTheFirstFailureIsTheOneThatNextReports(t *testing.T) {
	damage := failureOf("lost-answer")
	damage.Property = check.ExactlyOnce
	exam := &catalog.All()[7]
	later := failureOf(exam.Tests[slices.IndexFunc(exam.Tests, func(test lab.Test) bool { return exam.StepOf(test.Name) > 1 })].Name)
	later.Directed = true

	for _, next := range []lab.Result{damage, later} {
		k := task{name: exam.Name, exercise: exam, results: []lab.Result{damage, later}}
		k.undone = &course.Undone{Result: next, Exercise: 7, Step: exam.StepOf(next.Name)}

		for report, tests := range printedFailures(t, &k) {
			expect.Equal(t, "the first failure in "+report, tests[0], next.Name)
		}
	}
}

// The check votes-once is also a part of the graded test counts-once.
func TestACheckThatFailsLikeAGradedTestIsNotPrintedTwice(t *testing.T) {
	graded := failureOf("counts-once")
	graded.Directed = true
	part := graded
	part.Name = "votes-once"
	k := task{name: election, exercise: &catalog.All()[1], results: []lab.Result{failureOf("many-elections"), graded}}
	k.undone = &course.Undone{Result: part, Exercise: 1, Step: 7, Direct: true}

	printed := printedFailures(t, &k)

	for _, report := range []string{"the terminal", "the feedback page", "the class report's details"} {
		expect.DeepEqual(t, "the failures in "+report, printed[report], []string{"counts-once", "many-elections"})
	}
}
