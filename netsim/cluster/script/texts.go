package script

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// This file copies keys and values into the standard form of a line. They belong to the user, so the code
// works on the typed characters: "PUT C1 Name Ann" becomes "put c1 Name Ann".

// texts copies n keys and values as the user typed them. It rewrites a following "via s1", drops a
// comment after //, and copies any other rest.
func (s *standardizer) texts(rest []char, n int) *Error {
	for ; n > 0; n-- {
		rest = trimmed(rest)
		if len(rest) == 0 {
			return nil
		}
		end := s.textEnd(rest)
		s.oneText(rest[:end])
		rest = rest[end:]
	}

	rest = trimmed(rest)
	if pieces := s.appendPieces(nil, rest); len(pieces) > 1 && pieces[0].text == "via" {
		return s.wordsOf(pieces)
	}
	if !hasPrefix(rest, "//") {
		s.copy(rest)
	}
	return nil
}

// textEnd returns the number of characters of the key or value at the start of rest, which is not empty.
func (s *standardizer) textEnd(rest []char) int {
	line := s.string(rest)
	if _, n, ok := quotation(line); ok {
		return charsIn(rest, n)
	}
	if raw, err := strconv.QuotedPrefix(line); err == nil && raw[0] == '"' {
		return charsIn(rest, len(raw))
	}

	gap := func(c char) bool { return unicode.IsSpace(c.r) }
	if at := rest[0].at; at > 0 && s.typed[at-1] == '\t' { // a cell, which may have blanks
		gap = func(c char) bool { return c.r == '\t' }
	}
	if end := slices.IndexFunc(rest, gap); end >= 0 {
		return end
	}
	return len(rest)
}

// charsIn returns the number of characters in the first bytes of chars.
func charsIn(chars []char, bytes int) int {
	n := 0
	for ; bytes > 0; n++ {
		bytes -= chars[n].n
	}
	return n
}

// string returns characters as they were typed.
func (s *standardizer) string(chars []char) string {
	if n := len(chars); n > 0 && chars[n-1].end()-chars[0].at == n { // adjacent bytes
		return s.typed[chars[0].at:chars[n-1].end()]
	}
	var b strings.Builder
	for _, c := range chars {
		b.WriteString(s.typed[c.at:c.end()])
	}
	return b.String()
}

// oneText copies a key or value without invisible characters at its ends, and in quotes if it
// has some inside, as emoji do.
func (s *standardizer) oneText(chars []char) {
	chars = trimmed(chars)
	if len(chars) == 0 {
		return
	}
	if text := s.string(chars); strings.ContainsFunc(text, isGap) && !quoted(text) {
		s.word(strconv.Quote(text), chars[0].at)
		return
	}
	s.copy(chars)
}
