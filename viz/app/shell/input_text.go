package shell

import (
	"slices"

	"raftarium/kv"
	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/dialog/library"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file passes typed and pasted text to the open field, or the answer to "Find the bug".

// On-screen keyboards, dead keys and input methods only work with real HTML fields. The page therefore overlays an
// input element on the field drawn in the canvas, and the user types into that.

// Typing describes the open text field.
type Typing struct {
	Label string
	// Mode selects the on-screen keyboard. It's an HTML inputmode value.
	Mode string
	// Before, Selection and After make up the text. If Selection is empty, the caret is between the other two.
	Before, Selection, After string
	Rect                     draw.Rect
	// OnButton is true if the user has tabbed from the field to one of the dialog's buttons.
	OnButton bool
}

// inputModeOf returns the HTML inputmode for d's text field, or "" if it has none.
func inputModeOf(d onscreen.Dialog) string {
	if f := dialogKinds[d].form; f != nil {
		return f.mode
	}
	return ""
}

// setFocus focuses node. Entering a card's field also selects its text, since users usually replace all of it.
func (s *Shell) setFocus(node string) {
	f := s.model.cards.Field(node)
	if f != nil && s.model.focus != node {
		f.SelectAll()
	}
	s.model.focus = node
	s.dirty = true
}

// Typing describes the open text field as of the last layout. ok is false if there is none.
func (s *Shell) Typing() (t Typing, ok bool) {
	m := &s.model
	if m.isEditing() { // see [Shell.TextArea]
		return t, false
	}
	f, n := m.openField(), s.tree.Find(m.focus)
	if m.dialogHasField() {
		n = s.tree.Find(fieldID)
	}
	if f == nil || n == nil {
		return t, false
	}

	from, to := f.Selection()
	t = Typing{Label: n.Label, Mode: m.fieldMode(), Before: f.Text[:from], Selection: f.Text[from:to], After: f.Text[to:], Rect: n.Rect}
	t.OnButton = s.onDialogButton()
	return t, true
}

// onDialogButton reports whether the focus is on a button in a dialog with a text field.
func (s *Shell) onDialogButton() bool {
	return s.model.dialogHasField() && dialog.IsButton(&s.tree, s.model.focus)
}

// TextAt returns the HTML inputmode of the field at p, or of the field that tapping p would open. It returns "" if
// there is none, and has no side effects.
func (s *Shell) TextAt(p draw.Point) string {
	n := s.tree.At(p)
	if n == nil || n.Disabled || s.model.isEditing() {
		return ""
	}
	if s.model.screen.Menu() != nil && n.Role != ui.RoleMenuItem { // the tap only closes the menu
		return ""
	}
	if n.Role == ui.RoleTextBox {
		return s.model.fieldMode()
	}

	// Unwrap the node's intent, outermost first, to see whether it opens a dialog with a field: a menu item may wrap a
	// Closing, which may wrap a command. Any new intent that opens a field needs a case below.
	i := s.intentOf(n.ID)
	if entry, ok := i.(popup.Choose); ok {
		i = entry.Intent
	}
	if closing, ok := i.(widget.Closing); ok {
		i = closing.Intent
	}
	if id, ok := i.(widget.Command); ok {
		i = s.model.commandIntent(command(string(id)))
	}

	switch i.(type) {
	case dialog.RenameFuture:
		return renameForm.mode
	case library.Search:
		return searchForm.mode
	}
	if d, ok := i.(showDialog); ok {
		return inputModeOf(d.Dialog)
	}
	return ""
}

// Type sets the open field's text to before+after, with the caret between the two.
func (s *Shell) Type(before, after string) {
	if f := s.model.openField(); f != nil {
		f.Set(before, after)
		s.dirty = true
	}
}

// Enter submits the open field. On a client's card it moves from the key field to the value field, and from there sends
// an Append.
func (s *Shell) Enter() {
	m := &s.model
	if m.openField() == nil {
		return
	}
	switch {
	case m.dialogHasField():
		s.Apply(widget.Submit{})
	case m.focus == cards.KeyID:
		s.setFocus(cards.ValueID)
	default:
		s.Apply(cards.Send{Kind: kv.Append}) // closes the card on success
		if m.card != nil {                   // a field is invalid
			m.focus = m.cards.NextField()
		}
	}
}

// Leave closes the open field without submitting it.
func (s *Shell) Leave() {
	if s.model.openField() == nil {
		return
	}
	if s.model.dialogHasField() {
		s.model.focus = ""
	}
	s.Apply((*model).back)
}

// typeInField handles the keyboard while a text field is open.
func (s *Shell) typeInField(f *widget.Field, in *ui.Input) {
	onButton := s.onDialogButton()
	if onButton && in.KeyPressed("Space") {
		s.pressNode(s.model.focus)
		return
	}
	if len(in.Runes) > 0 {
		f.Insert(string(in.Runes))
		if onButton { // Enter must submit the typed text
			s.model.focus = fieldID
			onButton = false
		}
	}

	for _, k := range in.Keys {
		switch k.Name {
		case "Enter":
			if k.Repeat { // the held Enter that opened the field mustn't also submit it
				return
			}
			pressedButton := onButton && s.pressNode(s.model.focus)
			if !pressedButton {
				s.Enter()
			}
			return
		case "Escape":
			s.Leave()
			return
		case "Tab":
			s.focusVisible = true
			s.moveFocus(k.Shift)
			return
		default:
			if k.Shift {
				f.ShiftKey(k.Name)
			} else {
				f.Key(k.Name)
			}
		}
	}
}

// pointInField handles a press of the mouse that began in the open field, and reports whether there is one. A click
// places the caret, a drag or a click with Shift selects text, and a double click selects a word. A page leaves all that
// to its input element.
func (s *Shell) pointInField(in *ui.Input) bool {
	f, drawn := s.model.openField(), s.ctx.FocusedField
	mouseIsPressed := (in.Down || in.Released) && !in.Touch
	if !s.desktop || f == nil || !mouseIsPressed {
		return false
	}
	if n := s.nodeAt(in.Start); n == nil || n.ID != drawn.ID {
		return false
	}

	if in.Pressed {
		f.PointAt(drawn, in.Start, s.shiftHeld)
		if s.model.isEditing() { // a button may have had the focus
			s.model.focus = ""
		}
	}
	if in.Dragging {
		const extend = true
		f.PointAt(drawn, in.Pointer, extend)
	}
	if in.Double {
		f.SelectWord()
	}
	if in.Released {
		s.endPress() // the press may have begun before the field opened
	}
	return true
}

// copySelection copies the text that is selected in f, and reports whether it did. A failure is shown at the field.
func (s *Shell) copySelection(f *widget.Field) bool {
	host, ok := s.model.host.(Linker)
	if !ok || f.SelectedText() == "" {
		return false
	}
	if err := host.Copy(f.SelectedText()); err != nil {
		f.Error = "Not copied: " + err.Error() + "."
		return false
	}
	return true
}

// desktopShortcut handles the shortcuts that a browser would handle itself, and reports whether letter currently
// applies. C and X copy and cut the selected text, C also copies a message, and O lists the files to open.
func (s *Shell) desktopShortcut(letter string) bool {
	m := &s.model
	f := m.openField()
	_, hasClipboard := m.host.(Linker)
	mayOpenFile := !m.screenBlanked && (m.screen.Dialog() == onscreen.NoDialog || m.screen.ShowsLibrary())
	switch {
	case letter == "C" && f != nil:
		s.copySelection(f)
	case letter == "X" && f != nil:
		if s.copySelection(f) {
			f.Key("Delete")
		}
	case letter == "C" && m.screen.Dialog() == onscreen.DialogMessage && hasClipboard:
		s.Apply(dialog.CopyText{Text: m.message.Text})
	case letter == "O" && mayOpenFile:
		m.screen.CloseMenu()
		s.Apply((*model).chooseFile)
	default:
		return false
	}
	s.dirty = true
	return true
}

// pasteKey handles Ctrl+V on hosts that can read the clipboard. A web page sends [Paste] instead.
func (s *Shell) pasteKey(in *ui.Input) {
	host, ok := s.model.host.(interface{ Clipboard() (string, error) })
	if !ok || !slices.Contains(in.Keys, ui.Key{Name: "V", Ctrl: true}) {
		return
	}
	text, err := host.Clipboard()
	if err != nil {
		s.model.refusePaste(err.Error())
		return
	}
	s.Apply(Paste{text})
}

// bugAnswerKeys handles typing the event number in "Find the bug".
func (s *Shell) bugAnswerKeys(in *ui.Input) {
	for _, r := range in.Runes {
		if r >= '0' && r <= '9' {
			s.applyUnlessNil(func() { s.model.bugAnswer.TypeDigit(r) })
		}
	}
	for _, k := range in.Keys {
		if k.Name == "Backspace" {
			s.applyUnlessNil(s.model.bugAnswer.EraseDigit)
		}
	}
}
