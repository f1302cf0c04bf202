//go:build !js

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"time"
)

// parentPollInterval is how often to check that `go run` is still alive.
const parentPollInterval = 200 * time.Millisecond

// stopWithGoRun arranges to call stop when the `go run` that started this program exits. Scripts and editors signal
// only that process, and it doesn't forward the signal. A prebuilt binary is allowed to outlive its parent, for example
// under nohup.
func stopWithGoRun(stop func()) {
	if !startedByGoRun(os.Args[0]) {
		return
	}
	parent := os.Getppid()
	go func() {
		if waitForParent(parent) == nil {
			stop()
		}
	}()
}

// The directories that `go run` starts programs from.
var (
	// temporaryFolder matches paths like /tmp/go-build1234/b001/exe.
	temporaryFolder = regexp.MustCompile(`/go-build\d+/b\d+/exe$`)
	// cacheFolder matches a build cache directory, which is named after a SHA-256 hash.
	cacheFolder = regexp.MustCompile(`/[0-9a-f]{2}/[0-9a-f]{64}-d$`)
)

// startedByGoRun reports whether the path program looks like a `go run` executable.
func startedByGoRun(program string) bool {
	folder := filepath.ToSlash(filepath.Dir(program))
	return temporaryFolder.MatchString(folder) || cacheFolder.MatchString(folder)
}

func waitForParent(parent int) error {
	if runtime.GOOS == "windows" { // on Windows, an orphan's parent ID doesn't change
		process, err := os.FindProcess(parent)
		if err == nil {
			_, err = process.Wait()
		}
		return err
	}
	for os.Getppid() == parent {
		time.Sleep(parentPollInterval)
	}
	return nil
}
