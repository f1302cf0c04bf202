package lex

import (
	"strconv"
	"unicode/utf8"
)

// SyntaxError describes an error within a line. See script.Error for the fields' meanings.
type SyntaxError struct {
	Column      int
	Found, Want string
}

// Column converts a byte offset in line to a 1-based column, counted in runes.
func Column(line string, off int) int {
	return utf8.RuneCountInString(line[:min(off, len(line))]) + 1
}

// QuoteShort truncates and quotes word for an error message.
func QuoteShort(word string) string { return strconv.Quote(Truncate(word)) }

// Truncate shortens text for an error message.
func Truncate(text string) string {
	const maxRunes = 40
	if utf8.RuneCountInString(text) > maxRunes {
		return string([]rune(text)[:maxRunes]) + "…"
	}
	return text
}
