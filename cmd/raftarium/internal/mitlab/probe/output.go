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

// Output replaces the standard output, and that of package log. It puts each line on the tape, so that
// a report can show it with its time and its server.
var Output io.Writer = output{}

type output struct{}

// Limits of the recorded output, in bytes.
const (
	maxOutput = 16 << 20 // of a run
	maxWrite  = 1 << 20  // of one print
	maxLine   = 64 << 10
	// minLineCost is the least that a line counts towards maxOutput, which thus also limits the number of lines.
	minLineCost = 64
)

// Write records the lines of b that are not empty. It drops the output of a crashed server, and never fails.
func (output) Write(b []byte) (int, error) {
	inc := currentServer()
	mu.Lock()
	defer mu.Unlock()
	if inc != nil && !inc.isRecorded() {
		return len(b), nil
	}
	if recorder.printedBytes > maxOutput {
		warn("too much output", fmt.Sprintf("The output after the first %d MB of a run is dropped.", maxOutput>>20))
		return len(b), nil
	}

	e := tape.Event{Kind: tape.Print, Server: tape.None}
	if inc != nil {
		e.Server = inc.globalID
	} else if !calledByStudent() {
		e.N = job.TesterPrint
	}
	for line := range strings.Lines(string(b[:min(len(b), maxWrite)])) {
		line = strings.TrimSpace(truncate(line, maxLine))
		if line == "" {
			continue
		}
		recorder.printedBytes += max(len(line), minLineCost)
		e.Text = strings.Clone(line) // the encoder must not keep the whole print in memory
		emit(e)
	}
	flush() // the last print before a panic is the one that the student needs
	return len(b), nil
}

// truncate returns the beginning of s, with at most size bytes.
func truncate(s string, size int) string { return s[:min(len(s), size)] }

// calledByStudent reports whether the stack has a call in the student's files. It looks deeper than a site,
// because the calls of a logger lie in between.
func calledByStudent() bool {
	var addresses [16]uintptr
	n := runtime.Callers(2, addresses[:])
	return len(thisJob.Tree.Site(frames(addresses[:n]), 1)) > 0
}

// LogTo is the hook around the destination that the student's code gives to a logger, and returns it unchanged.
// It records the first destination that is not the terminal, so that a report can say why it lacks those prints.
func LogTo(w io.Writer) io.Writer {
	calls := caller(0).studentCalls()
	toTerminal := w == Output || w == os.Stdout || w == os.Stderr

	mu.Lock()
	defer mu.Unlock()
	if !toTerminal && !recorder.redirected && len(calls) > 0 {
		recorder.redirected = true
		emit(tape.Event{Kind: tape.Remark, Server: tape.None, Text: job.RedirectRemark + calls[0].Position()})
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
