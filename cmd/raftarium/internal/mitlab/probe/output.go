package probe

import (
	"fmt"
	"io"
	"strings"

	"raftarium/netsim/cluster/recording/tape"
)

// Output replaces the standard output, and that of package log.
var Output io.Writer = output{}

type output struct{}

// Limits of the recorded output, in bytes.
const maxOutput, maxLine = 16 << 20, 64 << 10

var printed int

func (output) Write(b []byte) (int, error) {
	l := running()
	defer locked()()
	server := tape.None
	if l.visible() {
		server = l.member
	} else if l != nil {
		return len(b), nil
	}
	if printed > maxOutput {
		warn("too much output", fmt.Sprintf("The output after the first %d MB of a run is dropped.", maxOutput>>20))
		return len(b), nil
	}
	for line := range strings.Lines(string(b[:min(len(b), 1<<20)])) {
		if line = strings.TrimSpace(line[:min(len(line), maxLine)]); line != "" {
			printed += max(len(line), 64)
			emit(tape.Event{Kind: tape.Print, Server: server, Text: strings.Clone(line)})
		}
	}
	return len(b), nil
}

// Print replaces fmt.Print.
func Print(a ...any) (int, error) { return fmt.Fprint(Output, a...) }

// Printf replaces fmt.Printf.
func Printf(format string, a ...any) (int, error) { return fmt.Fprintf(Output, format, a...) }

// Println replaces fmt.Println.
func Println(a ...any) (int, error) { return fmt.Fprintln(Output, a...) }
