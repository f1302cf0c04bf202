//go:build !js || !viz

package program

import (
	"fmt"
	"path"
	"reflect"
	"runtime"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/finale/internal/driver"
)

// maxFrames caps the stack frames shown for a panic.
const maxFrames = 8

// catchPanic calls run, turning a panic into an error that includes the machine's stack frames.
func catchPanic(run func() error) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("panic: %v%s", reason, panicTrace())
		}
	}()
	return run()
}

// panicTrace formats the machine's frames between the panic and the driver. It must be called from a deferred function,
// before the stack unwinds.
func panicTrace() string {
	driverPrefix := reflect.TypeFor[driver.Server]().PkgPath() + "."
	var callers [64]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers[:])])

	var lines []string
	panicking := false
	for more := true; more && len(lines) < maxFrames; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if strings.HasPrefix(frame.Function, driverPrefix) && len(lines) > 0 {
			break
		}
		if panicking && cluster.OfMachine(frame.Function) {
			// Include the folder, to distinguish the student's server.go from the driver's.
			folder := path.Base(path.Dir(frame.File))
			lines = append(lines, "\n  at "+folder+"/"+cluster.Place(frame.Function, frame.File, frame.Line))
		}
		panicking = panicking || frame.Function == "runtime.gopanic"
	}
	return strings.Join(lines, "")
}
