package widget

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/go-text/typesetting/segmenter"

	"raftarium/viz/ui"
)

// A Field edits one line of text. All positions are in bytes, but the caret moves by the characters that a reader
// sees, so Backspace deletes a flag or an accented letter as a whole. The caret is stored as a distance from the
// end of the text, so a Field with only Text set has its caret at the end.

// FieldBytes is the size limit of the text in a [Field].
const FieldBytes = 400

// Field is the state of a text field. A change of the text clears the error and the selection.
type Field struct {
	Text  string
	Error string // the error of the last submission
	// Selected reports that the whole text is selected, so that typing replaces it.
	Selected bool
	after    int // bytes of Text after the caret
	extent   int // bytes from the caret to the other end of a selected part; negative to the left
}

// Caret returns the position of the caret, in bytes from the start of the text.
func (f *Field) Caret() int { return max(len(f.Text)-f.after, 0) }

// View returns the widget of the field, without a label.
func (f *Field) View(id string) ui.TextField {
	return ui.TextField{ID: id, Text: f.Text, Caret: f.Caret(), Error: f.Error, Selected: f.Selected, Extent: f.extent}
}

// SelectAll selects the whole text.
func (f *Field) SelectAll() {
	f.Selected = f.Text != ""
	f.after = 0
	f.extent = 0
}

// Set replaces the text with the parts before and after the caret. It drops control characters, and
// the end of a text that exceeds [FieldBytes].
func (f *Field) Set(before, after string) {
	before = typable(before, FieldBytes)
	after = typable(after, FieldBytes-len(before))
	if before+after != f.Text {
		f.Text = before + after
		f.Error = ""
	}
	f.after = len(after)
	f.Selected = false
	f.extent = 0
}

// Insert puts a text at the caret, or in the place of the selection.
func (f *Field) Insert(text string) {
	before, after := f.unselected()
	text = typable(text, FieldBytes-len(before)-len(after))
	if text != "" {
		f.Set(before+text, after)
	}
}

// Key applies a key that deletes text or moves the caret. Other keys have no effect.
func (f *Field) Key(name string) {
	from, to := f.selection()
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

// ShiftKey applies a key that is pressed with Shift. A move of the caret then changes the selection.
func (f *Field) ShiftKey(name string) {
	if !movesCaret(name) {
		f.Key(name)
		return
	}
	anchor := f.anchor()
	f.moveCaret(f.destination(name))
	f.extent = anchor - f.Caret()
}

func movesCaret(key string) bool {
	return key == "Home" || key == "End" || key == "ArrowLeft" || key == "ArrowRight"
}

// destination returns the position to which a key moves the caret.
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

// boundariesAround returns the nearest boundaries of grapheme clusters before and after a position, or
// else the ends of the text. A cluster is one character for a reader, such as a flag or a letter with
// its accents. All positions are in bytes.
func boundariesAround(text string, at int) (before, after int) {
	for after < len(text) && after <= at {
		if after < at {
			before = after
		}
		after += firstClusterSize(text[after:])
	}
	return before, after
}

// firstClusterSize returns the size of the first grapheme cluster of a text, in bytes. The segmenter's
// later clusters are unreliable: it splits an emoji with joiners that directly follows another emoji.
func firstClusterSize(text string) int {
	var s segmenter.Segmenter
	s.Init([]rune(text))
	clusters := s.GraphemeIterator()
	clusters.Next()
	return min(clusters.Grapheme().LengthInBytes, len(text)) // an invalid byte counts as three
}

func (f *Field) moveCaret(to int) { f.Set(f.Text[:to], f.Text[to:]) }

// anchor returns the end of the selection that is not the caret. Without a selection, it is the caret.
func (f *Field) anchor() int {
	if f.Selected {
		return 0
	}
	return min(max(f.Caret()+f.extent, 0), len(f.Text))
}

// selection returns the limits of the selection in bytes. Without one, both are the caret.
func (f *Field) selection() (from, to int) {
	if f.Selected {
		return 0, len(f.Text)
	}
	return min(f.Caret(), f.anchor()), max(f.Caret(), f.anchor())
}

// unselected returns the text before and after the caret, without the selection.
func (f *Field) unselected() (before, after string) {
	from, to := f.selection()
	return f.Text[:from], f.Text[to:]
}

// typable returns the characters of a text that a field accepts, up to a limit in bytes.
func typable(text string, limit int) string {
	var b strings.Builder
	for _, r := range text {
		if !unicode.IsGraphic(r) && !combines(r) {
			continue
		}
		if b.Len()+utf8.RuneLen(r) > limit {
			break
		}
		b.WriteRune(r)
	}
	return b.String()
}

// combines reports whether an invisible character is a part of a combined one. Some scripts and emoji
// need joiners, and tags spell the region of a flag such as Scotland's.
func combines(r rune) bool {
	const firstTag, lastTag = '\U000E0020', '\U000E007F'
	isTag := r >= firstTag && r <= lastTag
	return unicode.Is(unicode.Join_Control, r) || isTag
}
