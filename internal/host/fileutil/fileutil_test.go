package fileutil_test

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"raftarium/internal/host/fileutil"
	"raftarium/internal/testutil/expect"
)

func TestOnlyReplaceOverwritesAFile(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "a")
	contents := func() string {
		data, _ := os.ReadFile(name)
		return string(data)
	}
	expect.Equal(t, "the first Create", fileutil.Create(name, strings.NewReader("one"), 0o600), nil)

	err := fileutil.Create(name, strings.NewReader("two"), 0o600)
	expect.Equal(t, "the second Create finds the file", errors.Is(err, fs.ErrExist), true)
	expect.Equal(t, "the contents after Create", contents(), "one")

	expect.Equal(t, "Replace", fileutil.Replace(name, []byte("three")), nil)
	expect.Equal(t, "the contents after Replace", contents(), "three")
	entries, _ := os.ReadDir(dir)
	expect.Equal(t, "the number of files", len(entries), 1)
}

func TestCreateLeavesNoPartialFile(t *testing.T) {
	name := filepath.Join(t.TempDir(), "a")
	err := fileutil.Create(name, iotest.ErrReader(io.ErrClosedPipe), 0o600)
	expect.Equal(t, "Create returns the read error", errors.Is(err, io.ErrClosedPipe), true)
	_, err = os.Stat(name)
	expect.Equal(t, "the file is gone", errors.Is(err, fs.ErrNotExist), true)
}

func TestUpwardEndsAtTheTop(t *testing.T) {
	dir := filepath.Join("a", "b")
	expect.DeepEqual(t, "the folders from a/b", slices.Collect(fileutil.Upward(dir)), []string{dir, "a", "."})
}
