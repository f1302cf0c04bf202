package spelling

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster/script/internal/lex"
)

// Form is a line that has been rewritten into standard form. It remembers where each byte came from, so that errors can
// point at a column in the original line.
type Form struct {
	typed        string
	text         []byte
	typedOffsets []int // for each byte of text, its offset in typed
}

// Text returns the rewritten line.
func (f *Form) Text() string { return string(f.text) }

// Changed reports whether the form's words differ from those of the typed line.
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

// TypedColumn maps a column in the rewritten line back to the typed line.
func (f *Form) TypedColumn(col int) int {
	off := 0
	for ; col > 1 && off < len(f.text); col-- {
		_, n := utf8.DecodeRune(f.text[off:])
		off += n
	}
	if off < len(f.typedOffsets) {
		return lex.Column(f.typed, f.typedOffsets[off])
	}
	return lex.Column(f.typed, len(f.typed))
}

// reset clears f for a new line, reusing its buffers.
func (f *Form) reset(typed string) {
	*f = Form{typed: typed, text: f.text[:0], typedOffsets: f.typedOffsets[:0]}
}

// writeWord appends s, preceded by a space unless it's the first word. at is its offset in the typed line.
func (f *Form) writeWord(s string, at int) {
	if len(f.text) > 0 {
		f.add(" ", at)
	}
	f.add(s, at)
}

// add appends s without a space.
func (f *Form) add(s string, at int) {
	f.text = append(f.text, s...)
	for range len(s) {
		f.typedOffsets = append(f.typedOffsets, at)
	}
}

// writeVerbatim appends chars exactly as typed, as one word.
func (f *Form) writeVerbatim(chars []char) {
	if len(chars) == 0 {
		return
	}
	f.writeWord("", chars[0].at)
	for _, c := range chars {
		f.add(f.typed[c.at:c.end()], c.at)
	}
}

// writeText appends user text, trimming whitespace and invisible characters. If any remain inside, as they do in many
// emoji, it adds quotes unless the text already has them.
func (f *Form) writeText(typed []char) {
	typed = trimmed(typed)
	if text := textOf(f.typed, typed); strings.ContainsFunc(text, lex.IsGap) && !lex.StartsWithQuote(text) {
		f.writeWord(strconv.Quote(text), typed[0].at)
	} else {
		f.writeVerbatim(typed)
	}
}
