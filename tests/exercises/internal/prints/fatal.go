package prints

import (
	"io"
	"log"
	"runtime"
	"strings"
)

// PanicOnFatal turns the Fatal methods of a logger into panics. A panic stops one server and gets a
// full report, whereas an exit loses the run.
func PanicOnFatal(logger *log.Logger) {
	// A logger that the student has silenced does not even format its lines, and must stay that fast.
	if logger.Writer() == io.Discard {
		return
	}
	logger.SetFlags(0) // the text of a failure must not depend on the clock
	logger.SetOutput(fatalWriter{logger.Writer()})
}

// fatalWriter is the output of a logger. Package log has no other hook before its exit.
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
