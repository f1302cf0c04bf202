package catalog_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/syllabus"
)

func TestEachTestBelongsToOneStep(t *testing.T) {
	for _, e := range catalog.All() {
		if !syllabus.Named(e.Name).HasReference() {
			continue
		}
		var inSteps, tests []string
		for _, step := range e.Steps {
			if len(step.Tests) == 0 {
				t.Errorf("%s: the step %q has no test, want at least one", e.Name, step.Title)
			}
			inSteps = append(inSteps, step.Tests...)
		}
		for _, test := range slices.Concat(e.Tests, e.Checks) {
			tests = append(tests, test.Name)
		}

		slices.Sort(inSteps)
		slices.Sort(tests)
		if !slices.Equal(inSteps, tests) {
			t.Errorf("%s: the steps must name each test and check once:\n got %q\nwant %q", e.Name, inSteps, tests)
		}
		for i := 1; i < len(tests); i++ {
			if tests[i] == tests[i-1] {
				t.Errorf("%s: two tests or checks are named %q, want unique names", e.Name, tests[i])
			}
		}
	}
}

func TestChecksHaveNoPoints(t *testing.T) {
	for _, e := range catalog.All() {
		for _, check := range e.Checks {
			if check.Points != 0 {
				t.Errorf("%s: the check %s has %d points, want 0", e.Name, check.Name, check.Points)
			}
		}
	}
}

func TestAnExerciseRepeatsTheChecksOfTheOneThatItBuildsOn(t *testing.T) {
	for _, e := range catalog.All() {
		entry := syllabus.Named(e.Name)
		var got string
		if e.Earlier != nil {
			got = e.Earlier().Name
		}
		if want := entry.Continues + entry.Below; got != want {
			t.Errorf("%s repeats the checks of %q, want %q, as in the syllabus", e.Name, got, want)
		}
	}
}

var stepHeading = regexp.MustCompile(`(?m)^### \d+\. .*$`)

func TestReadmesListTheSameStepsAsTheCode(t *testing.T) {
	overview := readme(t, "")
	for _, e := range catalog.All() {
		var want []string
		for _, step := range ladder.Of(&e).Steps {
			want = append(want, step.Heading())
		}
		if got := stepHeading.FindAllString(readme(t, e.Name), -1); !slices.Equal(got, want) {
			t.Errorf("the README of %s has the steps\n%s\nwant the code's steps\n%s", e.Name, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
		if row := fmt.Sprintf("(%s) | %d | %d |", e.Name, e.Of(), len(want)); len(want) > 0 && !strings.Contains(overview, row) {
			t.Errorf("tests/exercises/README.md lacks a row with %q (folder, points, steps)", row)
		}
	}
}

// readme returns the README of an exercise, or that of the course for "".
func readme(t *testing.T, exercise string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", exercise, "README.md"))
	if err != nil {
		t.Fatalf("reading a README: %v", err)
	}
	return string(text)
}
