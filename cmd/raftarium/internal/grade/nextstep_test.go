package grade

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/slow"
)

// The first graded test of exercise 5 belongs to step 7.
func TestAPageNamesTheStepOfNext(t *testing.T) {
	slow.Test(t, "builds two programs")
	const exercise = "05-snapshots"
	const compacted = "if p.next < n.first() {"
	all := grade(t, Options{Exercises: []string{exercise}, Feedback: true, Dirs: []string{
		submit(t, "idle", map[string]int{exercise: 4}, nil),
		submit(t, "never-sends", map[string]int{exercise: 5}, replace(t, "replication.go", compacted, "if false {")),
	}})
	for i, step := range []int{1, 5} {
		want := []string{fmt.Sprintf("belongs to step %d ", step), "<pre>go run ./tests/exercises/05-snapshots next</pre>", "<pre>In the test "}
		expectParts(t, pageOf(t, &all[i]), want, nil)
	}
}
