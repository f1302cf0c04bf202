package script

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The standardizer (standard.go) turns a line such as "loss = 5 %" into its standard form, "loss 5%".
// This file has the buffer for the result. It remembers where each byte came from, so that an error in
// the rewritten line can point to a column of the line that the user typed.

// form is a line in the standard form of the language, as [Action.String] and
// [Scenario.WriteTo] write it, made from a line that a person typed in another form.
type form struct {
	typed string
	text  []byte
	from  []int  // the offset in typed of each byte of text
	plain []char // reused by syntax
}

// writeWord adds a word with a blank in front, unless it is the first. at is its offset in the
// typed line.
func (f *form) writeWord(s string, at int) {
	if len(f.text) > 0 {
		f.add(" ", at)
	}
	f.add(s, at)
}

// add adds text without a blank.
func (f *form) add(s string, at int) {
	f.text = append(f.text, s...)
	for range len(s) {
		f.from = append(f.from, at)
	}
}

// writeTyped adds characters as they are, as one word.
func (f *form) writeTyped(chars []char) {
	if len(chars) == 0 {
		return
	}
	f.writeWord("", chars[0].at)
	for _, c := range chars {
		f.add(f.typed[c.at:c.end()], c.at)
	}
}

// typedText returns characters as they were typed.
func (f *form) typedText(chars []char) string {
	if n := len(chars); n > 0 && chars[n-1].end()-chars[0].at == n { // adjacent bytes
		return f.typed[chars[0].at:chars[n-1].end()]
	}
	var b strings.Builder
	for _, c := range chars {
		b.WriteString(f.typed[c.at:c.end()])
	}
	return b.String()
}

func (f *form) parser() *parser { return &parser{lexer: lexer{line: string(f.text)}} }

// typedColumn turns a column of the form into one of the typed line.
func (f *form) typedColumn(col int) int {
	off := 0
	for ; col > 1 && off < len(f.text); col-- {
		_, n := utf8.DecodeRune(f.text[off:])
		off += n
	}
	if off < len(f.from) {
		return column(f.typed, f.from[off])
	}
	return column(f.typed, len(f.typed))
}

// changed reports whether the form differs from the typed line in more than blanks.
func (f *form) changed() bool {
	rest := f.text
	for word := range strings.FieldsSeq(f.typed) {
		if len(rest) < len(f.text) {
			if len(rest) == 0 || rest[0] != ' ' {
				return true
			}
			rest = rest[1:]
		}
		if len(rest) < len(word) || string(rest[:len(word)]) != word {
			return true
		}
		rest = rest[len(word):]
	}
	return len(rest) > 0
}

// char is a character of a line, with its offset and its length in bytes.
type char struct {
	r     rune
	at, n int
}

func (c char) end() int { return c.at + c.n }

// appendCharacters splits a line.
func appendCharacters(chars []char, line string) []char {
	chars = slices.Grow(chars, len(line))
	for i := 0; i < len(line); {
		r, n := utf8.DecodeRuneInString(line[i:])
		chars = append(chars, char{r, i, n})
		i += n
	}
	return chars
}

// invisible reports whether a character has no width and no meaning between words.
func invisible(r rune) bool {
	formatting := r >= utf8.RuneSelf && unicode.Is(unicode.Cf, r)
	variationSelector := r >= 0xfe00 && r <= 0xfe0f
	return formatting || variationSelector
}

// isGap reports whether a character separates words.
func isGap(r rune) bool { return unicode.IsSpace(r) || invisible(r) }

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
func (f *form) syntax(chars []char) []char {
	if !slices.ContainsFunc(chars, func(c char) bool { return c.r >= utf8.RuneSelf || c.r == escape }) {
		return chars
	}
	out := f.plain[:0]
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
		if !invisible(c.r) {
			out = append(out, c)
		}
	}
	f.plain = out
	return out
}
