package plain

import (
	"strings"
	"unicode/utf8"
)

// A file doesn't say which Windows code page it uses, so we can't decode its letters. Often, though, its only non-ASCII
// bytes are quotes and dashes inserted by a word processor. Those are the same across code pages, so this file decodes
// them.

// punctuation decodes the bytes that are common to all single-byte Windows code pages.
var punctuation = map[byte]string{
	0x85: "…", 0x91: "‘", 0x92: "’", 0x93: "“", 0x94: "”", 0x96: "–", 0x97: "—", 0xa0: "\u00a0",
}

// decodeWindowsPunctuation decodes Windows punctuation on lines that contain no other non-ASCII bytes. Letters vary
// between code pages, so they're left alone.
func decodeWindowsPunctuation(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for line := range strings.Lines(text) {
		if !utf8.ValidString(line) {
			line = decodeWindowsLine(line)
		}
		b.WriteString(line)
	}
	return b.String()
}

// decodeWindowsLine decodes line if all its non-ASCII bytes are unambiguous, and otherwise returns it unchanged.
func decodeWindowsLine(line string) string {
	var b strings.Builder
	inQuotes := false
	for i := range len(line) {
		c := line[i]
		if c < utf8.RuneSelf {
			b.WriteByte(c)
			continue
		}
		before, after := byte(' '), byte(' ')
		if i > 0 {
			before = line[i-1]
		}
		if i+1 < len(line) {
			after = line[i+1]
		}
		const openingQuote, closingQuote = 0x93, 0x94
		switch s, known := punctuation[c]; {
		case (c == 0xb5 || c == 0xe6) && isDigit(before) && (after == 's' || after == 'S'):
			b.WriteString("µ") // DOS code pages use 0xe6
		case !known || before >= utf8.RuneSelf || after >= utf8.RuneSelf:
			return line // two in a row form a character in Asian code pages
		case c == openingQuote && (inQuotes || !mayAdjoinQuote(before)), c == closingQuote && (!inQuotes || !mayAdjoinQuote(after)):
			return line // both are letters in DOS code pages
		default:
			if c == openingQuote || c == closingQuote {
				inQuotes = c == openingQuote
			}
			b.WriteString(s)
		}
	}
	if inQuotes {
		return line
	}
	return b.String()
}

func isDigit(b byte) bool { return b >= '0' && b <= '9' }

// mayAdjoinQuote reports whether b can appear next to a quoted word.
func mayAdjoinQuote(b byte) bool { return strings.IndexByte(" \t\n,;:|()#", b) >= 0 }
