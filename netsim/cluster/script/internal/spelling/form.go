package spelling

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster/script/internal/lex"
)

// Form is a line in the standard form, made from a line that a person typed in another form. It remembers
// where each byte came from, so that an error in the rewritten line can point to a column of the typed one.
type Form struct {
	typed string
	text  []byte
	from  []int // the offset in typed of each byte of text
}

// Text returns the rewritten line.
func (f *Form) Text() string { return string(f.text) }

// Changed reports whether the form differs from the typed line in more than blanks.
func (f *Form) Changed() bool {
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

// TypedColumn turns a column of the form into one of the typed line.
func (f *Form) TypedColumn(col int) int {
	off := 0
	for ; col > 1 && off < len(f.text); col-- {
		_, n := utf8.DecodeRune(f.text[off:])
		off += n
	}
	if off < len(f.from) {
		return lex.Column(f.typed, f.from[off])
	}
	return lex.Column(f.typed, len(f.typed))
}

// reset empties the form for another line, and keeps its memory.
func (f *Form) reset(typed string) { *f = Form{typed: typed, text: f.text[:0], from: f.from[:0]} }

// writeWord adds a word with a blank in front, unless it is the first. at is its offset in the
// typed line.
func (f *Form) writeWord(s string, at int) {
	if len(f.text) > 0 {
		f.add(" ", at)
	}
	f.add(s, at)
}

// add adds text without a blank.
func (f *Form) add(s string, at int) {
	f.text = append(f.text, s...)
	for range len(s) {
		f.from = append(f.from, at)
	}
}

// writeTyped adds characters as they are, as one word.
func (f *Form) writeTyped(chars []char) {
	if len(chars) == 0 {
		return
	}
	f.writeWord("", chars[0].at)
	for _, c := range chars {
		f.add(f.typed[c.at:c.end()], c.at)
	}
}

// writeText writes a text without the blanks and invisible characters at its ends. If it has some inside, as
// many emoji do, it gets quotes.
func (f *Form) writeText(typed []char) {
	typed = trimmed(typed)
	if text := textOf(f.typed, typed); strings.ContainsFunc(text, lex.IsGap) && !lex.StartsWithQuote(text) {
		f.writeWord(strconv.Quote(text), typed[0].at)
	} else {
		f.writeTyped(typed)
	}
}
