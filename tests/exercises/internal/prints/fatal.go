package prints

import (
	"io"
	"log"
	"runtime"
	"strings"
)

// PanicOnFatal turns a logger's Fatal calls into panics. A panic stops one server and gets a full report, whereas an
// exit loses the run.
func PanicOnFatal(logger *log.Logger) {
	// A silenced logger skips formatting altogether, so don't slow it down.
	if logger.Writer() == io.Discard {
		return
	}
	logger.SetFlags(0) // keep timestamps out of failure messages
	logger.SetOutput(fatalWriter{logger.Writer()})
}

// fatalWriter wraps a logger's output, the only hook that package log offers before it exits.
type fatalWriter struct{ output io.Writer }

func (w fatalWriter) Write(line []byte) (int, error) {
	if calledByFatal() {
		panic("log.Fatal: " + strings.TrimSpace(string(line)))
	}
	return w.output.Write(line)
}

// calledByFatal reports whether Fatal, Fatalf or Fatalln is among the nearest callers.
func calledByFatal() bool {
	var callers [4]uintptr
	const skip = 3 // runtime.Callers, this function and Write
	frames := runtime.CallersFrames(callers[:runtime.Callers(skip, callers[:])])
	for {
		frame, more := frames.Next()
		if strings.HasPrefix(frame.Function, "log.") && strings.Contains(frame.Function, ".Fatal") {
			return true
		}
		if !more {
			return false
		}
	}
}
