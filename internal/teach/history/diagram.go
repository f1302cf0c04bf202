package history

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// A diagram is a history drawn in text, with one row per client. In "C1: |--Wx1--|", C1 writes 1 to x, and the columns
// of the two bars are the start and end times. We call the dashes between the bars strokes.

func isBar(r rune) bool { return strings.ContainsRune("|│├┤[]", r) }

func isStroke(r rune) bool { return strings.ContainsRune("-–—−─_=", r) }

const maxLabelWords = 2 // as in "Client 1:"

// isDiagramRow reports whether a line starts with an optional short label and an operation's opening bar.
func isDiagramRow(line string) bool {
	i := strings.IndexFunc(line, isBar)
	if i < 0 || len(strings.Fields(line[:i])) > maxLabelWords || strings.Contains(line[:i], "#") {
		return false
	}
	afterBar := []rune(line[i:])[1:]
	if len(afterBar) > 0 && isStroke(afterBar[0]) {
		return true
	}
	words, _ := split(blankOut(string(afterBar), isStroke))
	return len(words) > 0 && isVerb(words[0])
}

// beginsWithDrawing reports whether strokes follow a row's first bar. "Client 1: |-- Wx1 --|" has the same words as a
// table's row whose end is "--".
func beginsWithDrawing(line string) bool {
	if !isDiagramRow(line) {
		return false
	}
	afterBar := string([]rune(line[strings.IndexFunc(line, isBar):])[1:])
	return strings.IndexFunc(strings.TrimSpace(afterBar), isStroke) == 0
}

// bar is the start or the end of an operation in a row.
type bar struct {
	at        Time   // 1-based column
	textAfter string // up to the next bar
}

func (b bar) beginsOperation() bool { return isDiagramRow("|" + b.textAfter) }

// splitAtBars divides "C1: |-Wx1-|" into the label "C1: ", a bar at 5 with the text "-Wx1-", and a bar at 11.
func (w widths) splitAtBars(line string) (label string, bars []bar) {
	line = withoutComment(line)
	column := 0
	for i, r := range line {
		if isBar(r) {
			after := line[i+utf8.RuneLen(r):]
			bars = append(bars, bar{at: Time(column+1) * unit, textAfter: beforeBar(after)})
		}
		column = w.advance(column, r)
	}
	return beforeBar(line), bars
}

func beforeBar(text string) string {
	if i := strings.IndexFunc(text, isBar); i >= 0 {
		return text[:i]
	}
	return text
}

// withoutComment cuts a row at a # that follows a space or a bar.
func withoutComment(line string) string {
	for i, r := range line {
		before, _ := utf8.DecodeLastRuneInString(line[:i])
		if r == '#' && (unicode.IsSpace(before) || isBar(before)) {
			return line[:i]
		}
	}
	return line
}

// widths describes how an editor displays variable-width characters.
type widths struct {
	tab  int
	wide bool // East Asian letters and long dashes take two columns, and an ellipsis three
}

var plainWidths = widths{tab: 8}

// advance returns the 0-based column that follows r.
func (w widths) advance(column int, r rune) int {
	switch {
	case r == '\t':
		return (column/w.tab + 1) * w.tab
	case unicode.Is(unicode.Mn, r):
		return column
	case w.wide && r == '…':
		return column + 3
	case w.wide && (r == '–' || r == '—' || isEastAsian(r)):
		return column + 2
	}
	return column + 1
}

func isEastAsian(r rune) bool {
	inScript := r >= 0x2e80 && r <= 0xd7af
	fullWidthForm := r >= 0xff00 && r <= 0xff60
	return inScript || fullWidthForm
}
