//go:build !js || !viz

package course

import (
	"io"
	"os"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/term"
)

// screen is a terminal's size. The zero value represents a pipe or file, which has unlimited space.
type screen struct{ columns, rows int }

func screenOf(w io.Writer) screen {
	f, ok := w.(*os.File)
	if !ok {
		return screen{}
	}
	columns, rows, err := term.GetSize(int(f.Fd()))
	if err != nil || columns == 0 || rows == 0 { // a serial line does not know its size
		return screen{}
	}
	return screen{columns: columns, rows: rows}
}

// Closing lines for a round of `next --watch`.
const (
	waitingLine   = "Waiting for you to save a file. Press Ctrl+C to stop.\n"
	shortenedLine = "Waiting for you to save a file. For the full report, run next without --watch.\n"
)

// minReportRows is the space a report gets even in a tiny terminal, enough for its message.
const minReportRows = 6

// page fits a round's output to the screen: top, a report, bottom and a closing line. reports lists versions of the
// report, longest first. page takes the first that fits, or truncates the last.
func (s screen) page(top string, reports []string, bottom string) string {
	whole := top + reports[0] + bottom + "\n" + waitingLine
	usable := s.rows - 1 // the cursor occupies the last row
	if s.rows == 0 || s.height(whole) <= usable {
		return whole
	}

	space := max(usable-s.height(top+bottom+shortenedLine), minReportRows)
	for _, report := range reports {
		if s.height(report) <= space {
			return top + report + bottom + shortenedLine
		}
	}
	return top + s.firstRows(reports[len(reports)-1], space) + bottom + shortenedLine
}

// firstRows truncates text to the whole lines that fit in rows.
func (s screen) firstRows(text string, rows int) string {
	var kept strings.Builder
	for line := range strings.Lines(text) {
		rows -= s.height(line)
		if rows < 0 {
			break
		}
		kept.WriteString(line)
	}
	return kept.String()
}

var colorSequence = regexp.MustCompile("\x1b\\[[0-9;]*m")

// height returns how many rows text occupies after the terminal wraps it.
func (s screen) height(text string) (rows int) {
	const tab = "        " // assume the maximum width
	visible := strings.ReplaceAll(colorSequence.ReplaceAllString(text, ""), "\t", tab)
	for line := range strings.Lines(visible) {
		width := utf8.RuneCountInString(strings.TrimSuffix(line, "\n"))
		rows += 1 + max(width-1, 0)/s.columns
	}
	return rows
}
