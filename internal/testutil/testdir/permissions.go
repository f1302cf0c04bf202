package testdir

import (
	"io/fs"
	"os"
	"testing"
)

// Permissions returns a file's or folder's permission bits.
func Permissions(t testing.TB, name string) fs.FileMode {
	t.Helper()
	info, err := os.Stat(name)
	if err != nil {
		t.Fatal(err)
	}
	return info.Mode().Perm()
}

// Chmod changes a file's or folder's permissions until the test ends, so that the test's folders can still be removed.
func Chmod(t testing.TB, name string, mode fs.FileMode) {
	t.Helper()
	before := Permissions(t, name)
	if err := os.Chmod(name, mode); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := os.Chmod(name, before); err != nil {
			t.Error(err)
		}
	})
}
