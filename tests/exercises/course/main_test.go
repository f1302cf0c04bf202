package course

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

func TestOnlyTheFirstFailureHasDetails(t *testing.T) {
	results := []lab.Result{
		{Name: "a", Points: 1, Of: 1, Passed: true},
		{Name: "b", Of: 1, Reason: "first reason"},
		{Name: "c", Of: 1, Reason: "second reason"},
	}
	for _, c := range []struct {
		exercise string
		selected bool
		all      bool // all failures have details
	}{
		{"01-election", false, false},
		{"01-election", true, true},
		{"10-find-the-bug", false, true},
	} {
		var b strings.Builder
		if err := printResults(&b, &lab.Exercise{Name: c.exercise}, results, c.selected, nil); err != nil {
			t.Fatalf("printing the results of %s: %v", c.exercise, err)
		}
		text := b.String()
		what := fmt.Sprintf("report of %s, selected tests %t", c.exercise, c.selected)
		expect.Contains(t, what, text, "first reason", "FAIL   0/1   c")
		if want := "1 of 3 points\n"; !strings.HasSuffix(text, want) {
			t.Errorf("%s: want %q at the end, got:\n%s", what, want, text)
		}
		expect.Equal(t, what+": explains the second failure", strings.Contains(text, "second reason"), c.all)
		expect.Equal(t, what+": suggests --tests c", strings.Contains(text, "add --tests c\n"), !c.all)
	}
}

func TestCheckShowsNoFailureForATestThatCouldNotBeGraded(t *testing.T) {
	results := []lab.Result{
		{Name: "a", What: "it leads", Points: 1, Of: 1, Passed: true},
		{Name: "b", Of: 2, NotGraded: 2, Reason: "run them again"},
	}
	var out strings.Builder
	if err := printResults(&out, &lab.Exercise{Name: "01-election"}, results, false, nil); err != nil {
		t.Fatalf("printing the results: %v", err)
	}
	const want = `ok     1/1   a: it leads
?      -/2   b could not be graded
1 of 1 point; 2 more could not be graded: run them again
`
	if out.String() != want {
		t.Errorf("got the report\n%swant\n%s", &out, want)
	}
}
