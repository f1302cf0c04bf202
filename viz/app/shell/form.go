package shell

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// form is a dialog with one text field.
type form struct {
	title, help, ok string
	mode            string                     // the keyboard of a phone, as a value of HTML's inputmode
	initial         func(*model) string        // the selected text at the start; nil is ""
	hints           func(text string) []string // lines below the field; may be nil
	// submit acts on the text. It returns the problem with it, or "" to close the dialog.
	submit func(m *model, text string) (problem string)
}

// maxField is the size limit of the text in a field, in bytes.
const maxField = widget.FieldBytes

// fieldID is the node of the text field of a dialog.
const fieldID = "field"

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
	w := min(520, s.areas.Whole.W-16)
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
	in := c.DialogAt(s.areas.Whole, rise, "dialog", title, w, helpH+errH+2*c.ControlHeight()+110)
	c.Paragraph(in, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	y := in.Y + helpH + 8
	if s.focus == "" {
		c.Focus = fieldID
	}
	field := s.field.View(fieldID)
	field.Label = title
	field.Mono = true
	c.TextField(draw.Rect{X: in.X, Y: y, W: in.W, H: c.ControlHeight()}, field)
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

// problem returns the text of an error, or "" for nil.
func problem(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// hintsHeight is the room for the hints of a form, in points: three lines.
const hintsHeight = 56
