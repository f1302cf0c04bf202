package lex

import (
	"strconv"
	"unicode/utf8"
)

// Mistake is an error in one line. Its fields mean the same as those of script.Error.
type Mistake struct {
	Column      int
	Found, Want string
}

// Column turns a byte offset of a line into a column.
func Column(line string, off int) int {
	return utf8.RuneCountInString(line[:min(off, len(line))]) + 1
}

// QuoteShort quotes and shortens a word for an error.
func QuoteShort(word string) string { return strconv.Quote(Truncate(word)) }

// Truncate shortens a text for an error.
func Truncate(text string) string {
	const most = 40
	if utf8.RuneCountInString(text) > most {
		return string([]rune(text)[:most]) + "…"
	}
	return text
}
