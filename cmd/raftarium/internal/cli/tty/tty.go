// Package tty provides information about terminals.
package tty

import (
	"io"
	"os"
	"runtime"

	"golang.org/x/term"
)

// IsTerminal reports whether f is a terminal.
func IsTerminal(f *os.File) bool {
	if runtime.GOOS == "js" { // package term does not support Node.js
		info, err := f.Stat()
		return err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	_, _, err := term.GetSize(int(f.Fd()))
	return err == nil
}

// Size is the size of a terminal, in characters. A field is 0 if it is unknown.
type Size struct{ Columns, Rows int }

// SizeOf returns w's size, or the zero Size if w isn't a terminal.
func SizeOf(w io.Writer) Size {
	f, ok := w.(*os.File)
	if !ok {
		return Size{}
	}
	columns, rows, err := term.GetSize(int(f.Fd()))
	if err != nil {
		return Size{}
	}
	return Size{columns, rows}
}
