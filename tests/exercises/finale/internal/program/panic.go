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

// maxFrames is the number of calls that the report of a panic shows.
const maxFrames = 8

// catchPanic calls a function that runs a machine. It turns a panic into an error with the machine's lines.
func catchPanic(run func() error) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("panic: %v%s", reason, panicPlaces())
		}
	}()
	return run()
}

// panicPlaces returns a line for each call from the panic up to the driver. The stack must still be that of the panic.
func panicPlaces() string {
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
			// The folder tells the student's server.go from that of the driver.
			folder := path.Base(path.Dir(frame.File))
			lines = append(lines, "\n  at "+folder+"/"+cluster.Place(frame.Function, frame.File, frame.Line))
		}
		panicking = panicking || frame.Function == "runtime.gopanic"
	}
	return strings.Join(lines, "")
}
