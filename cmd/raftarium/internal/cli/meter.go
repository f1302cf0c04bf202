package cli

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"
	"unicode"

	"raftarium/cmd/raftarium/internal/cli/tty"
	"raftarium/internal/words"
	"raftarium/netsim"
)

// meter shows a run's progress on a terminal.
type meter struct {
	w          io.Writer
	enabled    bool
	prefix     string // printed before the numbers
	start      time.Time
	lastUpdate time.Time // zero while no line is showing
}

const (
	// meterDelay is how long a run must take before the meter appears.
	meterDelay = 300 * time.Millisecond
	// meterInterval is the minimum time between updates.
	meterInterval = 100 * time.Millisecond
)

// NewMeter starts a meter, which shows nothing unless s.Err is a terminal. prefix is printed before the numbers.
func NewMeter(s Streams, prefix string) *meter {
	return &meter{w: s.Err, enabled: s.Terminal, prefix: prefix, start: time.Now()}
}

// Running reports whether the meter may still show anything.
func (m *meter) Running() bool { return m.enabled }

// Due reports whether it's time to redraw the line, and if so, assumes that the caller will.
func (m *meter) Due(now time.Time) bool {
	if !m.enabled || now.Sub(m.start) < meterDelay || now.Sub(m.lastUpdate) < meterInterval {
		return false
	}
	m.lastUpdate = now
	return true
}

// Show redraws the line if an update is due.
func (m *meter) Show(now time.Time, at, end netsim.Time, events netsim.EventID) {
	if !m.Due(now) {
		return
	}
	took := now.Sub(m.start)
	ShowProgress(m.w, fmt.Sprintf("%s%s of %s, %d events, %.0f times real time",
		m.prefix, at.Duration().Round(ChunkDuration), end, events, at.Duration().Seconds()/took.Seconds()))
}

// Stop erases the line for good.
func (m *meter) Stop() {
	m.enabled = false
	if !m.lastUpdate.IsZero() {
		ClearProgress(m.w)
		m.lastUpdate = time.Time{}
	}
}

// fallbackWidth is used if a terminal doesn't report its width.
const fallbackWidth = 80

// ShowProgress overwrites the terminal's current row with line. It truncates line to the terminal's current width,
// because each update of a wrapped line would leave a row behind. It avoids escape codes, which some Windows consoles
// print literally.
func ShowProgress(w io.Writer, line string) {
	width := terminalWidth(w)
	fmt.Fprint(w, emptyRow(width)+fitRow(line, width-len("^C")-1)) // leave space for the ^C that Ctrl+C echoes
}

// ClearProgress erases the line written by ShowProgress.
func ClearProgress(w io.Writer) { fmt.Fprint(w, emptyRow(terminalWidth(w))) }

func terminalWidth(w io.Writer) int { return cmp.Or(tty.SizeOf(w).Columns, fallbackWidth) }

// emptyRow returns a string that blanks the current row and moves the cursor to its start. It skips the last column,
// because writing there makes some terminals wrap.
func emptyRow(width int) string { return "\r" + strings.Repeat(" ", max(width-1, 0)) + "\r" }

// fitRow truncates line to width columns, at a comma if possible. It also replaces control characters, which names in
// the line may contain.
func fitRow(line string, width int) string {
	var row strings.Builder
	used, lastComma := 0, 0 // used is in columns, lastComma in bytes
	for _, r := range line {
		if !unicode.IsPrint(r) {
			r = '?'
		}
		used += words.Width(string(r))
		if used > width {
			return row.String()[:cmp.Or(lastComma, row.Len())]
		}
		if r == ',' {
			lastComma = row.Len()
		}
		row.WriteRune(r)
	}
	return row.String()
}

// A simulation checks its context and the wall clock after every ChunkDuration of virtual time or ChunkEvents events,
// whichever comes first. Without the event limit, one chunk could take minutes on a fast network with many clients.
const (
	ChunkDuration = 100 * time.Millisecond
	ChunkEvents   = 10_000
)
