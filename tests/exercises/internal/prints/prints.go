// Package prints labels the output of student code. The built-in println writes straight to the file descriptor, so the
// process can't intercept it. Instead, [Mark] writes markers around each step to the same pipe, and the parent's
// [Collector] gathers the text between them.
//
// If printing makes a test too slow, [Without] disables the print statements.
package prints

import (
	"fmt"
	"io"
	"strings"

	"raftarium/netsim/cluster/script"
)

const (
	// MaxBytes limits the total size of the lines that a [Collector] keeps.
	MaxBytes = 4 << 20
	// maxLine is the length, in bytes, at which a line is split.
	maxLine = 4 << 10
	// marker starts a line that labels the following output. Unlabelled output is dropped.
	marker = "\x00\x1estep "
)

// Mark labels the output until done is called.
func Mark(w io.Writer, label string) (done func()) {
	// The leading newline terminates any partial line.
	fmt.Fprintf(w, "\n%s%s\n", marker, label)
	return func() { fmt.Fprintf(w, "\n%s\n", marker) }
}

// Collector is a writer that keeps the most recent non-empty labelled lines.
type Collector struct {
	Lines []string
	Total int // includes evicted lines

	label string
	line  []byte
	size  int
}

// Write adds output. It never fails.
func (c *Collector) Write(output []byte) (int, error) {
	for _, b := range output {
		if b != '\n' {
			c.line = append(c.line, b)
		}
		if b == '\n' || len(c.line) == maxLine {
			c.add(string(c.line))
			c.line = c.line[:0]
		}
	}
	return len(output), nil
}

func (c *Collector) add(line string) {
	if label, ok := strings.CutPrefix(line, marker); ok {
		c.label = label
		return
	}
	if line == "" || c.label == "" {
		return
	}
	line = c.label + " " + script.Visible(line)
	c.Lines = append(c.Lines, line)
	c.Total++
	c.size += len(line) + 1
	for c.size > MaxBytes {
		c.size -= len(c.Lines[0]) + 1
		c.Lines = c.Lines[1:]
	}
}
