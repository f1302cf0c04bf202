package sim

import (
	"flag"
	"runtime"
)

// This file finds out two things about a running test that package testing doesn't tell us.

// isPanicking reports whether a panic is running the calling cleanup function. Package testing marks a panicking test as
// failed only after its cleanups, and recover doesn't work in them, so the stack is the only sign.
func isPanicking() bool {
	var callers [64]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers[:])])
	for {
		frame, more := frames.Next()
		if frame.Function == "runtime.gopanic" {
			return true
		}
		// A deferred function may have recovered from a panic and then called t.Skip, which calls Goexit.
		if frame.Function == "runtime.Goexit" || !more {
			return false
		}
	}
}

// artifactDir returns t's folder for `go test -artifacts`, or "" without that flag. ArtifactDir would then return a
// folder that is deleted when the test ends.
func artifactDir(t TB) string {
	artifacts := flag.Lookup("test.artifacts")
	if artifacts == nil || artifacts.Value.String() != "true" {
		return ""
	}
	if t, ok := t.(interface{ ArtifactDir() string }); ok {
		return t.ArtifactDir()
	}
	return ""
}
