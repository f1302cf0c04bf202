// Package usercache keeps tests, and the programs that they start, out of the user's cache folder.
//
// Go's own caches stay where they are, because a test that compiles code would otherwise take minutes.
package usercache

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"testing"
)

// goFolders returns the locations of Go's files. They are read once, before any test has changed the home folder.
var goFolders = sync.OnceValues(func() (folders map[string]string, err error) {
	out, err := exec.Command("go", "env", "-json", "GOCACHE", "GOENV", "GOMODCACHE", "GOPATH").Output()
	if err != nil {
		return nil, fmt.Errorf("asking Go for its caches: %w", err)
	}
	err = json.Unmarshal(out, &folders)
	return folders, err
})

// redirect uses setenv to make [os.UserCacheDir] return a path in folder.
func redirect(folder string, setenv func(name, value string)) error {
	folders, err := goFolders()
	if err != nil {
		return err
	}
	for name, value := range folders {
		setenv(name, value)
	}

	switch runtime.GOOS {
	case "windows":
		setenv("LocalAppData", folder)
	case "darwin":
		setenv("HOME", folder)
	default:
		setenv("XDG_CACHE_HOME", folder)
	}
	return nil
}

// Replace gives the test an empty cache folder. The test must not be parallel.
func Replace(t *testing.T) {
	t.Helper()
	if err := redirect(t.TempDir(), t.Setenv); err != nil {
		t.Fatal(err)
	}
}

// Run runs a package's tests with one temporary cache folder, and returns the exit status. Call it from TestMain.
func Run(m *testing.M) int {
	folder, err := os.MkdirTemp("", "raftarium-test-cache")
	if err == nil {
		defer os.RemoveAll(folder)
		err = redirect(folder, func(name, value string) { os.Setenv(name, value) })
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return m.Run()
}
