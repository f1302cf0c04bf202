package grade

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

func TestThePageShowsTheCausesOfAViolation(t *testing.T) {
	slow.Test(t, "builds two programs")
	const name = "01-election"
	dir := submit(t, "twice", map[string]int{name: 1}, replace(t, "election.go", " && (n.vote == raft.None || n.vote == from)", ""))
	all, notes := noted(t, Options{Dirs: []string{dir}, Exercises: []string{name}, Seeds: []uint64{1}, Scenarios: t.TempDir(), Pictures: true})
	var page strings.Builder
	if err := WriteHTML(&page, all); err != nil || len(notes) > 0 {
		t.Fatal(err, notes)
	}
	violated := slices.DeleteFunc(all[0].Tests, func(r Test) bool { return r.Violation == 0 })
	for _, r := range violated {
		if !strings.Contains(r.Pictures.SpaceTime, "election safety") || !strings.HasSuffix(r.Drawn, ".svg") {
			t.Errorf("%s has the picture %q in %q", r.Name, r.Pictures.SpaceTime, r.Drawn)
		}
	}
	if n := strings.Count(page.String(), `src="data:image/svg`); n == 0 || n != len(violated) {
		t.Errorf("the page has %d pictures for %d violations", n, len(violated))
	}
}
