package course

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

func TestTheTryCommandUsesOnlyTheSubmittedFiles(t *testing.T) {
	l := newLearner(t) // the teacher's folder has the skeleton
	folder := t.TempDir()
	file := filepath.Join(folder, "mine.go")
	if err := os.WriteFile(file, []byte(ownRaft), 0o666); err != nil {
		t.Fatalf("writing the submission: %v", err)
	}
	t.Setenv(lab.SubmissionVariable, folder)
	t.Setenv(lab.FolderVariable, l.dir)

	expect.Equal(t, "needsStart for a submitted solution, while the teacher's folder has the skeleton", l.needsStart(), false)
	if code, err := examineCode(l.dir, l.exercise.Name); err != nil || !slices.Equal(code.sources, []string{file}) {
		t.Errorf("examineCode returns the files %v and the error %v, want only the submitted %s", code.sources, err, file)
	}

	expect.Contains(t, "the error of start on a submission", fmt.Sprint(start(l.exercise, startOptions{force: true}, io.Discard)), "own copy of the course")
	expect.Contains(t, "the error of watch on a submission", fmt.Sprint(l.watch(t.Context())), "own copy of the course")
	if !readVersion(l.dir).isSkeleton(l.exercise.Name) {
		t.Error("start or watch has written into the teacher's folder, want its skeleton unchanged")
	}

	// A weaker submission after a better one isn't a regression.
	l.next(lines("alice"), 2, "none")
	l.next(lines("bob"), 0, "none")

	t.Chdir(folder)
	if got := exerciseFolder(l.exercise.Name); got != l.dir {
		t.Errorf("in the submission's directory, exerciseFolder returns %q, want the teacher's folder %q", got, l.dir)
	}
}
