package lex

import (
	"unicode"
	"unicode/utf8"
)

// IsDigit reports whether r is an ASCII digit.
func IsDigit(r rune) bool { return r >= '0' && r <= '9' }

// IsDigits reports whether s is a non-empty string of digits.
func IsDigits(s string) bool {
	for i := range len(s) {
		if !IsDigit(rune(s[i])) {
			return false
		}
	}
	return s != ""
}

// IsName reports whether word looks like a server or client name, such as s1 or c2.
func IsName(word string) bool {
	return len(word) >= 2 && (word[0] == 's' || word[0] == 'c') && IsDigits(word[1:])
}

// IsInvisible reports whether r is a zero-width formatting character or variation selector.
func IsInvisible(r rune) bool {
	formatting := r >= utf8.RuneSelf && unicode.Is(unicode.Cf, r)
	variationSelector := r >= 0xfe00 && r <= 0xfe0f
	return formatting || variationSelector
}

// IsGap reports whether r is whitespace or invisible.
func IsGap(r rune) bool { return unicode.IsSpace(r) || IsInvisible(r) }
