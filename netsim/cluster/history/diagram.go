package history

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// This file reads a history that is drawn in text, with one row for each client. In "C1: |--Wx1--|", C1
// writes 1 to x, and the columns of the two bars are the start and the end of that operation. The dashes
// between the bars are called strokes.

func isBar(r rune) bool    { return strings.ContainsRune("|│├┤[]", r) }
func isStroke(r rune) bool { return strings.ContainsRune("-–—−─_=", r) }

// isDiagramRow reports whether a line has a bar that begins an operation, after a short label at most.
func isDiagramRow(line string) bool {
	i := strings.IndexFunc(line, isBar)
	if i < 0 || len(strings.Fields(line[:i])) > 2 || strings.Contains(line[:i], "#") {
		return false
	}
	afterBar := []rune(line[i:])[1:]
	if len(afterBar) > 0 && isStroke(afterBar[0]) {
		return true
	}
	words, _ := split(blankOut(string(afterBar), isStroke))
	return len(words) > 0 && isVerb(words[0])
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

// splitAtBars returns the times of the bars in a line, and the texts before, between and after them.
func (w widths) splitAtBars(line string) (bars []Time, texts []string) {
	line, _, _ = strings.Cut(line, " #")
	textStart, column := 0, 0
	for i, r := range line {
		if isBar(r) {
			bars = append(bars, Time(column+1)*unit)
			texts = append(texts, line[textStart:i])
			textStart = i + len(string(r))
		}
		column = w.after(column, r)
	}
	return bars, append(texts, line[textStart:])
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

// readDiagramRow reads the operations of one client. An operation lies between two bars. One without a
// reply lacks the second bar, and ends in "..." if another one follows.
func (r *reader) readDiagramRow(number int, line string) error {
	bars, texts := r.widths.splitAtBars(line)
	client, err := r.readLabel(texts[0])
	if err != nil {
		return err
	}
	for i := 0; i < len(bars); i++ {
		o := Op{Line: number, Client: client, Start: bars[i], End: Never}
		inside := texts[i+1]
		outside := "" // the text between this operation and the next
		beforeDots, afterDots, hasDots := strings.Cut(strings.ReplaceAll(inside, "…", "..."), "...")
		isLastBar := i+1 == len(bars)
		endsBeforeNext := !isLastBar && strings.HasSuffix(inside, " ") && noReplyEnd.MatchString(inside) && isDiagramRow("|"+texts[i+2])
		switch {
		case hasDots && (isLastBar || strings.HasSuffix(inside, " ")):
			inside = beforeDots
			outside = strings.TrimLeft(afterDots, ".-")
		case isLastBar, endsBeforeNext:
			inside = strings.TrimSuffix(strings.TrimSpace(inside), ">")
		default:
			i++
			o.End = bars[i]
			outside = texts[i+1]
		}
		outside, err = r.addDrawnOperation(o, drawing{inside, outside})
		if err != nil {
			return fmt.Errorf("column %v: %w", o.Start, err)
		}
		if err := r.skipRemark(number, strings.TrimSpace(outside), i+1 == len(bars)); err != nil {
			return err
		}
	}
	return nil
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
	if r.addOperation(o, splitAtStrokes(words)) == nil {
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
func (r *reader) skipRemark(number int, text string, endsRow bool) error {
	if text == "" {
		return nil
	}
	inParentheses := strings.HasPrefix(text, "(") && strings.HasSuffix(text, ")")
	if !endsRow || !inParentheses || looksLikeOperation(text) {
		return errors.New("found " + quoteStart(text) + " outside an operation: give each one its own two bars, like `|-Wx1-||-Rx1-|`, and begin a remark with #")
	}
	r.noteReading("the remark %s in line %d was ignored.", quoteStart(text), number)
	return nil
}
