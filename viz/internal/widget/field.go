package widget

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/go-text/typesetting/segmenter"

	"raftarium/viz/ui"
)

// FieldBytes is the maximum length of a [Field]'s text, in bytes.
const FieldBytes = 400

// Field holds the state of a single-line text field. Editing the text clears the error and the selection.
//
// Positions are byte offsets, but the caret moves by grapheme cluster, so Backspace deletes a whole flag or accented
// letter. The caret is stored relative to the end of the text, which is where it starts if only Text is set.
type Field struct {
	Text  string
	Error string // why the last submission failed
	// Selected is true if the whole text is selected, so that typing replaces it.
	Selected   bool
	afterCaret int     // bytes of Text after the caret
	extent     int     // byte offset from the caret to the selection's anchor; may be negative
	scroll     float32 // see ui.TextField.Scroll
}

// Caret returns the caret's byte offset in Text.
func (f *Field) Caret() int { return max(len(f.Text)-f.afterCaret, 0) }

// View returns an unlabelled widget that displays the field.
func (f *Field) View(id string) ui.TextField {
	from, to := f.Selection()
	return ui.TextField{ID: id, Text: f.Text, Caret: f.Caret(), Error: f.Error, SelectedFrom: from, SelectedTo: to, Scroll: f.scroll}
}

// SelectAll selects the whole text.
func (f *Field) SelectAll() {
	f.Selected = f.Text != ""
	f.afterCaret = 0
	f.extent = 0
}

// Set replaces the text with before+after and puts the caret between them. It strips control characters and truncates
// the text to [FieldBytes].
func (f *Field) Set(before, after string) {
	before = sanitize(before, FieldBytes)
	after = sanitize(after, FieldBytes-len(before))
	if before+after != f.Text {
		f.Text = before + after
		f.Error = ""
	}
	f.afterCaret = len(after)
	f.Selected = false
	f.extent = 0
}

// Insert inserts text at the caret, replacing any selection.
func (f *Field) Insert(text string) {
	before, after := f.unselected()
	text = sanitize(text, FieldBytes-len(before)-len(after))
	if text != "" {
		f.Set(before+text, after)
	}
}

// Key handles the keys that delete text or move the caret, and ignores all others.
func (f *Field) Key(name string) {
	from, to := f.Selection()
	switch {
	case name == "Backspace" && from == to:
		f.Set(f.Text[:f.destination("ArrowLeft")], f.Text[to:])
	case name == "Delete" && from == to:
		f.Set(f.Text[:from], f.Text[f.destination("ArrowRight"):])
	case name == "Backspace" || name == "Delete":
		f.Set(f.unselected())
	case name == "ArrowLeft" && from < to:
		f.moveCaret(from)
	case name == "ArrowRight" && from < to:
		f.moveCaret(to)
	case movesCaret(name):
		f.moveCaret(f.destination(name))
	}
}

// ShiftKey is like Key with Shift held down, so moving the caret adjusts the selection.
func (f *Field) ShiftKey(name string) {
	if !movesCaret(name) {
		f.Key(name)
		return
	}
	anchor := f.anchor()
	f.moveCaret(f.destination(name))
	f.extent = anchor - f.Caret()
}

// PointAt moves the caret to the boundary between characters that is nearest to x, given where the text was drawn. If
// extend is set, it adjusts the selection, as a drag or a click with Shift does.
func (f *Field) PointAt(line ui.FieldLine, x float32, extend bool) {
	to := 0
	for to < len(f.Text) {
		next := to + firstClusterSize(f.Text[to:])
		if middle := (line.X(f.Text[:to]) + line.X(f.Text[:next])) / 2; x < middle {
			break
		}
		to = next
	}

	anchor := f.anchor()
	f.moveCaret(to)
	f.scroll = line.Scroll // the text mustn't slip away under the pointer
	if extend {
		f.extent = anchor - to
	}
}

// SelectWord selects the word at the caret, which reaches from one space to the next.
func (f *Field) SelectWord() {
	from := strings.LastIndexByte(f.Text[:f.Caret()], ' ') + 1
	word, _, _ := strings.Cut(f.Text[from:], " ")
	f.moveCaret(from + len(word))
	f.extent = -len(word)
}

// SelectedText returns the selected text, or "" if there is none.
func (f *Field) SelectedText() string {
	from, to := f.Selection()
	return f.Text[from:to]
}

func movesCaret(key string) bool {
	return key == "Home" || key == "End" || key == "ArrowLeft" || key == "ArrowRight"
}

// destination returns the offset that key would move the caret to.
func (f *Field) destination(key string) int {
	switch key {
	case "Home":
		return 0
	case "ArrowLeft":
		before, _ := boundariesAround(f.Text, f.Caret())
		return before
	case "ArrowRight":
		_, after := boundariesAround(f.Text, f.Caret())
		return after
	}
	return len(f.Text)
}

// boundariesAround returns the nearest grapheme cluster boundaries on either side of the given byte offset, stopping at
// the ends of the text. A cluster is what a reader sees as one character, such as a flag or an accented letter.
func boundariesAround(text string, offset int) (before, after int) {
	for after < len(text) && after <= offset {
		if after < offset {
			before = after
		}
		after += firstClusterSize(text[after:])
	}
	return before, after
}

// firstClusterSize returns the length in bytes of text's first grapheme cluster. The segmenter can't be trusted beyond
// that, because it splits a joined emoji that directly follows another emoji.
func firstClusterSize(text string) int {
	var s segmenter.Segmenter
	s.Init([]rune(text))
	clusters := s.GraphemeIterator()
	clusters.Next()
	return min(clusters.Grapheme().LengthInBytes, len(text)) // an invalid byte counts as three
}

func (f *Field) moveCaret(to int) { f.Set(f.Text[:to], f.Text[to:]) }

// anchor returns the end of the selection opposite the caret, or the caret if nothing is selected.
func (f *Field) anchor() int {
	if f.Selected {
		return 0
	}
	return min(max(f.Caret()+f.extent, 0), len(f.Text))
}

// Selection returns the selected byte range, or an empty range at the caret.
func (f *Field) Selection() (from, to int) {
	if f.Selected {
		return 0, len(f.Text)
	}
	return min(f.Caret(), f.anchor()), max(f.Caret(), f.anchor())
}

// unselected returns the text on either side of the selection or caret.
func (f *Field) unselected() (before, after string) {
	from, to := f.Selection()
	return f.Text[:from], f.Text[to:]
}

// sanitize strips the characters that a field doesn't accept, and truncates the result to limit bytes.
func sanitize(text string, limit int) string {
	var b strings.Builder
	for _, r := range text {
		if !unicode.IsGraphic(r) && !isJoinerOrTag(r) {
			continue
		}
		if b.Len()+utf8.RuneLen(r) > limit {
			break
		}
		b.WriteRune(r)
	}
	return b.String()
}

// isJoinerOrTag reports whether r is an invisible part of a composite character. Some scripts and emoji need joiners,
// and tags spell out the region in flags such as Scotland's.
func isJoinerOrTag(r rune) bool {
	const firstTag, lastTag = '\U000E0020', '\U000E007F'
	isTag := r >= firstTag && r <= lastTag
	return unicode.Is(unicode.Join_Control, r) || isTag
}
