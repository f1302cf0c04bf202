package testdir

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

// CopyOfProgram places the running test binary in a new directory under the given command name, and returns its path.
// It's a copy with an .exe extension on Windows, and a symlink elsewhere.
func CopyOfProgram(t testing.TB, name string) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), name)
	if runtime.GOOS != "windows" {
		Link(t, self, path)
		return path
	}

	code, err := os.ReadFile(self)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path+".exe", code, 0o700); err != nil {
		t.Fatal(err)
	}
	return path + ".exe"
}
