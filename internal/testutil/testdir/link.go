package testdir

import (
	"os"
	"runtime"
	"testing"
)

// Link creates name as a symlink to target. On Windows, where ordinary users may lack permission, a failure skips the
// test.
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
