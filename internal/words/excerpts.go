package words

import (
	"strings"
	"unicode/utf8"
)

// Head truncates a long text to its first maxRunes characters and an ellipsis.
func Head(text string, maxRunes int) string {
	if utf8.RuneCountInString(text) > maxRunes {
		return string([]rune(text)[:maxRunes]) + "…"
	}
	return text
}

// Tail truncates a long text to an ellipsis and its last maxRunes characters. It suits values, because Appends change
// their end.
func Tail(text string, maxRunes int) string {
	if runes := []rune(text); len(runes) > maxRunes {
		return "…" + string(runes[len(runes)-maxRunes:])
	}
	return text
}

// TailBytes is like [Tail], but counts bytes. It drops invalid UTF-8, such as a split character, from a truncated text.
func TailBytes[T string | []byte](text T, maxBytes int) string {
	if len(text) > maxBytes {
		return "…" + strings.ToValidUTF8(string(text[len(text)-maxBytes:]), "")
	}
	return string(text)
}

// CommonPrefixLen returns the number of leading bytes that a and b share.
func CommonPrefixLen[T ~string | ~[]byte](a, b T) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
