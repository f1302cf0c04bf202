package lex

import (
	"unicode"
	"unicode/utf8"
)

// IsDigit reports whether a character is an ASCII digit.
func IsDigit(r rune) bool { return r >= '0' && r <= '9' }

// IsDigits reports whether s has at least one character, and only digits.
func IsDigits(s string) bool {
	for i := range len(s) {
		if !IsDigit(rune(s[i])) {
			return false
		}
	}
	return s != ""
}

// IsName reports whether a word has the form of a server's or client's name.
func IsName(word string) bool {
	return len(word) >= 2 && (word[0] == 's' || word[0] == 'c') && IsDigits(word[1:])
}

// IsInvisible reports whether a character has no width and no meaning between words.
func IsInvisible(r rune) bool {
	formatting := r >= utf8.RuneSelf && unicode.Is(unicode.Cf, r)
	variationSelector := r >= 0xfe00 && r <= 0xfe0f
	return formatting || variationSelector
}

// IsGap reports whether a character separates words.
func IsGap(r rune) bool { return unicode.IsSpace(r) || IsInvisible(r) }
