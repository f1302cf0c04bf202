package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/ui"
)

// A phone shows its keyboard only for a field of the page. The page therefore places its own input
// element over the field of the canvas, and the user types into that.

// Typing describes the open text field.
type Typing struct {
	Label string
	// Mode is the suitable keyboard, as a value of HTML's inputmode.
	Mode string
	// Before and After are the text before and after the caret.
	Before, After string
	Rect          draw.Rect
}

// modeOf returns the keyboard for the field of a dialog, or "" if the dialog has no field.
func modeOf(d Dialog) string {
	if f := dialogKinds[d].form; f != nil {
		return f.mode
	}
	return ""
}

// Typing returns the text field of the last layout. ok is false if there is none.
func (s *Shell) Typing() (t Typing, ok bool) {
	n := s.tree.Find(fieldID)
	if n == nil || !s.dialogHasField() {
		return t, false
	}
	at := s.field.caret()
	return Typing{n.Label, modeOf(s.dialog), s.field.Text[:at], s.field.Text[at:], n.Rect}, true
}

// TextAt returns the keyboard for the field that is at p or that a tap at p opens. It returns "" if
// there is none.
func (s *Shell) TextAt(p draw.Point) string {
	n := s.tree.At(p)
	if n == nil || n.Disabled {
		return ""
	}
	if s.menu != nil && n.Role != ui.RoleMenuItem { // the tap only closes the menu
		return ""
	}
	if n.Role == ui.RoleTextBox {
		return modeOf(s.dialog)
	}
	i := s.intentOf(n.ID)
	if m, ok := i.(fromMenu); ok {
		i = m.intent
	}
	if c, ok := i.(fromDialog); ok {
		i = c.intent(&s.model)
	}
	if _, ok := i.(renameFuture); ok {
		return renameForm.mode
	}
	if d, ok := i.(showDialog); ok {
		return modeOf(d.Dialog)
	}
	return ""
}

// Type replaces the text of the open field. before and after are the parts before and after the
// caret.
func (s *Shell) Type(before, after string) {
	if !s.dialogHasField() {
		return
	}
	before, after = names.Printable(before, maxField), names.Printable(after, maxField-len(before))
	if text := before + after; text != s.field.Text || len(after) != s.field.after {
		if text != s.field.Text {
			s.Apply(edit{text})
		}
		s.field.after = len(after)
		s.dirty = true
	}
}

// Enter submits the text of the open field.
func (s *Shell) Enter() {
	if s.dialogHasField() {
		s.Apply(submit{})
	}
}

// Leave closes the open field without submitting it.
func (s *Shell) Leave() {
	if s.dialogHasField() {
		s.focus = ""
		s.Apply(back{})
	}
}
