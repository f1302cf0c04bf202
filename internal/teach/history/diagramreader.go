package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// diagramReader extracts each operation's client, times and text from a diagram's rows.
type diagramReader struct {
	history    *History
	widths     widths
	operations *operationReader
}

// readRow reads the operations of one client. Each takes two bars, or one if it has no reply.
func (r diagramReader) readRow(number int, line string) error {
	label, bars := r.widths.splitAtBars(line)
	client, err := r.readLabel(label)
	if err != nil {
		return err
	}

	for len(bars) > 0 {
		drawn, end, rest := cutDrawing(bars)
		o := Op{Line: number, Client: client, Start: bars[0].at, End: end}
		outside, err := r.addDrawnOperation(o, drawn)
		if err != nil {
			return fmt.Errorf("column %v: %w", o.Start, err)
		}
		outside = strings.TrimSpace(outside)
		if outside != "" && len(rest) > 0 && !strings.HasPrefix(outside, "(") { // it may share a bar with its neighbour
			return errors.New("found " + quoteExcerpt(outside) + " outside an operation: give each operation its own two bars, like `|-Wx1-||-Rx1-|`, or begin a comment with #")
		}
		r.keepUnread(number, outside)
		bars = rest
	}
	return nil
}

// readLabel returns the client's name from the text before the first bar, or "".
func (r diagramReader) readLabel(text string) (client string, err error) {
	client = strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(text), ":"))
	if i := slices.IndexFunc(r.history.Ops, func(o Op) bool { return o.Client == client }); i >= 0 && client != "" {
		return "", fmt.Errorf("%s already has a row in line %d: give each client one row, and each history its own file", quoteExcerpt(client), r.history.Ops[i].Line)
	}

	// Don't mistake an operation without its opening bar for a name.
	if isUnmistakableShortForm(word{text: client}) && !strings.Contains(text, ":") { // "Wx1 |"
		return "", fmt.Errorf("%s is outside its bars: write it like `C1: |-Wx1-|`", quoteExcerpt(client))
	}
	return client, nil
}

// keepUnread records text that is in a row, but isn't part of an operation.
func (r diagramReader) keepUnread(number int, text string) {
	if text != "" {
		r.history.Unread = append(r.history.Unread, UnreadLine{Line: number, Text: text})
	}
}

// addDrawnOperation parses and adds an operation, and returns the unparsed text after it. A marker such as "(timed
// out)" makes the operation pending, unless it shows a result.
func (r diagramReader) addDrawnOperation(o Op, d drawing) (outside string, err error) {
	unmarked, mark := d.withoutNoReplyMarker()
	if mark == "" {
		return d.outside, r.addBetweenBars(o, d.inside)
	}
	pending := o
	pending.End = Never
	err = r.addBetweenBars(pending, unmarked.inside)
	if err == nil {
		r.history.noteReading("%s in line %d is read as no reply.", quoteExcerpt(mark), o.Line)
		return unmarked.outside, nil
	}
	if r.addBetweenBars(o, d.inside) == nil {
		return d.outside, nil
	}
	return "", err
}

// addBetweenBars parses and adds an operation whose text still includes its strokes.
func (r diagramReader) addBetweenBars(o Op, text string) error {
	isPadding := func(c rune) bool { return isStroke(c) || unicode.IsSpace(c) }
	text = strings.TrimFunc(text, isPadding)
	operation, remark := cutRemark(text)
	if err := r.addWords(o, strings.TrimFunc(operation, isPadding)); err != nil {
		if remark == "" || r.addWords(o, text) != nil { // "get x (a)" needs its parentheses
			return err
		}
	}
	r.keepUnread(o.Line, remark)
	return nil
}

// addWords parses and adds an operation that may have strokes between its words.
func (r diagramReader) addWords(o Op, text string) error {
	words, closed := split(text)
	if !closed {
		return errQuote
	}
	joined := slices.IndexFunc(words, hasInnerStrokes)
	if joined < 0 {
		return r.operations.addOperation(o, words)
	}

	// Strokes separate words in "put x 1--ok", but are part of the value in "put x a--b". It's safe to try both,
	// because a failed attempt adds nothing.
	if err := r.operations.addOperation(o, splitAtStrokes(words)); err == nil {
		return nil
	}
	if err := r.operations.addOperation(o, words); err != nil {
		return err
	}
	if r.history.firstDashed.line == 0 {
		r.history.firstDashed = excerpt{o.Line, words[joined].text}
	}
	return nil
}
