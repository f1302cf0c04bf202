package lex

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Lexer splits a line into tokens. After a mistake, it yields only End. To look ahead, read from a copy.
//
// A # can begin a comment, but users also write it in values and notes. So the rule depends on what the line
// needs at that place:
//
//	crash s1 #2          between tokens, a # after a blank begins a comment (Next)
//	put c1 colour #fff   a required text may begin with one #, unless a blank follows (NextText)
//	note See #17 # why   within free text, a # after a blank begins one unless a digit follows (NextFreeText)
type Lexer struct {
	line    string
	pos     int // the byte offset of the next character
	mistake *Mistake
	comment string // the end of the line from its #, once the Lexer has skipped it
}

// New returns a lexer at the start of a line.
func New(line string) Lexer { return Lexer{line: line} }

// Line returns the whole line.
func (l *Lexer) Line() string { return l.line }

// Offset returns the byte offset of the first unread character.
func (l *Lexer) Offset() int { return l.pos }

// Seek continues at a byte offset. An earlier mistake stays.
func (l *Lexer) Seek(offset int) { l.pos = offset }

// Mistake returns the reason for an early End, or nil.
func (l *Lexer) Mistake() *Mistake { return l.mistake }

// WithoutComment returns the line up to its comment. The lexer must have read the whole line.
func (l *Lexer) WithoutComment() string { return strings.TrimSuffix(l.line, l.comment) }

// Next reads the next token. It gives the same tokens as nextAny, which has the rules.
func (l *Lexer) Next() Token {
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
		return Token{Offset: start}
	case end > start && (end == len(line) || line[end] == ' '):
		l.pos = end
		return Token{Kind: Word, isLower: !upper, Text: line[start:end], Offset: start}
	}
	return l.nextAny()
}

// NextText is like Next for a key or a value, which may begin with a #.
func (l *Lexer) NextText() Token {
	l.skipBlanks()
	if !l.hashStartsWord() {
		return l.Next()
	}
	start := l.pos
	l.pos = len(l.line)
	if length := strings.IndexFunc(l.line[start:], unicode.IsSpace); length >= 0 {
		l.pos = start + length
	}
	return Token{Kind: Word, Text: l.line[start:l.pos], Offset: start}
}

// NextFreeText reads the rest of the line as one token, which is End if there is no text.
//
//	note S1 wins          S1 wins
//	note "S1 wins"        S1 wins
//	note "S1" wins        "S1" wins
func (l *Lexer) NextFreeText() Token {
	l.skipBlanks()
	start := *l // a copy, to go back to
	if StartsWithQuote(l.line[l.pos:]) {
		first := l.Next()
		if first.Kind == End || l.Next().Kind == End {
			return first
		}
		*l = start
	}
	if text := l.Tail(); text != "" {
		return Token{Kind: Word, Text: text, Offset: start.pos}
	}
	return Token{Offset: start.pos}
}

// Tail reads the rest of the line as text that needs no quotes: trimmed and without a
// comment.
func (l *Lexer) Tail() string {
	l.skipBlanks()
	start := l.pos
	if strings.HasPrefix(l.line[start:], "#") && !l.hashStartsWord() {
		l.skip()
		return ""
	}

	end := CommentIn(l.line, start)
	if end < len(l.line) {
		l.comment = l.line[end:]
	}
	text := strings.TrimSpace(l.line[start:end])
	for i, r := range text {
		if !unicode.IsPrint(r) && !unicode.IsSpace(r) {
			l.pos = start + i
			l.unprintable(r)
			return ""
		}
	}
	l.pos = len(l.line)
	return text
}

// nextAny implements Next for all tokens.
func (l *Lexer) nextAny() Token {
	l.skip()
	start := l.pos
	switch rest := l.line[start:]; {
	case rest == "":
		return Token{Offset: start}
	case rest[0] == '|':
		l.pos++
		return Token{Kind: Bar, Text: "|", Offset: start}
	case strings.HasPrefix(rest, "->"):
		l.pos += 2
		return Token{Kind: Arrow, Text: "->", Offset: start}
	case rest[0] == '"':
		return l.quotedWord()
	}
	if text, n, ok := Quotation(l.line[start:]); ok { // typographic quotes
		l.pos += n
		return Token{Kind: Quoted, Text: text, Offset: start}
	}
	return l.bareWord()
}

// bareWord reads up to a blank, a bar or an arrow.
func (l *Lexer) bareWord() Token {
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
	return Token{Kind: Word, Text: l.line[start:l.pos], Offset: start}
}

// quotedWord reads a word that starts with a quote.
func (l *Lexer) quotedWord() Token {
	start := l.pos
	raw, err := strconv.QuotedPrefix(l.line[start:])
	if err != nil {
		if text, n, ok := Quotation(l.line[start:]); ok { // an editor changed the second quote only
			l.pos += n
			return Token{Kind: Quoted, Text: text, Offset: start}
		}
		return l.badQuote()
	}
	text, _ := strconv.Unquote(raw) // QuotedPrefix has validated it
	l.pos += len(raw)
	if rest := l.line[l.pos:]; !canEndWord(rest) {
		r, _ := utf8.DecodeRuneInString(rest)
		return l.fail(l.pos, QuoteShort(string(r))+" right after a quote",
			`a blank belongs between two words, and a quote inside a word is written \"`)
	}
	return Token{Kind: Quoted, Text: text, Offset: start}
}

// badQuote diagnoses the invalid quoted word at pos.
func (l *Lexer) badQuote() Token {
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

func (l *Lexer) unprintable(r rune) Token {
	escaped := strconv.Quote(string(r))
	return l.fail(l.pos, fmt.Sprintf("the invisible character %U", r),
		"it is written inside quotes, as "+escaped)
}

func (l *Lexer) fail(off int, found, want string) Token {
	l.mistake = &Mistake{Column: Column(l.line, off), Found: found, Want: want}
	l.pos = len(l.line)
	return Token{Offset: off}
}

// skip skips blanks and a comment.
func (l *Lexer) skip() {
	l.skipBlanks()
	if rest := l.line[l.pos:]; strings.HasPrefix(rest, "#") && l.commentAt(l.pos) {
		l.comment = rest
		l.pos = len(l.line)
	}
}

// skipBlanks skips blanks, but not a comment.
func (l *Lexer) skipBlanks() {
	rest := l.line[l.pos:]
	l.pos += len(rest) - len(strings.TrimLeftFunc(rest, unicode.IsSpace))
}

// commentAt says whether the # at an offset starts a comment.
func (l *Lexer) commentAt(off int) bool {
	r, _ := utf8.DecodeLastRuneInString(l.line[:off])
	return off == 0 || unicode.IsSpace(r)
}

// hashStartsWord reports whether a # at pos begins a word rather than a comment, in a place where
// a word is needed.
func (l *Lexer) hashStartsWord() bool {
	rest, ok := strings.CutPrefix(l.line[l.pos:], "#")
	r, _ := utf8.DecodeRuneInString(rest)
	return ok && rest != "" && r != '#' && !unicode.IsSpace(r)
}

// CommentIn finds the comment after a text that needs no quotes, from an offset on: a #
// behind a blank, unless it belongs to a number such as #17. It returns the length of the
// line if there is none.
func CommentIn(line string, from int) int {
	for i := from; i < len(line); i++ {
		if line[i] != '#' {
			continue
		}
		if i+1 < len(line) && IsDigit(rune(line[i+1])) {
			continue
		}
		if r, _ := utf8.DecodeLastRuneInString(line[:i]); i > from && unicode.IsSpace(r) {
			return i
		}
	}
	return len(line)
}
