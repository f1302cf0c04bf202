package testdir

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
)

// CopyOfProgram puts the running test program into a new folder under the name of another command, and returns
// its path. On Windows, that is a real copy with the ending .exe. Elsewhere it is a link.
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
