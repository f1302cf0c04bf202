package failedtest

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxText is the size limit of an [Excerpt], in bytes. It leaves room for the longest messages that we write ourselves.
const MaxText = 4000

// Excerpt returns text if it has at most MaxText bytes. Otherwise it keeps the beginning and the end, which often names
// the source line, and marks the gap between them. Use it for any message that quotes the code under test.
func Excerpt(text string) string {
	const headSize, tailSize = 1000, 1000
	if len(text) <= MaxText {
		return text
	}
	head := text[:boundaryNear(text, headSize)]
	tail := text[boundaryNear(text, len(text)-tailSize):]
	return head + " … (shortened) … " + strings.TrimLeftFunc(tail, unicode.IsSpace)
}

// boundaryNear returns a position to cut text at, shortly before the given one. It prefers a space, because half of a
// path or a seed could escape a later redaction.
func boundaryNear(text string, position int) int {
	const longestWord = 300
	from := position - longestWord
	if i := strings.LastIndexFunc(text[from:position], unicode.IsSpace); i >= 0 {
		return from + i
	}
	for position > from && !utf8.RuneStart(text[position]) {
		position--
	}
	return position
}
