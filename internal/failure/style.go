package failure

import (
	"cmp"
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"raftarium/internal/words"
)

// Columns is the default width of a report.
const Columns = 80

// Style describes where a report is printed. The zero value means a pipe or file.
type Style struct {
	// Terminal means that the output is for a person, not a script.
	Terminal bool
	Color    bool
	// Width is the terminal's width, or 0 to use Columns.
	Width int
	// Rows is the terminal's height. Values below 24 count as 24.
	Rows int
}

func (s Style) maxRows() int { return max(s.Rows-promptRows, standardRows) }

func (s Style) width() int { return cmp.Or(s.Width, Columns) }

// StyleOf returns the style for w. Colour is on only for a terminal, and NO_COLOR or TERM=dumb turns it off.
func StyleOf(w io.Writer) Style {
	f, ok := w.(*os.File)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return Style{}
	}
	colorAllowed := os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	return Style{Terminal: true, Color: colorAllowed && enableColors(f)}
}

// Fitted returns s with Width set to w's terminal width, if that's known.
func (s Style) Fitted(w io.Writer) Style {
	const minColumns = 40 // any narrower, and the labels leave no space for text
	if f, ok := w.(*os.File); ok && s.Terminal {
		if columns, _, _ := term.GetSize(int(f.Fd())); columns > 0 {
			s.Width = max(columns, minColumns)
		}
	}
	return s
}

// Tone is the role of a text span, which determines its colour. Text must still make sense without colour.
type Tone uint8

// The available tones.
const (
	Plain Tone = iota
	Bold
	Dim   // labels and legends
	Wrong // red
	Right // green
	Cause // yellow
	Typed // cyan, for commands
)

// colors maps tones to ANSI SGR parameters.
var colors = map[Tone]string{Bold: "1", Dim: "2", Wrong: "1;31", Right: "32", Cause: "33", Typed: "36"}

// Span is a run of text in one tone.
type Span struct {
	Text string
	Tone Tone
}

// Line is one row of output.
type Line []Span

func (l Line) width() (n int) {
	for _, span := range l {
		n += words.Width(sanitizeLine(span.Text))
	}
	return n
}

// render converts lines to text. It sanitizes every span, so the only escape sequences in the output are its own
// colours.
func (s Style) render(lines []Line) string {
	var all strings.Builder
	for _, line := range lines {
		var b strings.Builder
		for _, span := range line {
			text := sanitizeLine(span.Text)
			if color := colors[span.Tone]; s.Color && color != "" && strings.TrimSpace(text) != "" {
				text = "\x1b[" + color + "m" + text + "\x1b[0m"
			}
			b.WriteString(text)
		}
		all.WriteString(strings.TrimRight(b.String(), " ") + "\n")
	}
	return all.String()
}
