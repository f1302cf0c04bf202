package history

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// A history that was copied from an exam has other text around it, such as a title or the question. This
// file decides whether a line may be ignored. It refuses a line that may be a mistyped operation or an
// initial value, because dropping it could change the answer.

// readProse skips the heading of a table, and text such as a title or the question. It refuses text that
// could change the answer.
func (r *reader) readProse(number int, line string) error {
	hasDigits := strings.ContainsFunc(line, unicode.IsDigit)
	if !hasDigits && isHeading(line) {
		return checkHeading(line)
	}
	if hasDrawnOperation(line) {
		return notAnOperation(line)
	}

	p := prose{words: bareWords(line), hasDigits: hasDigits}
	hasValue := hasDigits || strings.Contains(line, "zero")
	for i := range p.words {
		if hasValue && p.saysInitiallyAt(i) {
			return fmt.Errorf("%s seems to state an initial value: write it like `initial x 0`, or begin the line with #", quoteStart(strings.TrimSpace(line)))
		}
		if p.hasOperationAt(i) {
			return notAnOperation(line)
		}
	}
	r.ignoredLines = append(r.ignoredLines, number)
	return nil
}

// prose is a line that is no valid row.
type prose struct {
	words     []word
	hasDigits bool
}

// saysInitiallyAt reports whether a phrase such as "initially" or "starts at" begins at word i.
func (p prose) saysInitiallyAt(i int) bool {
	startsAt := p.words[i].is("start starts begin begins") && wordAt(p.words, i+1).is("at as with out")
	return startsAt || p.words[i].is(initialWords+" initialized initialised")
}

// rowShape limits a line that may be a damaged row. A longer one is a sentence, which may well explain "Wx1".
type rowShape struct{ maxWordsBeforeVerb, maxWords int }

var (
	fullRow = rowShape{maxWordsBeforeVerb: 5, maxWords: 11} // "c1 from 0 to 4 put x 1"
	bareRow = rowShape{maxWordsBeforeVerb: 1, maxWords: 5}  // "Alice put x a"
)

// hasOperationAt reports whether word i seems to begin the operation of a damaged row. A verb is an ordinary
// word too, so in a line without a number, it counts only in the narrower shape.
func (p prose) hasOperationAt(i int) bool {
	fits := func(s rowShape) bool { return i <= s.maxWordsBeforeVerb && len(p.words) <= s.maxWords }
	w := p.words[i]
	_, inVerbs := verbs[strings.ToLower(w.text)]
	isLongVerb := inVerbs && len(w.text) > 1 // unlike the article "a"

	if isUnmistakableShortForm(w) || (isLongVerb && p.hasDigits) {
		return fits(fullRow)
	}
	return isLongVerb && fits(bareRow)
}

// beginsWithClient reports whether a line begins with the name of a client, or with a similar one. Such a
// line is a row, even if its operations are unreadable.
func (h *History) beginsWithClient(line string) bool {
	words := bareWords(line)
	if len(words) == 0 {
		return false
	}
	name := words[0].text
	if number := wordAt(words, 1).text; isDigits(number) { // "Client 4"
		name += number
	}
	isLabel := strings.HasPrefix(strings.TrimSpace(line), name+":")
	isNumbered := len(nameStem(name)) < len(name)

	usualNames := []string{"c", "client"}
	return slices.ContainsFunc(append(usualNames, h.Clients...), func(client string) bool {
		sameName := name == client && len(name) > 1                                   // a single letter may be the article "A"
		samePattern := nameStem(client) == nameStem(name) && (isNumbered || isLabel)  // "P4" beside P1
		bothLetters := isLabel && len(name) == 1 && len(client) == 1 && client != "c" // "B:" beside A
		return sameName || samePattern || bothLetters
	})
}

// nameStem returns "client" for "Client 4".
func nameStem(name string) string { return strings.ToLower(strings.TrimRight(name, "0123456789 ")) }

// bareWords returns the words of a text without its strokes, arrows and brackets.
func bareWords(text string) []word {
	words, _ := split(blankOut(text, func(r rune) bool { return !alphanumeric(r) && r != '?' }))
	return words
}

// hasDrawnOperation reports whether a text has an operation next to strokes or arrows.
func hasDrawnOperation(text string) bool {
	hasStrokes := slices.ContainsFunc(strings.Fields("-- <- -> (- {- __ == ─ —— ← →"), func(s string) bool { return strings.Contains(text, s) })
	return hasStrokes && slices.ContainsFunc(bareWords(text), isVerb)
}

// looksLikeOperation reports whether a label or a remark may contain an operation. The reader must
// not ignore such a text.
func looksLikeOperation(text string) bool {
	words := bareWords(text)
	hasCall := slices.ContainsFunc(words, isVerb) && strings.Count(text, "(") > 1 // a remark has its own parenthesis
	return hasCall || hasDrawnOperation(text) || slices.ContainsFunc(words, isUnmistakableShortForm)
}
