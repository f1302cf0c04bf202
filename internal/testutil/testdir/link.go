package testdir

import (
	"os"
	"runtime"
	"testing"
)

// Link creates name as a symbolic link to target. On Windows, where an ordinary user may not do that,
// a failure skips the test.
func Link(t testing.TB, target, name string) {
	t.Helper()
	err := os.Symlink(target, name)
	if err == nil {
		_, err = os.Readlink(name) // Wine reports success, but creates nothing
	}
	if err != nil && runtime.GOOS == "windows" {
		t.Skip("this user of Windows cannot create symbolic links")
	}
	if err != nil {
		t.Fatal(err)
	}
}
