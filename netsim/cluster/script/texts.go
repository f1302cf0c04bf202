package script

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file copies keys and values, which it calls texts, into the standard form of a line. They belong to the
// user, so they keep their spelling: "PUT C1 Name Ann" becomes "put c1 Name Ann".
//
// A []char is a part of the typed line, with one element for each rune. The methods named write append a word
// to the standard form.

// rewriteTexts writes the first n texts of typed, and then the rest of the line.
func (s *standardizer) rewriteTexts(typed []char, n int) *Error {
	rest := trimmed(typed)
	for ; n > 0 && len(rest) > 0; n-- {
		length := s.textLength(rest)
		s.writeText(rest[:length])
		rest = trimmed(rest[length:])
	}

	if pieces := s.appendPieces(nil, rest); len(pieces) > 1 && pieces[0].is("via") {
		return s.rewriteWords(pieces) // "Via server 1" becomes "via s1"
	}
	if isComment := hasPrefix(rest, "//"); !isComment {
		s.writeTyped(rest) // for the parser to accept or refuse
	}
	return nil
}

// textLength returns the number of characters of the first text in typed, which must not be empty.
func (f *form) textLength(typed []char) int {
	line := f.typedText(typed)
	if _, size, ok := quotation(line); ok { // typographic quotes: “two words”
		return utf8.RuneCountInString(line[:size])
	}
	if literal, ok := straightQuotation(line); ok { // "two words"
		return utf8.RuneCountInString(literal)
	}

	// A text without quotes ends at a blank. But a row from a spreadsheet has tabs between its cells, so a text
	// after a tab ends only at the next tab: "put\tc1\tx\ttwo words" has one value.
	isCell := strings.HasSuffix(f.typed[:typed[0].at], "\t")
	for i, c := range typed {
		if c.r == '\t' || (unicode.IsSpace(c.r) && !isCell) {
			return i
		}
	}
	return len(typed)
}

// straightQuotation returns the Go string in double quotes with which a line begins, including the quotes.
func straightQuotation(line string) (literal string, ok bool) {
	literal, err := strconv.QuotedPrefix(line)
	return literal, err == nil && literal[0] == '"'
}

// writeText writes a text without the blanks and invisible characters at its ends. If it has some inside, as
// many emoji do, it gets quotes.
func (f *form) writeText(typed []char) {
	typed = trimmed(typed)
	if text := f.typedText(typed); strings.ContainsFunc(text, isGap) && !quoted(text) {
		f.writeWord(strconv.Quote(text), typed[0].at)
	} else {
		f.writeTyped(typed)
	}
}
