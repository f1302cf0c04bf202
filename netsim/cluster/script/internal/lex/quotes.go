package lex

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Editors and phones replace straight quotes with typographic ones, so "two words" may arrive as “two
// words” or „two words“. This file reads such a word as if it had straight quotes.

// closingQuotes maps each opening quote to the typographic quotes that can close it. Some languages use the same
// character at both ends.
var closingQuotes = map[rune]string{
	'"': "“”„‟", '“': "”“", '”': "”", '„': "“”", '‟': "”", '«': "»", '»': "«", '＂': "＂",
	'‘': "’", '‚': "‘’",
}

// ClosingQuotes returns the typographic quotes that can match opening, or "" if it isn't a quote.
func ClosingQuotes(opening rune) string { return closingQuotes[opening] }

// StartsWithQuote reports whether s begins with a quote.
func StartsWithQuote(s string) bool {
	r, _ := utf8.DecodeRuneInString(s)
	return closingQuotes[r] != ""
}

// Quotation reads a word in typographic quotes from the start of line. n is its length in bytes, including the quotes.
// Escapes work as in straight quotes.
func Quotation(line string) (text string, n int, ok bool) {
	first, size := utf8.DecodeRuneInString(line)
	ends := closingQuotes[first]
	if ends == "" {
		return "", 0, false
	}
	if text, n, ok = readUntilQuote(line, size, ends); !ok && first != '"' && strings.Count(line[size:], `"`) == 1 {
		return readUntilQuote(line, size, `"`) // an editor changed only the opening quote
	}
	return text, n, ok
}

// readUntilQuote reads a quoted word up to one of the closing quotes in ends.
func readUntilQuote(line string, start int, ends string) (text string, n int, ok bool) {
	escaped := false
	for i := start; i < len(line); {
		r, width := utf8.DecodeRuneInString(line[i:])
		if !escaped && strings.ContainsRune(ends, r) && canEndWord(line[i+width:]) {
			return unescape(line[start:i]), i + width, true
		}
		escaped = r == '\\' && !escaped
		i += width
	}
	return "", 0, false
}

// canEndWord reports whether the given text may follow a closing quote. It must be empty or start with whitespace, a
// bar or an arrow.
func canEndWord(after string) bool {
	r, _ := utf8.DecodeRuneInString(after)
	return after == "" || unicode.IsSpace(r) || r == '|' || strings.HasPrefix(after, "->")
}

// unescape decodes the escapes in text from between typographic quotes. It gives up if any is invalid.
func unescape(raw string) string {
	if !strings.Contains(raw, `\`) {
		return raw
	}
	raw = strings.NewReplacer(`\“`, `\"`, `\”`, `\"`, `\\`, `\\`).Replace(raw)
	var b strings.Builder
	for rest := raw; rest != ""; {
		r, wide, tail, err := strconv.UnquoteChar(rest, '"')
		switch {
		case err != nil && rest[0] == '"':
			b.WriteByte('"')
			tail = rest[1:]
		case err != nil:
			return raw
		case wide:
			b.WriteRune(r)
		default:
			b.WriteByte(byte(r))
		}
		rest = tail
	}
	return b.String()
}
