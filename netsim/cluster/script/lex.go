package script

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The lexer splits one line into tokens: bare words, quoted words, "|" and "->". A # at the start of a
// word usually begins a comment. For example, `cut s1 -> s2 # one way` has four tokens.

type tokenKind uint8

const (
	tokEnd    tokenKind = iota // the end of the line, or an error
	tokWord                    // a bare word
	tokQuoted                  // a word in double quotes
	tokBar                     // |
	tokArrow                   // ->
)

// token is a word of a line.
type token struct {
	kind    tokenKind
	isLower bool   // it is known to be a bare word in lower case
	text    string // without quotes and escapes
	off     int    // where it starts, in bytes
}

// lower returns a bare word in lower case, and "" for other tokens.
func (t token) lower() string {
	if t.isLower {
		return t.text
	}
	if t.kind != tokWord {
		return ""
	}
	return strings.ToLower(t.text)
}

// found describes the token for an error.
func (t token) found() string {
	if t.kind == tokEnd {
		return "the end of the line"
	}
	return quoteShort(t.text)
}

// lexer splits a line into tokens. After a mistake, it sets err and yields only tokEnd.
type lexer struct {
	line    string
	pos     int // the byte offset of the next character
	err     *Error
	comment string // the end of the line from its #, once the lexer has skipped it
}

func (l *lexer) fail(off int, found, want string) token {
	l.err = &Error{Column: column(l.line, off), Found: found, Want: want}
	l.pos = len(l.line)
	return token{off: off}
}

// next reads the next token. It gives the same tokens as nextAny, which has the rules.
func (l *lexer) next() token {
	// This is a fast path for the usual word, which has only ASCII characters from '.' to 'z', between
	// single blanks. That range excludes quotes, "#", "|" and the "-" of an arrow.
	line, start := l.line, l.pos
	if start < len(line) && line[start] == ' ' {
		start++
	}
	end, upper := start, false
	for ; end < len(line) && line[end] >= '.' && line[end] <= 'z'; end++ {
		upper = upper || ('A' <= line[end] && line[end] <= 'Z')
	}
	switch {
	case start == len(line):
		l.pos = start
		return token{off: start}
	case end > start && (end == len(line) || line[end] == ' '):
		l.pos = end
		return token{kind: tokWord, isLower: !upper, text: line[start:end], off: start}
	}
	return l.nextAny()
}

// nextAny implements next for all tokens.
func (l *lexer) nextAny() token {
	l.skip()
	start := l.pos
	switch rest := l.line[start:]; {
	case rest == "":
		return token{off: start}
	case rest[0] == '|':
		l.pos++
		return token{kind: tokBar, text: "|", off: start}
	case strings.HasPrefix(rest, "->"):
		l.pos += 2
		return token{kind: tokArrow, text: "->", off: start}
	case rest[0] == '"':
		return l.quoted()
	}
	if text, n, ok := quotation(l.line[start:]); ok { // typographic quotes
		l.pos += n
		return token{kind: tokQuoted, text: text, off: start}
	}
	return l.bareWord()
}

// bareWord reads up to a blank, a bar or an arrow.
func (l *lexer) bareWord() token {
	start := l.pos
	for l.pos < len(l.line) {
		r, n := utf8.DecodeRuneInString(l.line[l.pos:])
		arrow := r == '-' && strings.HasPrefix(l.line[l.pos:], "->")
		if r == '|' || unicode.IsSpace(r) || arrow {
			break
		}
		if r == '"' {
			return l.fail(l.pos, "a quote inside a word",
				`a word is quoted as a whole, like "two words", and a quote inside it is \"`)
		}
		if !unicode.IsPrint(r) {
			return l.unprintable(r)
		}
		l.pos += n
	}
	return token{kind: tokWord, text: l.line[start:l.pos], off: start}
}

func (l *lexer) unprintable(r rune) token {
	escaped := strconv.Quote(string(r))
	return l.fail(l.pos, fmt.Sprintf("the invisible character %U", r),
		"it is written inside quotes, as "+escaped)
}

// quoted reads a word that starts with a quote.
func (l *lexer) quoted() token {
	start := l.pos
	raw, err := strconv.QuotedPrefix(l.line[start:])
	if err != nil {
		if text, n, ok := quotation(l.line[start:]); ok { // an editor changed the second quote only
			l.pos += n
			return token{kind: tokQuoted, text: text, off: start}
		}
		return l.badQuote()
	}
	text, _ := strconv.Unquote(raw) // QuotedPrefix has validated it
	l.pos += len(raw)
	if rest := l.line[l.pos:]; !canEndWord(rest) {
		r, _ := utf8.DecodeRuneInString(rest)
		return l.fail(l.pos, quoteShort(string(r))+" right after a quote",
			`a blank belongs between two words, and a quote inside a word is written \"`)
	}
	return token{kind: tokQuoted, text: text, off: start}
}

// badQuote diagnoses the invalid quoted word at pos.
func (l *lexer) badQuote() token {
	rest := l.line[l.pos+1:]
	for rest != "" && rest[0] != '"' {
		off := len(l.line) - len(rest)
		_, _, tail, err := strconv.UnquoteChar(rest, '"')
		if err != nil {
			return l.fail(off, "an unknown escape sequence",
				`inside quotes a backslash is written \\, a quote \" and a new line \n`)
		}
		rest = tail
	}
	return l.fail(l.pos, "a quote that is never closed", `a quoted word ends with a quote, like "two words"`)
}

// wantUTF8 is the error text for an invalid encoding.
const wantUTF8 = "only text in UTF-8 or UTF-16 can be read: save the file as UTF-8"

// checkEncoding returns an error if a line contains bytes that are not text.
func checkEncoding(line string) *Error {
	if utf8.ValidString(line) && strings.IndexByte(line, 0) < 0 {
		return nil
	}
	for i, r := range line {
		switch {
		case r == 0:
			return &Error{Column: column(line, i), Found: "a NUL byte", Want: wantUTF8}
		case r == utf8.RuneError:
			if _, n := utf8.DecodeRuneInString(line[i:]); n == 1 {
				return &Error{Column: column(line, i), Found: fmt.Sprintf("the byte 0x%02x", line[i]),
					Want: wantUTF8}
			}
		}
	}
	return nil
}

// locate returns the column of the nth occurrence of a word after a byte offset, or 0. The word
// may be part of a list with commas.
func locate(line string, from int, word string, nth int) int {
	if word == "" {
		return 0
	}
	l := lexer{line: line, pos: from}
	for t := l.next(); t.kind != tokEnd; t = l.next() {
		parts := splitList(t)
		if strings.EqualFold(t.text, word) { // the word itself may have commas
			parts = []token{t}
		}
		for _, part := range parts {
			if !strings.EqualFold(part.text, word) {
				continue
			}
			if nth <= 1 {
				return column(line, part.off)
			}
			nth--
		}
	}
	return 0
}

// splitList splits a word at its commas. It ignores a comma at either end.
func splitList(t token) []token {
	if t.kind != tokWord || !strings.Contains(t.text, ",") {
		return []token{t}
	}
	var out []token
	off := t.off
	for part := range strings.SplitSeq(t.text, ",") {
		if part != "" {
			out = append(out, token{kind: tokWord, text: part, off: off})
		}
		off += len(part) + 1
	}
	return out
}
