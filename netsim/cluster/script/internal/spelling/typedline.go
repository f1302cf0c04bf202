package spelling

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/netsim/cluster/script/internal/lex"
)

// typedLine is the input of a [Rewriter]. It splits parts of the line into pieces, and finds the ends of texts.
type typedLine struct {
	text  string
	chars []char // the whole line without its markup; only reset changes it

	// Reused memory.
	all   []char // with the markup
	plain []char // the last result of syntax
}

func (l *typedLine) reset(text string) {
	l.text = text
	l.all = appendCharacters(l.all[:0], text)
	l.chars = stripMarkup(l.all)
}

// from returns the characters from a byte offset on.
func (l *typedLine) from(at int) []char {
	i := slices.IndexFunc(l.chars, func(c char) bool { return c.at >= at })
	if i < 0 {
		return nil
	}
	return l.chars[i:]
}

// fromFirst returns the characters from the first piece of a list on, or nil for an empty list.
func (l *typedLine) fromFirst(list []piece) []char {
	if len(list) == 0 {
		return nil
	}
	return l.from(list[0].at)
}

// appendPieces splits a part of the typed line up to its comment.
func (l *typedLine) appendPieces(list []piece, chars []char) []piece {
	chars = l.syntax(chars)
	for i := 0; i < len(chars); {
		if chars[i].r == '#' || hasPrefix(chars[i:], "//") {
			break
		}
		if unicode.IsSpace(chars[i].r) {
			i++
			continue
		}

		kind, end := scanPiece(chars, i)
		p := piece{kind: kind, at: chars[i].at, end: chars[end-1].end()}
		p.text = lowered(chars[i:end], l.text[p.at:p.end])
		if kind == pieceNumber && p.text[0] == '.' {
			p.text = "0" + p.text
		}
		list = append(list, p)
		i = end
	}
	return list
}

// typographic maps characters that editors, phones and input methods put in place of those
// of the language.
var typographic = map[rune]string{
	'‐': "-", '‑': "-", '‒': "-", '–': "-", '—': "-", '―': "-", '−': "-", '﹣': "-",
	'…': "..", '‥': "..", '→': "->", '⟶': "->", '➔': "->", '➜': "->", '⇒': "->", '↔': "<->", '⟷': "<->",
	'¦': "|", '│': "|", '∣': "|", '、': ",", '。': ".", '٪': "%", '×': "x",
	'“': `"`, '”': `"`, '„': `"`, '‟': `"`, '«': `"`, '»': `"`, '‘': "'", '’': "'", '‚': "'", '´': "'",
}

// escape begins a control sequence of a terminal.
const escape = 0x1b

// syntax replaces typographic and full-width characters, and removes invisible ones. Do not use
// it on keys, values or notes. The result is valid until the next call.
func (l *typedLine) syntax(chars []char) []char {
	if !slices.ContainsFunc(chars, func(c char) bool { return c.r >= utf8.RuneSelf || c.r == escape }) {
		return chars
	}
	out := l.plain[:0]
	for i := 0; i < len(chars); i++ {
		c := chars[i]
		if c.r == escape && i+1 < len(chars) && chars[i+1].r == '[' { // colours of a terminal
			for i += 2; i < len(chars) && (chars[i].r < '@' || chars[i].r > '~'); i++ {
			}
			continue
		}
		if c.r < utf8.RuneSelf {
			out = append(out, c)
			continue
		}
		if c.r >= '！' && c.r <= '～' {
			c.r -= '！' - '!'
		}
		if s, ok := typographic[c.r]; ok {
			for _, r := range s {
				out = append(out, char{r, c.at, c.n})
			}
			continue
		}
		if !lex.IsInvisible(c.r) {
			out = append(out, c)
		}
	}
	l.plain = out
	return out
}

// textLength returns the number of characters of the first text in typed, which must not be empty.
func (l *typedLine) textLength(typed []char) int {
	line := textOf(l.text, typed)
	if _, size, ok := lex.Quotation(line); ok { // typographic quotes: “two words”
		return utf8.RuneCountInString(line[:size])
	}
	if literal, ok := straightQuotation(line); ok { // "two words"
		return utf8.RuneCountInString(literal)
	}

	// A text without quotes ends at a blank. But a row from a spreadsheet has tabs between its cells, so a text
	// after a tab ends only at the next tab: "put\tc1\tx\ttwo words" has one value.
	isCell := strings.HasSuffix(l.text[:typed[0].at], "\t")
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

// sentenceLength returns the number of characters of the sentence at the start of chars, including both
// quotes. chars must not be empty. If it does not begin with a complete sentence, the result is the
// length of a key or value, as textLength finds it.
func (l *typedLine) sentenceLength(chars []char) int {
	// Straight quotes follow the rules of Go, so typographic quotes between them are ordinary text.
	if literal, ok := straightQuotation(textOf(l.text, chars)); ok {
		return utf8.RuneCountInString(literal)
	}

	// A typographic quote may also be an apostrophe, so the character after it decides. In
	// ‘S1’s log’, the first ’ is followed by a letter, and only the second ’ ends the sentence.
	closers := lex.ClosingQuotes(chars[0].r)
	for i := 1; i < len(chars); i++ {
		isCloser := strings.ContainsRune(closers, chars[i].r)
		isEscaped := chars[i-1].r == '\\'
		if isCloser && !isEscaped && canFollowSentence(chars[i+1:]) {
			return i + 1
		}
	}
	return l.textLength(chars)
}

// canFollowSentence reports whether rest is empty, or begins with a blank, a bar or a punctuation mark.
func canFollowSentence(rest []char) bool {
	const signs = "|,;:.，；：。、"
	return len(rest) == 0 || lex.IsGap(rest[0].r) || strings.ContainsRune(signs, rest[0].r)
}
