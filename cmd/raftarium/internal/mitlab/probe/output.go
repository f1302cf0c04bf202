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

// Output replaces standard output and the log package's output. It records each line on the tape, so that reports can
// show its time and server.
var Output io.Writer = output{}

type output struct{}

// Limits on recorded output, in bytes.
const (
	maxOutput = 16 << 20 // per run
	maxWrite  = 1 << 20  // per print
	maxLine   = 64 << 10
	// minLineCost is the minimum charged against maxOutput per line, which also bounds the number of lines.
	minLineCost = 64
)

// Write records the non-empty lines in b. It discards a crashed server's output, and never fails.
func (output) Write(b []byte) (int, error) {
	inc := currentServer()
	mu.Lock()
	defer mu.Unlock()
	if inc != nil && !inc.isRecorded() {
		return len(b), nil
	}
	if recorder.printedBytes > maxOutput {
		warn("too much output", fmt.Sprintf("`lab` kept only the first %d MB of a run's output.", maxOutput>>20))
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

func truncate(s string, size int) string { return s[:min(len(s), size)] }

// calledByStudent reports whether the stack includes one of the student's files. It needs more frames than a site
// holds, because a logger's frames may come first.
func calledByStudent() bool {
	var addresses [16]uintptr
	n := runtime.Callers(2, addresses[:])
	return len(thisJob.Tree.Site(frames(addresses[:n]), 1)) > 0
}

// LogTo is the hook around a logger's destination, which it returns unchanged. It records the first time the student
// logs somewhere other than the terminal, so that the report can explain the missing prints.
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
