package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// diagramReader reads the rows of a diagram. It finds the text of each operation, and the client and the times
// that belong to it.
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

// readLabel returns the client in the text before the first bar, or "".
func (r diagramReader) readLabel(text string) (client string, err error) {
	client = strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(text), ":"))
	if i := slices.IndexFunc(r.history.Ops, func(o Op) bool { return o.Client == client }); i >= 0 && client != "" {
		return "", fmt.Errorf("%s already has line %d: give each client one row, and each history its own file", quoteStart(client), r.history.Ops[i].Line)
	}

	// An operation that has lost its first bar must not pass for a name.
	isOperation := isUnmistakableShortForm(word{text: client}) && !strings.Contains(text, ":") // "Wx1 |"
	operationAfterLabel := strings.Contains(client, ":") && looksLikeOperation(client)         // "C1: Wx1 |"
	if isOperation || operationAfterLabel || hasDrawnOperation(client) {
		return "", fmt.Errorf("%s is outside its bars: write it like `C1: |-Wx1-|`", quoteStart(client))
	}
	return client, nil
}

// skipRemark accepts text outside the bars only as a remark in parentheses at the end of a row.
func (r diagramReader) skipRemark(number int, text string, laterBars []bar) error {
	if text == "" {
		return nil
	}
	inParentheses := strings.HasPrefix(text, "(") && strings.HasSuffix(text, ")")
	if len(laterBars) > 0 || !inParentheses || looksLikeOperation(text) {
		return errors.New("found " + quoteStart(text) + " outside an operation: give each one its own two bars, like `|-Wx1-||-Rx1-|`, and begin a remark with #")
	}
	r.history.noteReading("the remark %s in line %d was ignored.", quoteStart(text), number)
	return nil
}

// addDrawnOperation reads an operation of a diagram, and returns the unread text after it. A mark such as
// "(timed out)" removes the end of the operation, unless the operation shows a result.
func (r diagramReader) addDrawnOperation(o Op, d drawing) (outside string, err error) {
	unmarked, mark := d.withoutNoReplyMark()
	if mark == "" {
		return d.outside, r.addBetweenBars(o, d.inside)
	}
	pending := o
	pending.End = Never
	err = r.addBetweenBars(pending, unmarked.inside)
	if err == nil {
		r.history.noteReading("%s in line %d is read as no reply, so %s takes effect at any time after its start, or never.",
			quoteStart(mark), o.Line, r.history.Ops[len(r.history.Ops)-1].invocation())
		return unmarked.outside, nil
	}
	if r.addBetweenBars(o, d.inside) == nil {
		return d.outside, nil
	}
	return "", err
}

// addBetweenBars reads the text of an operation with its strokes.
func (r diagramReader) addBetweenBars(o Op, text string) error {
	words, closed := split(strings.TrimFunc(text, func(c rune) bool { return isStroke(c) || unicode.IsSpace(c) }))
	if !closed {
		return errQuote
	}
	joined := slices.IndexFunc(words, hasInnerStrokes)
	if joined < 0 {
		return r.operations.addOperation(o, words)
	}

	// In "put x 1--ok", the strokes separate two words. In "put x a--b", that gives no valid operation, so
	// they belong to the value. An attempt that fails adds no operation.
	if err := r.operations.addOperation(o, splitAtStrokes(words)); err == nil {
		return nil
	}
	if err := r.operations.addOperation(o, words); err != nil {
		return err
	}
	r.history.noteReading("%s in line %d is read with its strokes. If that is intended, put it in quotes.", quoteStart(words[joined].text), o.Line)
	return nil
}
