package cli

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
	"unicode"

	"raftarium/cmd/raftarium/internal/cli/tty"
	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim"
)

// meter shows the progress of a run on a terminal.
type meter struct {
	w     io.Writer
	on    bool
	task  string // precedes the numbers
	start time.Time
	shown time.Time // the last update; zero while there is no line
}

const (
	// meterAfter is the duration of a run after which its progress appears.
	meterAfter = 300 * time.Millisecond
	// meterEvery is the time between two updates.
	meterEvery = 100 * time.Millisecond
)

// due reports whether the caller must update the line now.
func (m *meter) due(now time.Time) bool {
	if !m.on || now.Sub(m.start) < meterAfter || now.Sub(m.shown) < meterEvery {
		return false
	}
	m.shown = now
	return true
}

// show updates the line if it is due.
func (m *meter) show(now time.Time, at, end netsim.Time, events netsim.EventID) {
	if !m.due(now) {
		return
	}
	took := now.Sub(m.start)
	ShowProgress(m.w, fmt.Sprintf("%s%s of %s, %d events, %.0f times real time",
		m.task, at.Duration().Round(chunk), end, events, at.Duration().Seconds()/took.Seconds()))
}

// clear removes the line.
func (m *meter) clear() {
	if !m.shown.IsZero() {
		ClearProgress(m.w)
		m.shown = time.Time{}
	}
}

// unknownWidth is the assumed width of a terminal that does not know it.
const unknownWidth = 80

// ShowProgress writes a line of progress on a terminal, in the place of the former one. It
// cuts the line to the present width of the terminal: a longer one would continue on the
// next row, and each update would fill another row. There are no escape codes in it, since
// some Windows consoles print them.
func ShowProgress(w io.Writer, line string) {
	width := terminalWidth(w)
	fmt.Fprint(w, emptyRow(width)+fitRow(line, width-len("^C")-1)) // Ctrl+C prints ^C after the line
}

// ClearProgress removes the line of ShowProgress.
func ClearProgress(w io.Writer) { fmt.Fprint(w, emptyRow(terminalWidth(w))) }

func terminalWidth(w io.Writer) int {
	width := 0
	if f, ok := w.(*os.File); ok {
		width, _ = tty.Columns(f)
	}
	return cmp.Or(width, unknownWidth)
}

// emptyRow overwrites a row with blanks and returns to its start. It spares the last
// column, after which some terminals begin a new row.
func emptyRow(width int) string { return "\r" + strings.Repeat(" ", max(width-1, 0)) + "\r" }

// fitRow shortens a line to a number of columns. It cuts after the last complete part if commas
// separate the parts of the line. It replaces control characters, which names in the line may
// contain.
func fitRow(line string, width int) string {
	var row strings.Builder
	used, part := 0, 0 // part is the length up to the last comma
	for _, r := range line {
		if !unicode.IsPrint(r) {
			r = '?'
		}
		used += postmortem.Width(string(r))
		if used > width {
			return row.String()[:cmp.Or(part, row.Len())]
		}
		if r == ',' {
			part = row.Len()
		}
		row.WriteRune(r)
	}
	return row.String()
}
