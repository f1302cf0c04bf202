// Package testdir provides temporary directories for tests that compile code.
//
// Go's build cache only reuses a package at the same path, but t.TempDir returns a new path every time. Our directories
// also start empty, but reuse their paths across tests and runs.
package testdir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// Make creates an empty directory for the caller's exclusive use. Once the caller removes it, later calls with the same
// name can reuse its path.
func Make(name string) (string, error) {
	for number := 1; ; number++ {
		dir := filepath.Join(os.TempDir(), fmt.Sprintf("raftarium-test-%s-%d", name, number))
		if err := os.Mkdir(dir, 0o700); !errors.Is(err, fs.ErrExist) {
			return dir, err
		}
	}
}

// For is like Make, but removes the directory when the test ends.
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
