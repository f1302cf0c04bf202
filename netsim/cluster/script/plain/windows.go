package plain

import (
	"strings"
	"unicode/utf8"
)

// A file in a Windows code page does not say which one it uses, so its letters cannot be decoded. But
// often its only bytes beyond ASCII are quotes and dashes that a word processor has put in, and these are
// the same in all of those code pages. This file decodes them.

// punctuation has the bytes that mean the same in all Windows code pages of one byte.
var punctuation = map[byte]string{
	0x85: "…", 0x91: "‘", 0x92: "’", 0x93: "“", 0x94: "”", 0x96: "–", 0x97: "—", 0xa0: "\u00a0",
}

// decodeWindowsPunctuation decodes the punctuation of the Windows code pages in the lines that have no
// other bytes beyond ASCII. Letters differ between code pages, and stay as they are.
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

// decodeWindowsLine decodes a line if each of its bytes beyond ASCII has one possible meaning.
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
			b.WriteString("µ") // 0xe6 in the code pages of DOS
		case !known || before >= utf8.RuneSelf || after >= utf8.RuneSelf:
			return line // two in a row are a letter of an Asian code page
		case c == openingQuote && (inQuotes || !mayAdjoinQuote(before)), c == closingQuote && (!inQuotes || !mayAdjoinQuote(after)):
			return line // both are letters in the code pages of DOS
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

// mayAdjoinQuote reports whether a byte can stand beside a quoted word.
func mayAdjoinQuote(b byte) bool { return strings.IndexByte(" \t\n,;:|()#", b) >= 0 }
