package lex

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Lexer splits a line into tokens. After an error, it only returns End. To look ahead, read from a copy.
//
// A # can start a comment, but users also type it in values and notes, so its meaning depends on what the parser
// expects next:
//
//	crash s1 #2          between tokens, # after a space starts a comment (Next)
//	put c1 colour #fff   a key or value may start with one #, unless a space follows (NextText)
//	note See #17 # why   in free text, # after a space starts a comment unless a digit follows (NextFreeText)
type Lexer struct {
	line    string
	pos     int // the byte offset of the next character
	err     *SyntaxError
	comment string // the comment, including its #, once it has been skipped
}

// New returns a lexer at the start of a line.
func New(line string) Lexer { return Lexer{line: line} }

// Line returns the whole line.
func (l *Lexer) Line() string { return l.line }

// Offset returns the byte offset of the first unread character.
func (l *Lexer) Offset() int { return l.pos }

// Seek moves to a byte offset. It doesn't clear an earlier error.
func (l *Lexer) Seek(offset int) { l.pos = offset }

// Err returns the error that caused an early End, or nil.
func (l *Lexer) Err() *SyntaxError { return l.err }

// WithoutComment returns the line up to its comment. The lexer must have read the whole line.
func (l *Lexer) WithoutComment() string { return strings.TrimSuffix(l.line, l.comment) }

// Next reads the next token. It's an optimized version of nextSlow, which defines the rules.
func (l *Lexer) Next() Token {
	// Fast path for a typical word: ASCII characters from '.' to 'z', with single spaces around it. That range excludes
	// quotes, "#", "|" and an arrow's "-".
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
	return l.nextSlow()
}

// NextText is like Next, but reads a key or value, which may start with #.
func (l *Lexer) NextText() Token {
	l.skipSpace()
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
	l.skipSpace()
	start := *l // saved for backtracking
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

// Tail reads the rest of the line as unquoted text, dropping surrounding whitespace and any comment.
func (l *Lexer) Tail() string {
	l.skipSpace()
	start := l.pos
	if strings.HasPrefix(l.line[start:], "#") && !l.hashStartsWord() {
		l.skipSpaceAndComment()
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

// nextSlow is the general case of Next.
func (l *Lexer) nextSlow() Token {
	l.skipSpaceAndComment()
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

// bareWord reads up to whitespace, a bar or an arrow.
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
				`quotes must surround the whole value, like "two words"; write a quote inside it as \"`)
		}
		if !unicode.IsPrint(r) {
			return l.unprintable(r)
		}
		l.pos += n
	}
	return Token{Kind: Word, Text: l.line[start:l.pos], Offset: start}
}

func (l *Lexer) quotedWord() Token {
	start := l.pos
	raw, err := strconv.QuotedPrefix(l.line[start:])
	if err != nil {
		if text, n, ok := Quotation(l.line[start:]); ok { // an editor changed only the closing quote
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
			`a space must follow a closing quote; write a quote inside a value as \"`)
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
				`inside quotes, you must write \\ for a backslash, \" for a quote and \n for a new line`)
		}
		rest = tail
	}
	return l.fail(l.pos, "a quote that is never closed", `quoted text needs a closing quote, like "two words"`)
}

func (l *Lexer) unprintable(r rune) Token {
	escaped := strconv.Quote(string(r))
	return l.fail(l.pos, fmt.Sprintf("the invisible character %U", r),
		"it isn't allowed here: remove it, or write it inside quotes as "+escaped)
}

func (l *Lexer) fail(off int, found, want string) Token {
	l.err = &SyntaxError{Column: Column(l.line, off), Found: found, Want: want}
	l.pos = len(l.line)
	return Token{Offset: off}
}

func (l *Lexer) skipSpaceAndComment() {
	l.skipSpace()
	if rest := l.line[l.pos:]; strings.HasPrefix(rest, "#") && l.commentAt(l.pos) {
		l.comment = rest
		l.pos = len(l.line)
	}
}

func (l *Lexer) skipSpace() {
	rest := l.line[l.pos:]
	l.pos += len(rest) - len(strings.TrimLeftFunc(rest, unicode.IsSpace))
}

// commentAt reports whether the # at the given offset starts a comment.
func (l *Lexer) commentAt(off int) bool {
	r, _ := utf8.DecodeLastRuneInString(l.line[:off])
	return off == 0 || unicode.IsSpace(r)
}

// hashStartsWord reports whether a # at pos starts a word rather than a comment, given that a word is expected.
func (l *Lexer) hashStartsWord() bool {
	rest, ok := strings.CutPrefix(l.line[l.pos:], "#")
	r, _ := utf8.DecodeRuneInString(rest)
	return ok && rest != "" && r != '#' && !unicode.IsSpace(r)
}

// CommentIn returns the offset of the comment that follows the unquoted text starting at the given offset, or len(line)
// if there is none. A comment starts at a # after whitespace, unless it's part of a number such as #17.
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
