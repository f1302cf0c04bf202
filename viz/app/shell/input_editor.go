package shell

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog/questioneditor"
	"raftarium/viz/ui"
)

// This file passes input to the question editor. In a window, the shell edits the text itself. A page covers the field
// with a real text area, and reports each change.

// editorKeys handles the keyboard in the question editor. Once the user tabs to a button, keys go there until a
// character other than a space is typed.
func (s *Shell) editorKeys(in *ui.Input) {
	m := &s.model
	// A browser reports the letter of Ctrl+Z as typed. Windows reports AltGr as Ctrl and Alt.
	if slices.ContainsFunc(in.Keys, func(k ui.Key) bool { return k.Ctrl && !k.Alt }) {
		return
	}

	// The key that opened the editor may repeat.
	isHeldOver := string(in.Runes) == "@" && slices.ContainsFunc(in.Keys, func(k ui.Key) bool { return k.Repeat })
	pressesButton := string(in.Runes) == " " && !m.editorTextHasFocus()
	if len(in.Runes) > 0 && !isHeldOver && !pressesButton {
		m.focus = ""
		m.editor.Field.Insert(string(in.Runes))
	}
	for _, k := range in.Keys {
		switch {
		case !m.isEditing(): // an earlier key in this tick has closed it
		case k.Name == "Tab" || k.Name == "Escape" || !m.editorTextHasFocus():
			s.handleKey(k)
		case k.Name == "Enter":
			m.editor.Field.Insert("\n")
		case k.Shift:
			m.editor.Field.ShiftKey(k.Name)
		default:
			m.editor.Field.Key(k.Name)
		}
	}
}

// editorTextHasFocus reports whether keys go to the open editor's text rather than to a button.
func (m *model) editorTextHasFocus() bool { return m.focus == "" || m.focus == questioneditor.TextID }

// TextArea describes the question editor's field for a [TextAreaHost].
type TextArea struct {
	Text string
	// Open is false while the dialog is closed. The fields below are then zero.
	Open  bool
	Label string
	Rect  draw.Rect
	Size  float32 // the font size, in points
	Theme *ui.Theme
	// Focused is false if the user has tabbed to a button.
	Focused bool
	// Caret is a byte offset. The host moves its own caret there, and takes the focus, whenever CaretRequests grows.
	Caret, CaretRequests int
}

// TextArea describes the question editor's field as of the last layout.
func (s *Shell) TextArea() TextArea {
	m := &s.model
	n := s.tree.Find(questioneditor.TextID)
	if n == nil || !m.isEditing() {
		return TextArea{Text: m.editor.Field.Text}
	}
	return TextArea{
		Text: m.editor.Field.Text, Open: true, Label: n.Label, Rect: n.Rect,
		Size: ui.SizeTextArea * max(s.dialogScale(), 1), Theme: s.ctx.Theme,
		Focused: m.editorTextHasFocus(), Caret: m.editor.Field.Caret(), CaretRequests: m.editor.CaretRequests,
	}
}

// EditText sets the question editor's text to what the host's text area has, and gives that the focus.
func (s *Shell) EditText(text string) {
	m := &s.model
	s.dirty = s.dirty || m.focus != "" || !m.editor.LooksTheSame()
	m.focus = ""
	m.editor.Field.Set(text, "")
}

// RestoreEditor brings back the question editor as it was before a reload. Call it after any [Shell.OpenAddress].
func (s *Shell) RestoreEditor(text string, open bool) {
	m := &s.model
	m.editor = questioneditor.New()
	m.editor.Field.Text = text
	m.claimQuestion()
	if open {
		m.showEditor()
	} else if m.isEditing() {
		m.screen.CloseDialog()
	}
	s.dirty = true
}
