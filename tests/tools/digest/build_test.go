//go:build slow || platforms

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// build builds this program, and returns its path. settings are variables for the go command.
func build(t *testing.T, settings []string, flags ...string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), "digest.exe")
	args := append([]string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", program}, flags...)
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Env = append(os.Environ(), settings...)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("building with %q: %v\n%s", settings, err, out)
	}
	return program
}

// output runs a program, and returns what it has printed.
func output(t *testing.T, program string, args ...string) (string, error) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("running %s: %w\n%s", filepath.Base(program), err, out)
	}
	return string(out), err
}

// require returns the path of a program. If the program is missing, require skips the test, or fails
// it if the environment variable is 1.
func require(t *testing.T, program, variable string) string {
	t.Helper()
	path, err := exec.LookPath(program)
	if err == nil {
		return path
	}
	if os.Getenv(variable) == "1" {
		t.Fatalf("%s=1, but there is no %s: %v", variable, program, err)
	}
	t.Skipf("there is no %s (%s=1 makes that an error)", program, variable)
	return ""
}

// wantNativeDigests runs a build for another platform, and compares its digests with those of this platform.
func wantNativeDigests(t *testing.T, program string, args ...string) {
	t.Helper()
	want, err := output(t, build(t, nil))
	if err != nil {
		t.Fatalf("computing this platform's digests: %v", err)
	}
	if n := strings.Count(want, "digest"); n < 6 {
		t.Fatalf("this platform prints %d digests, want at least 6:\n%s", n, want)
	}

	got, err := output(t, program, args...)
	if err != nil {
		t.Fatalf("computing the other platform's digests: %v", err)
	}
	if got != want {
		t.Errorf("got the digests:\n%swant, as on %s/%s:\n%s", got, runtime.GOOS, runtime.GOARCH, want)
	}
}
