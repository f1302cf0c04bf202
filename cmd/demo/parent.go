//go:build !js

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"time"
)

// parentCheck is the interval at which the demo checks that `go run` is still there.
const parentCheck = 200 * time.Millisecond

// stopWithGoRun calls stop when the `go run` that started this program has ended. Scripts and editors
// stop only that process, and it does not pass the signal on. A demo that was built as a file may outlive
// its parent, for example under nohup.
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

// The folders from which `go run` starts a program.
var (
	// temporaryFolder is like /tmp/go-build1234/b001/exe.
	temporaryFolder = regexp.MustCompile(`/go-build\d+/b\d+/exe$`)
	// cacheFolder is in the build cache, and has a SHA-256 hash in its name.
	cacheFolder = regexp.MustCompile(`/[0-9a-f]{2}/[0-9a-f]{64}-d$`)
)

// startedByGoRun reports whether the path of a program is one that `go run` chooses.
func startedByGoRun(program string) bool {
	folder := filepath.ToSlash(filepath.Dir(program))
	return temporaryFolder.MatchString(folder) || cacheFolder.MatchString(folder)
}

func waitForParent(parent int) error {
	if runtime.GOOS == "windows" { // an orphan keeps the ID of its parent there
		process, err := os.FindProcess(parent)
		if err == nil {
			_, err = process.Wait()
		}
		return err
	}
	for os.Getppid() == parent {
		time.Sleep(parentCheck)
	}
	return nil
}
