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

// screen is the size of a terminal. The zero value stands for a pipe or a file, which has room for every text.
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

// The last lines of a round of `next --watch`.
const (
	waitingLine   = "Waiting until you save a file. Ctrl+C ends this command.\n"
	shortenedLine = "Waiting until you save a file. For the whole report, run next without --watch.\n"
)

// minReportRows is the number of rows that a report gets even in a tiny terminal. They have its message.
const minReportRows = 6

// page returns the text with which a round ends, such that all of it is on the screen. The text consists of top,
// a report, bottom and a last line. reports has the forms of the report, from the whole one to the shortest.
func (s screen) page(top string, reports []string, bottom string) string {
	whole := top + reports[0] + bottom + "\n" + waitingLine
	usable := s.rows - 1 // the cursor has the last row
	if s.rows == 0 || s.height(whole) <= usable {
		return whole
	}

	room := max(usable-s.height(top+bottom+shortenedLine), minReportRows)
	for _, report := range reports {
		if s.height(report) <= room {
			return top + report + bottom + shortenedLine
		}
	}
	return top + s.firstRows(reports[len(reports)-1], room) + bottom + shortenedLine
}

// firstRows returns as many whole lines of a text as fit into some rows.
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

// height returns the number of rows that a text takes, after the terminal has wrapped its long lines.
func (s screen) height(text string) (rows int) {
	const tab = "        " // at its widest
	visible := strings.ReplaceAll(colorSequence.ReplaceAllString(text, ""), "\t", tab)
	for line := range strings.Lines(visible) {
		width := utf8.RuneCountInString(strings.TrimSuffix(line, "\n"))
		rows += 1 + max(width-1, 0)/s.columns
	}
	return rows
}
