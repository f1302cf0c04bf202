package shell

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// form is a dialog with one text field.
type form struct {
	title, help, ok string
	mode            string                     // the keyboard of a phone, as a value of HTML's inputmode
	initial         func(*model) string        // the text at the start; nil is ""
	hints           func(text string) []string // lines below the field; may be nil
	// submit acts on the text. It returns the problem with it, or "" to close the dialog.
	submit func(m *model, text string) (problem string)
}

// field is the text field of a dialog.
type field struct {
	Text  string
	Error string // the error of the last submission
	after int    // bytes of Text after the caret
}

// caret returns the position of the caret, in bytes from the start of the text.
func (f *field) caret() int { return max(len(f.Text)-f.after, 0) }

// maxField is the size limit of the text in a field, in bytes.
const maxField = 400

// fieldID is the node of the open text field.
const fieldID = "field"

// edit changes the text of the open field.
type edit struct{ Text string }

func (i edit) apply(m *model) { m.field = field{Text: i.Text} }

// submit submits the text of the open field.
type submit struct{}

func (submit) apply(m *model) {
	open := m.dialog
	if f := dialogKinds[open].form; f != nil {
		m.field.Error = f.submit(m, strings.TrimSpace(m.field.Text))
		if m.field.Error != "" {
			return
		}
	}
	if m.dialog == open {
		m.dialog = noDialog
	}
}

func (d *dialogs) dialogHasField() bool { return dialogKinds[d.dialog].form != nil }

func (s *Shell) drawField(f *form) {
	title, help, ok := f.title, f.help, f.ok
	c := &s.ctx
	w := min(520, s.areas.whole.W-16)
	helpH := c.ParagraphHeight(w-36, help, draw.Sans, ui.SizeBody)
	errH := float32(0)
	if s.field.Error != "" {
		errH = c.ParagraphHeight(w-36, s.field.Error, draw.Sans, ui.SizeBody) + 8
	}
	if f.hints != nil {
		errH = max(errH, hintsHeight)
	}
	rise := float32(0.5)
	if c.Touch {
		rise = 0.1 // a phone's keyboard covers the lower part
	}
	in := c.DialogAt(s.areas.whole, rise, "dialog", title, w, helpH+errH+2*c.ControlHeight()+110)
	c.Paragraph(in, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	y := in.Y + helpH + 8
	if s.focus == "" {
		c.Focus = fieldID
	}
	c.TextField(draw.Rect{X: in.X, Y: y, W: in.W, H: c.ControlHeight()}, ui.TextField{
		ID: fieldID, Label: title, Text: s.field.Text, Caret: s.field.caret(), Mono: true, Error: s.field.Error,
	})
	y += c.ControlHeight() + 8
	if s.field.Error != "" {
		h := c.Paragraph(draw.Rect{X: in.X, Y: y, W: in.W}, s.field.Error, draw.Sans, ui.SizeBody, c.Theme.Danger)
		c.Add(ui.Node{ID: "dialog/error", Role: ui.RoleStatus, Label: s.field.Error, Rect: draw.Rect{X: in.X, Y: y, W: in.W, H: h}})
	} else if f.hints != nil {
		r := draw.Rect{X: in.X, Y: y, W: in.W, H: hintsHeight}
		text := strings.Join(f.hints(s.field.Text), "\n")
		old := c.Clip(r)
		c.Paragraph(r, text, draw.Sans, ui.SizeBody, c.Theme.Dim)
		c.Unclip(old)
		if text != "" {
			c.Add(ui.Node{ID: "dialog/hints", Role: ui.RoleText, Label: text, Rect: r})
		}
	}
	s.surface().SubmitButton(widget.CutBottom(&in, c.ControlHeight()), ok)
}

// typing handles the keyboard while a text field is open.
func (s *Shell) typing(in *ui.Input) {
	text := s.field.Text
	for _, r := range in.Runes {
		if unicode.IsPrint(r) && len(text) < maxField {
			text += string(r)
		}
	}
	for _, k := range in.Keys {
		s.dirty = true
		switch k.Name {
		case "Backspace":
			_, n := utf8.DecodeLastRuneInString(text)
			text = text[:len(text)-n]
		case "Enter":
			if s.browsing() && s.focus != fieldID && s.Press(s.focus, false) {
				return
			}
			if text != s.field.Text {
				s.Apply(edit{text})
			}
			s.Apply(submit{})
			return
		case "Escape":
			s.focus = ""
			s.Apply(back{})
			return
		case "Tab":
			s.visible = true
			s.moveFocus(k.Shift)
		case "Space":
			if s.focus != "" && s.focus != fieldID && len(in.Runes) > 0 {
				text = s.field.Text
				s.Press(s.focus, false)
			}
		}
	}
	if text != s.field.Text {
		s.Apply(edit{text})
	}
}

// problem returns the text of an error, or "" for nil.
func problem(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// hintsHeight is the room for the hints of a form, in points: three lines.
const hintsHeight = 56
