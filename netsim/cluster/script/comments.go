package script

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// A # can begin a comment, but users also write it in values and notes. So the rule depends on what the line
// needs at that place:
//
//	crash s1 #2          between tokens, a # after a blank begins a comment (skip)
//	put c1 colour #fff   a required text may begin with one #, unless a blank follows (hashStartsWord)
//	note See #17 # why   within free text, a # after a blank begins one unless a digit follows (commentIn)

// skip skips blanks and a comment.
func (l *lexer) skip() {
	l.skipBlanks()
	if rest := l.line[l.pos:]; strings.HasPrefix(rest, "#") && l.commentAt(l.pos) {
		l.comment = rest
		l.pos = len(l.line)
	}
}

// commentAt says whether the # at an offset starts a comment.
func (l *lexer) commentAt(off int) bool {
	r, _ := utf8.DecodeLastRuneInString(l.line[:off])
	return off == 0 || unicode.IsSpace(r)
}

// skipBlanks skips blanks, but not a comment.
func (l *lexer) skipBlanks() {
	rest := l.line[l.pos:]
	l.pos += len(rest) - len(strings.TrimLeftFunc(rest, unicode.IsSpace))
}

// hashStartsWord reports whether a # at pos begins a word rather than a comment, in a place where
// a word is needed.
func (l *lexer) hashStartsWord() bool {
	rest, ok := strings.CutPrefix(l.line[l.pos:], "#")
	r, _ := utf8.DecodeRuneInString(rest)
	return ok && rest != "" && r != '#' && !unicode.IsSpace(r)
}

// commentIn finds the comment after a text that needs no quotes, from an offset on: a #
// behind a blank, unless it belongs to a number such as #17. It returns the length of the
// line if there is none.
func commentIn(line string, from int) int {
	for i := from; i < len(line); i++ {
		if line[i] != '#' {
			continue
		}
		if i+1 < len(line) && isDigit(rune(line[i+1])) {
			continue
		}
		if r, _ := utf8.DecodeLastRuneInString(line[:i]); i > from && unicode.IsSpace(r) {
			return i
		}
	}
	return len(line)
}

// tail reads the rest of the line as text that needs no quotes: trimmed and without a
// comment.
func (l *lexer) tail() string {
	l.skipBlanks()
	start := l.pos
	if strings.HasPrefix(l.line[start:], "#") && !l.hashStartsWord() {
		l.skip()
		return ""
	}

	end := commentIn(l.line, start)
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

// withoutComment returns the line up to its comment. The lexer must have read the whole line.
func (l *lexer) withoutComment() string { return strings.TrimSuffix(l.line, l.comment) }
