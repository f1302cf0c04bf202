package history

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// A history copied from an exam often comes with a title or a question. We ignore such prose, but reject any line that
// may be a mistyped operation or initial value, because dropping it could change the answer.

// checkProse returns an error if a line isn't safe to ignore. It also reports whether the line is a table heading,
// which needs no note in the answer.
func checkProse(line string) (isTableHeading bool, err error) {
	hasDigits := strings.ContainsFunc(line, unicode.IsDigit)
	if !hasDigits && isHeading(line) {
		return true, checkHeading(line)
	}
	if hasDrawnOperation(line) {
		return false, notAnOperation(line)
	}

	words := bareWords(line)
	hasValue := hasDigits || strings.Contains(line, "zero")
	for i := range words {
		if hasValue && saysInitiallyAt(words, i) {
			return false, fmt.Errorf("%s seems to state an initial value: write it like `initial x 0`, or begin the line with #", quoteExcerpt(strings.TrimSpace(line)))
		}
		if hasOperationAt(words, i, hasDigits) {
			return false, notAnOperation(line)
		}
	}
	return false, nil
}

// saysInitiallyAt reports whether a phrase such as "initially" or "starts at" begins at word i.
func saysInitiallyAt(words []word, i int) bool {
	startsAt := words[i].isAnyOf("start starts begin begins") && wordAt(words, i+1).isAnyOf("at as with out")
	return startsAt || words[i].isAnyOf(initialWords+" initialized initialised")
}

// hasOperationAt reports whether words[i] seems to begin the operation of a malformed row. Sentences have verbs too, so
// the line must be as short as a row, and without a number even shorter:
//
//	c1 from 0 to 4 put x 1                  yes
//	Alice put x a                           yes
//	Can the last read return this value?    no
func hasOperationAt(words []word, i int, lineHasDigits bool) bool {
	const (
		maxBeforeVerb, maxWords         = 5, 11
		maxBeforeBareVerb, maxBareWords = 1, 5
	)
	_, inVerbs := verbs[strings.ToLower(words[i].text)]
	isLongVerb := inVerbs && len(words[i].text) > 1 // unlike the article "a"

	if isUnmistakableShortForm(words[i]) || (isLongVerb && lineHasDigits) {
		return i <= maxBeforeVerb && len(words) <= maxWords
	}
	return isLongVerb && i <= maxBeforeBareVerb && len(words) <= maxBareWords
}

// bareWords splits text into words, dropping all punctuation except "?".
func bareWords(text string) []word {
	words, _ := split(blankOut(text, func(r rune) bool { return !alphanumeric(r) && r != '?' }))
	return words
}

// hasDrawnOperation reports whether text contains both a verb and strokes or arrows.
func hasDrawnOperation(text string) bool {
	hasStrokes := slices.ContainsFunc(strings.Fields("-- <- -> (- {- __ == ─ —— ← →"), func(s string) bool { return strings.Contains(text, s) })
	return hasStrokes && slices.ContainsFunc(bareWords(text), isVerb)
}
