package spelling

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/netsim/cluster/script/internal/lex"
)

// typedLine is a [Rewriter]'s input. It tokenizes parts of the line and finds where user text ends.
type typedLine struct {
	text  string
	chars []char // the whole line without its markup; only reset changes it

	// Reusable buffers.
	all        []char // the line including its markup
	normalized []char // normalize's latest result
}

func (l *typedLine) reset(text string) {
	l.text = text
	l.all = appendCharacters(l.all[:0], text)
	l.chars = stripMarkup(l.all)
}

// from returns the characters starting at the given byte offset.
func (l *typedLine) from(at int) []char {
	i := slices.IndexFunc(l.chars, func(c char) bool { return c.at >= at })
	if i < 0 {
		return nil
	}
	return l.chars[i:]
}

// fromFirst returns the characters starting at list's first token, or nil if list is empty.
func (l *typedLine) fromFirst(list []token) []char {
	if len(list) == 0 {
		return nil
	}
	return l.from(list[0].at)
}

// appendTokens tokenizes chars, stopping at a comment, and appends the result to list.
func (l *typedLine) appendTokens(list []token, chars []char) []token {
	chars = l.normalize(chars)
	for i := 0; i < len(chars); {
		if chars[i].r == '#' || hasPrefix(chars[i:], "//") {
			break
		}
		if unicode.IsSpace(chars[i].r) {
			i++
			continue
		}

		kind, end := scanToken(chars, i)
		t := token{kind: kind, at: chars[i].at, end: chars[end-1].end()}
		t.text = toLower(chars[i:end], l.text[t.at:t.end])
		if kind == tokenNumber && t.text[0] == '.' {
			t.text = "0" + t.text
		}
		list = append(list, t)
		i = end
	}
	return list
}

// typographic maps the characters that editors, phones and input methods substitute back to ASCII.
var typographic = map[rune]string{
	'‐': "-", '‑': "-", '‒': "-", '–': "-", '—': "-", '―': "-", '−': "-", '﹣': "-",
	'…': "..", '‥': "..", '→': "->", '⟶': "->", '➔': "->", '➜': "->", '⇒': "->", '↔': "<->", '⟷': "<->",
	'¦': "|", '│': "|", '∣': "|", '、': ",", '。': ".", '٪': "%", '×': "x",
	'“': `"`, '”': `"`, '„': `"`, '‟': `"`, '«': `"`, '»': `"`, '‘': "'", '’': "'", '‚': "'", '´': "'",
}

// escape starts a terminal control sequence.
const escape = 0x1b

// normalize replaces typographic and full-width characters, and removes invisible ones. Do not use it on keys, values
// or notes. The result is valid until the next call.
func (l *typedLine) normalize(chars []char) []char {
	if !slices.ContainsFunc(chars, func(c char) bool { return c.r >= utf8.RuneSelf || c.r == escape }) {
		return chars
	}
	out := l.normalized[:0]
	for i := 0; i < len(chars); i++ {
		c := chars[i]
		if c.r == escape && i+1 < len(chars) && chars[i+1].r == '[' { // ANSI colour codes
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
	l.normalized = out
	return out
}

// textLength returns the length, in characters, of the first key or value in typed, which must not be empty.
func (l *typedLine) textLength(typed []char) int {
	line := textOf(l.text, typed)
	if _, size, ok := lex.Quotation(line); ok { // typographic quotes: “two words”
		return utf8.RuneCountInString(line[:size])
	}
	if literal, ok := straightQuotation(line); ok { // "two words"
		return utf8.RuneCountInString(literal)
	}

	// Unquoted text normally ends at whitespace. But spreadsheet rows are tab-separated, so text after a tab extends to
	// the next tab: "put\tc1\tx\ttwo words" has one value.
	isCell := strings.HasSuffix(l.text[:typed[0].at], "\t")
	for i, c := range typed {
		if c.r == '\t' || (unicode.IsSpace(c.r) && !isCell) {
			return i
		}
	}
	return len(typed)
}

// straightQuotation returns the double-quoted Go string literal at the start of line, including its quotes.
func straightQuotation(line string) (literal string, ok bool) {
	literal, err := strconv.QuotedPrefix(line)
	return literal, err == nil && literal[0] == '"'
}

// sentenceLength returns the length, in characters, of the quoted sentence at the start of chars, including the quotes.
// If there is no complete sentence, it falls back to textLength. chars must not be empty.
func (l *typedLine) sentenceLength(chars []char) int {
	// Straight quotes follow Go's rules, so typographic quotes between them are ordinary text.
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

// canFollowSentence reports whether rest is empty, or begins with whitespace, a bar or a punctuation mark.
func canFollowSentence(rest []char) bool {
	const signs = "|,;:.，；：。、"
	return len(rest) == 0 || lex.IsGap(rest[0].r) || strings.ContainsRune(signs, rest[0].r)
}
