//go:build unix

package nonroot

import (
	"os"
	"syscall"
	"testing"
)

// nobody is the customary ID of the user without privileges.
const nobody = 65534

// Become gives up root's privileges, if the process has them, until the test ends. It also gives the test a new, empty
// [os.TempDir]. Call it before t.TempDir.
//
// The change affects the whole process, so the test can't be parallel. The test may also lose its working directory,
// and access to the checkout and Go's caches, so it shouldn't read testdata or build anything.
func Become(t *testing.T) {
	t.Helper()
	parent := os.TempDir()
	if os.Geteuid() == 0 {
		parent = "/tmp" // root's TMPDIR may be private
		t.Setenv("GOTMPDIR", "")
		t.Chdir(parent) // a later t.Chdir must be able to return here
		setUser(t, nobody)
		t.Cleanup(func() { setUser(t, 0) })
	}

	temp, err := os.MkdirTemp(parent, "raftarium-test")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := os.RemoveAll(temp); err != nil {
			t.Error(err)
		}
	})
	t.Setenv("TMPDIR", temp)
}

// setUser changes only the effective user, so that the process can become root again.
func setUser(t *testing.T, user int) {
	t.Helper()
	if err := syscall.Seteuid(user); err != nil {
		t.Fatalf("becoming user %d: %v", user, err)
	}
}
