//go:build slow

package handout

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func TestTheFinalePassesWithTheReference(t *testing.T) {
	slow.Test(t, "runs a real cluster for ten seconds")
	s := student{t: t, dir: write(t, 7, 9), bin: t.TempDir()}
	s.build("finale")
	s.fails("finale", 1, "finale start", "test")
	s.passes("finale", "start", "--from", "reference")

	s.build("finale")
	s.passes("finale", "run", "--for", "2s")
	out, status := s.run("finale", "test")
	expect.Equal(t, "the exit status of `finale test`", status, 0)
	expect.Contains(t, "the output of `finale test`", out, "is there exactly once")
}

func TestAHandoutNamesOnlyItsOwnSolutions(t *testing.T) {
	solution := regexp.MustCompile(`\]\((reference[^)]*)\)|(\S+) start --from reference`)
	for want, with := range map[string][]int{
		"": nil,
		"reference/02-replication 03-persistence":                          {2},
		"reference/05-snapshots 08-reads reference/07-exactly-once finale": {7, 5},
	} {
		w := writer{root: root, dir: t.TempDir(), options: options{solutions: with, last: wholeCourse}}
		w.writeCourseReadme()
		readme, err := os.ReadFile(filepath.Join(w.dir, courseReadme))
		if err != nil {
			t.Fatalf("reading the handout's README: %v", err)
		}
		var named []string
		for _, match := range solution.FindAllStringSubmatch(string(readme), -1) {
			named = append(named, match[1]+strings.TrimPrefix(match[2], "./tests/exercises/"))
		}
		if got := strings.Join(named, " "); got != want {
			t.Errorf("with the solutions %v, the README's links to solutions and its exercises with `start --from reference` are %q, want %q", with, got, want)
		}
	}
}
