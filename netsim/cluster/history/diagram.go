package history

import (
	"errors"
	"fmt"
	"regexp"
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
	isOperation := isUnmistakableShortForm(word{text: client}) && !strings.Contains(text, ":")
	operationAfterLabel := strings.Contains(client, ":") && looksLikeOperation(client)
	if isOperation || operationAfterLabel || hasDrawnOperation(client) {
		return "", fmt.Errorf("%s is outside its bars: write it like `C1: |-Wx1-|`", quoteStart(client))
	}
	return client, nil
}

// readDiagramRow reads the operations of one client.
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

// cutDrawing returns the operation that begins at bars[0], and the bars after it. An operation without a reply
// has only one bar, and its end is Never. A blank shows that the next bar begins another operation:
//
//	|--Wx1--|  |--Rx1--|     the write has a reply
//	|--Wx1--... |--Rx1--|    it has none
//	|--Wx1--X |--Rx1--|      it has none
//	|--Wx1-->                it has none
func cutDrawing(bars []bar) (d drawing, end Time, rest []bar) {
	text, rest := bars[0].textAfter, bars[1:]
	isLast := len(rest) == 0
	mayBeOpen := isLast || strings.HasSuffix(text, " ")

	beforeDots, afterDots, hasDots := strings.Cut(strings.ReplaceAll(text, "…", "..."), "...")
	if mayBeOpen && hasDots {
		return drawing{inside: beforeDots, outside: strings.TrimLeft(afterDots, ".-")}, Never, rest
	}
	endsInCross := mayBeOpen && noReplyEnd.MatchString(text)
	if isLast || (endsInCross && rest[0].beginsOperation()) {
		return drawing{inside: strings.TrimSuffix(strings.TrimSpace(text), ">")}, Never, rest
	}

	closing := rest[0]
	return drawing{inside: text, outside: closing.textAfter}, closing.at, rest[1:]
}

// addBetweenBars reads the text of an operation with its strokes.
func (r *reader) addBetweenBars(o Op, text string) error {
	words, closed := split(strings.TrimFunc(text, func(c rune) bool { return isStroke(c) || unicode.IsSpace(c) }))
	if !closed {
		return errQuote
	}
	joined := slices.IndexFunc(words, hasInnerStrokes)
	if joined < 0 {
		return r.addOperation(o, words)
	}

	// In "put x 1--ok", the strokes separate two words. In "put x a--b", that gives no valid operation, so
	// they belong to the value. An attempt that fails adds no operation.
	if err := r.addOperation(o, splitAtStrokes(words)); err == nil {
		return nil
	}
	if err := r.addOperation(o, words); err != nil {
		return err
	}
	r.noteReading("%s in line %d is read with its strokes. If that is intended, put it in quotes.", quoteStart(words[joined].text), o.Line)
	return nil
}

// innerStrokes is a piece of an operation's line between two words, as in "|--put x 1--ok--|". A single
// hyphen is none, because it can be the sign of a number or a part of a value. A word processor
// replaces two hyphens with a long dash.
var innerStrokes = regexp.MustCompile(`[-–—−─_]{2,}|\b[–—─]`)

func hasInnerStrokes(w word) bool { return !w.quoted && innerStrokes.MatchString(w.text) }

// splitAtStrokes divides the words without quotes at the pieces of the line.
func splitAtStrokes(words []word) (parts []word) {
	for _, w := range words {
		if !hasInnerStrokes(w) {
			parts = append(parts, w)
			continue
		}
		for part := range strings.FieldsSeq(innerStrokes.ReplaceAllString(w.text, " ")) {
			parts = append(parts, word{text: part})
		}
	}
	return parts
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
