package probe

import (
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Output replaces the standard output, and that of package log.
var Output io.Writer = output{}

type output struct{}

// Limits of the recorded output, in bytes.
const maxOutput, maxLine = 16 << 20, 64 << 10

var printed int

func (output) Write(b []byte) (int, error) {
	l := currentServer()
	defer locked()()
	server := tape.None
	if l.isRecorded() {
		server = l.globalID
	} else if l != nil {
		return len(b), nil
	}
	if printed > maxOutput {
		warn("too much output", fmt.Sprintf("The output after the first %d MB of a run is dropped.", maxOutput>>20))
		return len(b), nil
	}
	author := 0
	if server == tape.None && !calledByStudent() {
		author = job.TesterPrint
	}
	for line := range strings.Lines(string(b[:min(len(b), 1<<20)])) {
		if line = strings.TrimSpace(line[:min(len(line), maxLine)]); line != "" {
			printed += max(len(line), 64)
			emit(tape.Event{Kind: tape.Print, Server: server, N: author, Text: strings.Clone(line)})
		}
	}
	flush() // the last print before a panic is the one that the student needs
	return len(b), nil
}

// calledByStudent reports whether the stack has a call in the student's files. A logger makes it
// deeper than a site.
func calledByStudent() bool {
	var calls [16]uintptr
	n := runtime.Callers(2, calls[:])
	return len(thisJob.Tree.Site(frames(calls[:n]), 1)) > 0
}

// redirected is guarded by mu.
var redirected bool

// LogTo returns the destination that the student's code gives to a logger. It records the first one
// that is not the terminal, because a report would otherwise lack those prints without a reason.
func LogTo(w io.Writer) io.Writer {
	at := caller(0).calls()
	toTerminal := w == Output || w == os.Stdout || w == os.Stderr
	defer locked()()
	if !toTerminal && !redirected && len(at) > 0 {
		redirected = true
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, Text: job.RedirectRemark + at[0].Position()})
		flush()
	}
	return w
}

// Print replaces fmt.Print.
func Print(a ...any) (int, error) { return fmt.Fprint(Output, a...) }

// Printf replaces fmt.Printf.
func Printf(format string, a ...any) (int, error) { return fmt.Fprintf(Output, format, a...) }

// Println replaces fmt.Println.
func Println(a ...any) (int, error) { return fmt.Fprintln(Output, a...) }
