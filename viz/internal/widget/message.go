package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Message is a dialog with a text, such as an error that is too long for a toast. As an intent, it
// opens this dialog.
type Message struct {
	Title, Text string
	Prose       bool // the text is for reading, and not an error with aligned columns
	// Remedy is the main button, which also closes the dialog. Without an intent, it is the button Close.
	Remedy Item
}

// The measures of a message, in points.
const (
	messageWidth  = 560
	scrollbarRoom = 10
)

// Draw draws the dialog.
func (m *Message) Draw(c Surface, d *Dialog) {
	font, size := draw.Mono, float32(ui.SizeSmall)
	if m.Prose {
		font, size = draw.Sans, ui.SizeBody
	}
	width := d.Width(messageWidth)
	height := c.ParagraphHeight(width-(DialogPadding+scrollbarRoom), m.Text, font, size)
	r := c.Dialog(d.Window, "dialog", m.Title, width, height+c.ControlHeight()+DialogChromeWithFoot)
	foot := CutBottom(&r, c.ControlHeight())

	d.Content(c, r, height, func(top float32) {
		c.Paragraph(draw.Rect{X: r.X, Y: top, W: r.W - scrollbarRoom, H: height}, m.Text, font, size, c.Theme.Text)
	})
	c.Add(ui.Node{ID: "dialog/text", Role: ui.RoleStatus, Label: m.Text, Rect: r})
	m.drawButtons(c, foot)
}

func (m *Message) drawButtons(c Surface, foot draw.Rect) {
	if m.Remedy.Intent == nil {
		c.SubmitButton(foot, "Close")
		return
	}
	c.SubmitButton(foot, m.Remedy.Label)
	// This replaces the binding that SubmitButton has just made, so it must come after that call.
	c.On("dialog/ok", Closing{m.Remedy.Intent})
	cancel := ui.Button{ID: c.On("dialog/cancel", CloseDialog{}), Label: "Close", Kind: ui.Quiet}
	c.Button(CutLeft(&foot, c.ButtonWidth(cancel)), cancel)
}
