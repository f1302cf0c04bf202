package course

import (
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/usercache"
	"raftarium/tests/exercises/lab"
)

// The commands start and next keep checkpoints in the cache folder.
func TestMain(m *testing.M) { os.Exit(usercache.Run(m)) }

func TestOnlyTheFirstFailureHasDetails(t *testing.T) {
	results := []lab.Result{
		{Name: "a", Points: 1, Of: 1, Passed: true},
		{Name: "b", Of: 1, Reason: "first reason"},
		{Name: "c", Of: 1, Reason: "second reason"},
	}
	for _, c := range []struct {
		name     string
		exercise string
		selected bool
		all      bool // all failures have details
	}{
		{"whole exercise", "01-election", false, false},
		{"selected tests all have details", "01-election", true, true},
		{"seeded bugs all have details", "10-find-the-bug", false, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			var b strings.Builder
			if err := printResults(&b, &lab.Exercise{Name: c.exercise}, results, nil, c.selected, nil); err != nil {
				t.Fatalf("printing the results of %s: %v", c.exercise, err)
			}
			text := b.String()
			expect.Contains(t, "the report", text, "first reason", "FAIL   0/1   c")
			if want := "1 of 3 points\n"; !strings.HasSuffix(text, want) {
				t.Errorf("want %q at the end of the report, got:\n%s", want, text)
			}
			for part, want := range map[string]bool{"second reason": c.all, "add --tests c\n": !c.all} {
				if got := strings.Contains(text, part); got != want {
					t.Errorf("the report contains %q: got %t, want %t:\n%s", part, got, want, text)
				}
			}
		})
	}
}

func TestCheckShowsNoFailureForATestThatCouldNotBeGraded(t *testing.T) {
	results := []lab.Result{
		{Name: "a", What: "it leads", Points: 1, Of: 1, Passed: true},
		{Name: "b", Of: 2, NotGraded: 2, Reason: "run them again"},
	}
	var out strings.Builder
	if err := printResults(&out, &lab.Exercise{Name: "01-election"}, results, nil, false, nil); err != nil {
		t.Fatalf("printing the results: %v", err)
	}
	const want = `ok     1/1   a: it leads
?      -/2   b could not be graded
1 of 1 point; 2 more could not be graded: run them again
`
	if out.String() != want {
		t.Errorf("with test a passed and test b not graded, got the report\n%swant\n%s", &out, want)
	}
}
