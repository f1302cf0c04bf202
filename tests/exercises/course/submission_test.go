package course

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/tests/exercises/lab"
)

func TestUnderTryOnlyTheFilesOfTheSubmissionCount(t *testing.T) {
	l := newLearner(t) // the teacher's folder has the skeleton
	folder := t.TempDir()
	file := filepath.Join(folder, "mine.go")
	if err := os.WriteFile(file, []byte(ownRaft), 0o666); err != nil {
		t.Fatal(err)
	}
	t.Setenv(lab.SubmissionVariable, folder)
	t.Setenv(lab.FolderVariable, l.dir)

	if l.needsStart() {
		t.Error("next says that the submission is not begun")
	}
	if code, err := examineCode(l.dir, l.exercise.Name); err != nil || !slices.Equal(code.sources, []string{file}) {
		t.Errorf("got the files %v and the error %v, want %s", code.sources, err, file)
	}

	for _, err := range []error{start(l.exercise, startOptions{force: true}, io.Discard), l.watch(t.Context())} {
		if err == nil || !strings.Contains(err.Error(), "own copy of the course") {
			t.Errorf("got the error %v, want a refusal", err)
		}
	}
	if !readVersion(l.dir).isSkeleton(l.exercise.Name) {
		t.Error("start has written into the teacher's folder")
	}

	l.next(lines("alice"), 2, "")
	l.next(lines("bob"), 0, "")

	t.Chdir(folder)
	if got := exerciseFolder(l.exercise.Name); got != l.dir {
		t.Errorf("outside the source, got the folder %q, want %q", got, l.dir)
	}
}
