// Package tty provides information about terminals.
package tty

import (
	"io"
	"os"
	"runtime"

	"golang.org/x/term"
)

// Columns returns the width of the terminal f. It returns false if f is not a terminal. The width
// is 0 if it is unknown, as on a serial line.
func Columns(f *os.File) (width int, ok bool) {
	if runtime.GOOS == "js" { // package term does not support Node.js
		info, err := f.Stat()
		return 0, err == nil && info.Mode()&os.ModeCharDevice != 0
	}
	width, _, err := term.GetSize(int(f.Fd()))
	return width, err == nil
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
