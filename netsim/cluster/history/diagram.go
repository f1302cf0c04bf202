package history

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file recognizes a history that is drawn in text, with one row for each client. In "C1: |--Wx1--|", C1
// writes 1 to x, and the columns of the two bars are the start and the end of that operation. The dashes
// between the bars are called strokes.

func isBar(r rune) bool { return strings.ContainsRune("|│├┤[]", r) }

func isStroke(r rune) bool { return strings.ContainsRune("-–—−─_=", r) }

const maxLabelWords = 2 // as in "Client 1:"

// isDiagramRow reports whether a line has a bar that begins an operation, after a short label at most.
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

// bar is the start or the end of an operation in a row.
type bar struct {
	at        Time   // its column, from 1
	textAfter string // up to the next bar
}

func (b bar) beginsOperation() bool { return isDiagramRow("|" + b.textAfter) }

// splitAtBars divides "C1: |-Wx1-|" into the label "C1: ", a bar at 5 with the text "-Wx1-", and a bar at 11.
func (w widths) splitAtBars(line string) (label string, bars []bar) {
	line, _, _ = strings.Cut(line, " #")
	column := 0
	for i, r := range line {
		if isBar(r) {
			after := line[i+utf8.RuneLen(r):]
			bars = append(bars, bar{at: Time(column+1) * unit, textAfter: beforeBar(after)})
		}
		column = w.after(column, r)
	}
	return beforeBar(line), bars
}

func beforeBar(text string) string {
	if i := strings.IndexFunc(text, isBar); i >= 0 {
		return text[:i]
	}
	return text
}

// looksLikeOperation reports whether a label or a remark may contain an operation. The reader must
// not ignore such a text.
func looksLikeOperation(text string) bool {
	words := bareWords(text)
	hasCall := slices.ContainsFunc(words, isVerb) && strings.Count(text, "(") > 1 // a remark has its own parenthesis
	return hasCall || hasDrawnOperation(text) || slices.ContainsFunc(words, isUnmistakableShortForm)
}

// widths describes how an editor shows the characters that have no fixed width.
type widths struct {
	tab  int
	wide bool // an Asian letter has two columns, and a dash or an ellipsis stands for the typed characters
}

var plainWidths = widths{tab: 8}

// after returns the column after a character. The first column is 0.
func (w widths) after(column int, r rune) int {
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
