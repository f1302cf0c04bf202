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

// checkProse accepts the heading of a table, and text such as a title or the question. It refuses text that
// could change the answer. The answer mentions ignored text, unless it is a heading.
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
			return false, fmt.Errorf("%s seems to state an initial value: write it like `initial x 0`, or begin the line with #", quoteStart(strings.TrimSpace(line)))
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

// hasOperationAt reports whether words[i] seems to begin the operation of a damaged row. Sentences have verbs too,
// so the line must be as short as a row, and without a number even shorter:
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
