package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Message is a dialog that displays text, such as an error that is too long for a toast. It doubles as the intent that
// opens the dialog.
type Message struct {
	Title, Text string
	Prose       bool      // use a proportional font; monospace keeps an error's columns aligned
	Findings    []Finding // listed above Text
	// Remedy is the main button, which also closes the dialog. If its Intent is nil, the dialog just has a Close
	// button.
	Remedy Item
}

// Message dimensions, in points.
const (
	messageWidth    = 560
	scrollbarGutter = 10
)

// Draw draws the dialog.
func (m *Message) Draw(c Surface, d *Dialog) {
	font, size := draw.Mono, float32(ui.SizeSmall)
	if m.Prose {
		font, size = draw.Sans, ui.SizeBody
	}
	width := d.Width(messageWidth)
	textWidth := width - (DialogPadding + scrollbarGutter)
	height := c.ParagraphHeight(textWidth, m.Text, font, size)
	spoken := ""
	for _, f := range m.Findings {
		height += f.height(c, textWidth)
		spoken += f.Heading + "\n" + f.Text + "\n\n"
	}
	r := c.Dialog(d.Window, "dialog", m.Title, width, height+c.ControlHeight()+DialogChromeWithFoot)
	footer := CutBottom(&r, c.ControlHeight())

	d.Content(c, r, height, func(top float32) {
		for _, f := range m.Findings {
			place := draw.Rect{X: r.X, Y: top, W: textWidth, H: f.height(c, textWidth)}
			f.draw(c, place)
			top += place.H
		}
		c.Paragraph(draw.Rect{X: r.X, Y: top, W: r.W - scrollbarGutter, H: height}, m.Text, font, size, c.Theme.Text)
	})
	c.Add(ui.Node{ID: "dialog/text", Role: ui.RoleStatus, Label: spoken + m.Text, Rect: r})
	m.drawButtons(c, footer)
}

func (m *Message) drawButtons(c Surface, footer draw.Rect) {
	if m.Remedy.Intent == nil {
		c.SubmitButton(footer, "Close")
		return
	}
	c.SubmitButton(footer, m.Remedy.Label)
	// Override the binding that SubmitButton just made.
	c.On("dialog/ok", Closing{m.Remedy.Intent})
	cancel := ui.Button{ID: c.On("dialog/cancel", CloseDialog{}), Label: "Close", Kind: ui.Quiet}
	c.Button(CutLeft(&footer, c.ButtonWidth(cancel)), cancel)
}
