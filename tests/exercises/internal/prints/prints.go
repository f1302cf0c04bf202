// Package prints labels the output of a student's code. The built-in println writes to the file
// descriptor, so the process cannot catch it. Instead, it writes marks around each step to the same
// pipe, and its parent collects the text between them.
//
// If prints make a test too slow, [Without] removes them from the code.
package prints

import (
	"fmt"
	"io"
	"strings"

	"raftarium/netsim/cluster/script"
)

const (
	// MaxBytes limits the size of the lines that a [Collector] keeps.
	MaxBytes = 4 << 20
	// maxLine is the length, in bytes, at which a line is split.
	maxLine = 4 << 10
	// mark begins a line with the label of the following output. Output without a label is dropped.
	mark = "\x00\x1estep "
)

// Mark gives a label to the output up to the call of its result.
func Mark(w io.Writer, label string) (done func()) {
	// The first line break ends an incomplete line.
	fmt.Fprintf(w, "\n%s%s\n", mark, label)
	return func() { fmt.Fprintf(w, "\n%s\n", mark) }
}

// Collector is a writer that keeps the last labelled lines, except empty ones.
type Collector struct {
	Lines []string
	Total int // includes the lines that are no longer kept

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
	if label, ok := strings.CutPrefix(line, mark); ok {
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
