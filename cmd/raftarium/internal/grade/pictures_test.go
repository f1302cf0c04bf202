package grade

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func TestThePageShowsTheCausesOfAViolation(t *testing.T) {
	slow.Test(t, "builds two programs")
	const name = "01-election"
	dir := submit(t, "twice", map[string]int{name: 1}, replace(t, "election.go", " && (n.vote == raft.None || n.vote == from)", ""))
	all, notes := gradeWithNotes(t, Options{Dirs: []string{dir}, Exercises: []string{name}, Seeds: []uint64{1}, Scenarios: t.TempDir(), Pictures: true})
	var page strings.Builder
	expect.Len(t, "the grader's problems", notes, 0)
	if err := writeClassReport(&page, review{all: all}); err != nil {
		t.Fatalf("writing the page: %v", err)
	}
	violated := slices.DeleteFunc(all[0].Tests, func(r Test) bool { return r.Violation == 0 })
	for _, r := range violated {
		expect.Contains(t, "the picture of "+r.Name, r.Pictures.SpaceTime, "election safety")
		if !strings.HasSuffix(r.Drawn, ".svg") {
			t.Errorf("the picture of %s is saved as %q, want an .svg file", r.Name, r.Drawn)
		}
	}
	expect.Equal(t, "some test finds a violation in a Raft that votes twice", len(violated) > 0, true)
	expect.Equal(t, "pictures on the page, one per violation", strings.Count(page.String(), `src="data:image/svg`), len(violated))
}
