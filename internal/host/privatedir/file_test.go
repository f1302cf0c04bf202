package privatedir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
)

func mustWriteNew(t *testing.T, path, text string) string {
	t.Helper()
	file, err := WriteNew(path, []byte(text))
	if err != nil {
		t.Fatalf("writing %q to %s: %v", text, path, err)
	}
	return file
}

func TestANewFileReplacesNoEarlierOne(t *testing.T) {
	const files = 120
	usual := filepath.Join(t.TempDir(), "hunt-1.raft")
	paths := make([]string, files)
	for i := range paths {
		paths[i] = mustWriteNew(t, usual, fmt.Sprint(i))
	}

	expect.Equal(t, "the first file", paths[0], usual)
	expect.Equal(t, "the second file", filepath.Base(paths[1]), "hunt-1-2.raft")
	for i, path := range paths {
		text, _ := os.ReadFile(path)
		expect.Equal(t, "the contents of "+path, string(text), fmt.Sprint(i))
	}
	expect.Equal(t, "the file for the second text, when it's written again", mustWriteNew(t, usual, "1"), paths[1])
}

func TestANewFileFollowsNoLink(t *testing.T) {
	dir := t.TempDir()
	missing := filepath.Join(dir, "missing")
	sameText := mustWriteNew(t, filepath.Join(dir, "same"), "text")
	testdir.Link(t, missing, filepath.Join(dir, "a.raft"))
	testdir.Link(t, sameText, filepath.Join(dir, "a-2.raft"))

	file := mustWriteNew(t, filepath.Join(dir, "a.raft"), "text")

	expect.Equal(t, "the file", filepath.Base(file), "a-3.raft")
	_, err := os.Stat(missing)
	expect.Equal(t, "the dangling link's target is still missing", errors.Is(err, fs.ErrNotExist), true)
}
