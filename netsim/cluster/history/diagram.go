package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file reads a history that is drawn in text, with one row for each client. In "C1: |--Wx1--|", C1
// writes 1 to x, and the columns of the two bars are the start and the end of that operation. The dashes
// between the bars are called strokes.

func isBar(r rune) bool    { return strings.ContainsRune("|│├┤[]", r) }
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

// readLabel returns the client in the text before the first bar, or "".
func (r *reader) readLabel(text string) (client string, err error) {
	client = strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(text), ":"))
	if i := slices.IndexFunc(r.Ops, func(o Op) bool { return o.Client == client }); i >= 0 && client != "" {
		return "", fmt.Errorf("%s already has line %d: give each client one row, and each history its own file", quoteStart(client), r.Ops[i].Line)
	}

	// An operation that has lost its first bar must not pass for a name.
	isOperation := isUnmistakableShortForm(word{text: client}) && !strings.Contains(text, ":") // "Wx1 |"
	operationAfterLabel := strings.Contains(client, ":") && looksLikeOperation(client)         // "C1: Wx1 |"
	if isOperation || operationAfterLabel || hasDrawnOperation(client) {
		return "", fmt.Errorf("%s is outside its bars: write it like `C1: |-Wx1-|`", quoteStart(client))
	}
	return client, nil
}

// readDiagramRow reads the operations of one client. Each takes two bars, or one if it has no reply.
func (r *reader) readDiagramRow(number int, line string) error {
	label, bars := r.widths.splitAtBars(line)
	client, err := r.readLabel(label)
	if err != nil {
		return err
	}

	for len(bars) > 0 {
		drawn, end, rest := cutDrawing(bars)
		o := Op{Line: number, Client: client, Start: bars[0].at, End: end}
		unread, err := r.addDrawnOperation(o, drawn)
		if err != nil {
			return fmt.Errorf("column %v: %w", o.Start, err)
		}
		if err := r.skipRemark(number, strings.TrimSpace(unread), rest); err != nil {
			return err
		}
		bars = rest
	}
	return nil
}

// skipRemark accepts text outside the bars only as a remark in parentheses at the end of a row.
func (r *reader) skipRemark(number int, text string, laterBars []bar) error {
	if text == "" {
		return nil
	}
	inParentheses := strings.HasPrefix(text, "(") && strings.HasSuffix(text, ")")
	if len(laterBars) > 0 || !inParentheses || looksLikeOperation(text) {
		return errors.New("found " + quoteStart(text) + " outside an operation: give each one its own two bars, like `|-Wx1-||-Rx1-|`, and begin a remark with #")
	}
	r.noteReading("the remark %s in line %d was ignored.", quoteStart(text), number)
	return nil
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

// checkColumns refuses a diagram in which the order of two operations depends on the editor.
func (how reading) checkColumns(h *History, all []string) error {
	for _, w := range [...]widths{{tab: 4}, {tab: 2}, {tab: 8, wide: true}} {
		how.widths = w
		other, err := how.readOperations(all)
		if err != nil {
			return err
		}
		for i := range h.Ops {
			for k := range h.Ops {
				if h.Ops[i].precedes(&h.Ops[k]) != other.Ops[i].precedes(&other.Ops[k]) {
					return fmt.Errorf("line %d: the order of %s and %s depends on the width of a tab, a long dash or a wide letter: draw the diagram with spaces and -",
						h.Ops[k].Line, h.name(i), h.name(k))
				}
			}
		}
	}
	return nil
}
