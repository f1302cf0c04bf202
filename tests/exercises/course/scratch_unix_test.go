//go:build unix

package course

import (
	"io"
	"os"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/lab"
)

func TestFailedRunsAreKeptInAPrivateFolder(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	folder := lab.Scratch("raftarium-check", "work")
	if err := os.Mkdir(folder, 0o755); err != nil {
		t.Fatalf("creating the folder as earlier releases did: %v", err)
	}
	results := []lab.Result{{Name: "first", Seed: 1, Scenario: "wait 1s\n"}}

	keepScenarios(&lab.Exercise{Name: "01-election"}, "work", results, io.Discard)

	expect.Contains(t, "the command that replays the run", results[0].Replay, folder)
	expect.Equal(t, "the folder's permissions", testdir.Permissions(t, folder), 0o700)
}
