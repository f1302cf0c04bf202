package widget

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/viz/ui"
)

// FieldBytes is the size limit of the text in a [Field].
const FieldBytes = 400

// Field is the state of a text field. A change of the text clears the error and the selection.
type Field struct {
	Text  string
	Error string // the error of the last submission
	// Selected reports that the whole text is selected, so that typing replaces it.
	Selected bool
	after    int // bytes of Text after the caret
}

// Caret returns the position of the caret, in bytes from the start of the text.
func (f *Field) Caret() int { return max(len(f.Text)-f.after, 0) }

// View returns the widget of the field, without a label.
func (f *Field) View(id string) ui.TextField {
	return ui.TextField{ID: id, Text: f.Text, Caret: f.Caret(), Error: f.Error, Selected: f.Selected}
}

// SelectAll selects the whole text.
func (f *Field) SelectAll() {
	f.Selected = f.Text != ""
	f.after = 0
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
	before, after := f.unselected()
	_, left := utf8.DecodeLastRuneInString(before)
	_, right := utf8.DecodeRuneInString(after)
	switch {
	case name == "Backspace":
		f.Set(before[:len(before)-left], after)
	case name == "Delete":
		f.Set(before, after[right:])
	case name == "Home" || name == "ArrowLeft" && f.Selected:
		f.moveCaret(0)
	case name == "End":
		f.moveCaret(len(f.Text))
	case name == "ArrowLeft":
		f.moveCaret(f.Caret() - left)
	case name == "ArrowRight":
		f.moveCaret(f.Caret() + right)
	}
}

func (f *Field) moveCaret(to int) { f.Set(f.Text[:to], f.Text[to:]) }

// unselected returns the text before and after the caret, without the selection.
func (f *Field) unselected() (before, after string) {
	if f.Selected {
		return "", ""
	}
	return f.Text[:f.Caret()], f.Text[f.Caret():]
}

// typable returns the characters of a text that a field accepts, up to a limit in bytes.
func typable(text string, limit int) string {
	const joiners = "\u200c\u200d" // some scripts and emoji need them
	var b strings.Builder
	for _, r := range text {
		if !unicode.IsGraphic(r) && !strings.ContainsRune(joiners, r) {
			continue
		}
		if b.Len()+utf8.RuneLen(r) > limit {
			break
		}
		b.WriteRune(r)
	}
	return b.String()
}
