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
	words, _ := split(strings.ReplaceAll(line, "#", " ")) // a cell such as #N/A must not hide an operation
	hasDigits := strings.ContainsFunc(line, unicode.IsDigit)
	if isHeading, err := readHeading(line, words); isHeading && !hasDigits {
		return err
	}
	if hasDrawnOperation(line) {
		return notAnOperation(line)
	}
	words = bareWords(line)
	hasValue := hasDigits || strings.Contains(line, "zero")
	for i, w := range words {
		saysStartsAt := w.is("start starts begin begins") && i+1 < len(words) && words[i+1].is("at as with out")
		if hasValue && (saysStartsAt || w.is(initialWords+" initialized initialised")) {
			return fmt.Errorf("%s seems to state an initial value: write it like `initial x 0`, or begin the line with #", quoteStart(strings.TrimSpace(line)))
		}
		// A long sentence may well explain "Wx1" or "put". In a short line, they are a damaged operation.
		// A verb is an ordinary word too, so without a number, it counts only at the start of a very short line.
		earlyInShortLine := i < 6 && len(words) < 12
		_, verb := verbs[strings.ToLower(w.text)]
		opensShortLine := i < 2 && len(words) < 6
		likeCall := verb && len(w.text) > 1 && (hasDigits || opensShortLine)
		if earlyInShortLine && (isUnmistakableShortForm(w) || likeCall) {
			return notAnOperation(line)
		}
	}
	r.ignoredLines = append(r.ignoredLines, number)
	return nil
}

// beginsWithClient reports whether a line begins with the name of a client, or with a name of the same
// pattern, such as C4 beside C1. Such a line is a row, even if its operations are unreadable.
func (h *History) beginsWithClient(line string) bool {
	words := bareWords(line)
	if len(words) == 0 {
		return false
	}
	name := words[0].text
	if len(words) > 1 && isDigits(words[1].text) {
		name += words[1].text
	}
	stem := func(name string) string { return strings.ToLower(strings.TrimRight(name, "0123456789 ")) }
	isLabel := strings.HasPrefix(strings.TrimSpace(line), name+":")
	isNumbered := len(stem(name)) < len(name)
	return slices.ContainsFunc(append([]string{"c", "client"}, h.Clients...), func(client string) bool {
		sameName := name == client && len(name) > 1 // a single letter may be the article "A"
		samePattern := stem(client) == stem(name) && (isNumbered || isLabel)
		bothLetters := isLabel && len(name) == 1 && len(client) == 1 && client != "c"
		return sameName || samePattern || bothLetters
	})
}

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
