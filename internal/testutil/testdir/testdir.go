// Package testdir provides temporary folders for tests that compile code in them.
//
// Go reuses a compiled package only at the same path, and t.TempDir has a new path each time. The folders
// of this package are just as empty, but their paths repeat from test to test and from run to run.
package testdir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// Make creates an empty folder that only the caller uses, and returns its path. Once the caller has
// removed the folder, the next call with the same name returns that path again.
func Make(name string) (string, error) {
	for number := 1; ; number++ {
		dir := filepath.Join(os.TempDir(), fmt.Sprintf("raftarium-test-%s-%d", name, number))
		if err := os.Mkdir(dir, 0o700); !errors.Is(err, fs.ErrExist) {
			return dir, err
		}
	}
}

// For is like Make, and removes the folder at the end of the test.
func For(t testing.TB, name string) string {
	t.Helper()
	dir, err := Make(name)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})
	return dir
}
