package spelling

import (
	"slices"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster/script/internal/lex"
)

// char is a rune with its byte offset and length in the line.
type char struct {
	r     rune
	at, n int
}

func (c char) end() int { return c.at + c.n }

// appendCharacters decodes line and appends its characters to chars.
func appendCharacters(chars []char, line string) []char {
	chars = slices.Grow(chars, len(line))
	for i := 0; i < len(line); {
		r, n := utf8.DecodeRuneInString(line[i:])
		chars = append(chars, char{r, i, n})
		i += n
	}
	return chars
}

// textOf returns chars as they were typed in line.
func textOf(line string, chars []char) string {
	if n := len(chars); n > 0 && chars[n-1].end()-chars[0].at == n { // contiguous single-byte characters
		return line[chars[0].at:chars[n-1].end()]
	}
	var b strings.Builder
	for _, c := range chars {
		b.WriteString(line[c.at:c.end()])
	}
	return b.String()
}

func trimmed(chars []char) []char {
	for len(chars) > 0 && lex.IsGap(chars[0].r) {
		chars = chars[1:]
	}
	for len(chars) > 0 && lex.IsGap(chars[len(chars)-1].r) {
		chars = chars[:len(chars)-1]
	}
	return chars
}

func hasPrefix(chars []char, s string) bool {
	if len(chars) < len(s) {
		return false
	}
	for i := range len(s) {
		if chars[i].r != rune(s[i]) {
			return false
		}
	}
	return true
}

// startsWithAny reports whether chars starts with a character in set.
func startsWithAny(chars []char, set string) bool {
	return len(chars) > 0 && strings.ContainsRune(set, chars[0].r)
}

// cutAtOpeningQuote splits chars before the first opening quote. If there is none, rest is empty.
func cutAtOpeningQuote(chars []char) (before, rest []char) {
	for i, c := range chars {
		if isOpeningQuote := lex.ClosingQuotes(c.r) != ""; isOpeningQuote {
			return chars[:i], chars[i:]
		}
	}
	return chars, nil
}
