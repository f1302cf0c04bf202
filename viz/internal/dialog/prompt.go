package dialog

import (
	"slices"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// FieldID is the node ID of a dialog's text field.
const FieldID = "field"

// Prompt is a dialog with one text field.
type Prompt struct {
	Title, Help string
	OK          string                     // label for the submit button
	hints       func(text string) []string // returns lines to show below the field; may be nil
}

// Prompt dimensions, in points.
const (
	promptWidth = 520
	hintsHeight = 56 // three lines
)

// Vertical positions for the dialog, from 0 (top) to 1 (bottom).
const (
	centered      = 0.5
	aboveKeyboard = 0.1 // clear of a phone's on-screen keyboard
)

// Draw draws the dialog. Set unfocused if no node has focus, and Draw will focus the text field.
func (p *Prompt) Draw(c widget.Surface, d *widget.Dialog, field *widget.Field, unfocused bool) {
	width := d.Width(promptWidth)
	helpHeight := c.ParagraphHeight(width-widget.DialogPadding, p.Help, draw.Sans, ui.SizeBody)
	feedbackHeight := p.feedbackHeight(c, width-widget.DialogPadding, field)
	position := float32(centered)
	if c.Touch {
		position = aboveKeyboard
	}
	// The two controls are the field and the button.
	height := helpHeight + feedbackHeight + 2*c.ControlHeight() + widget.DialogChromeWithFoot
	r := c.DialogAt(d.Window, position, "dialog", p.Title, width, height)
	c.Paragraph(r, p.Help, draw.Sans, ui.SizeBody, c.Theme.Dim)

	if unfocused {
		c.Focus = FieldID
	}
	row := draw.Rect{X: r.X, Y: r.Y + helpHeight + widget.ParagraphGap, W: r.W, H: c.ControlHeight()}
	box := field.View(FieldID)
	box.Label = p.Title
	box.Mono = true
	c.TextField(row, box)

	row.Y += row.H + widget.ParagraphGap
	if field.Error != "" {
		drawError(c, row, field.Error)
	} else if p.hints != nil {
		drawHints(c, row, p.hints(field.Text))
	}
	c.SubmitButton(widget.CutBottom(&r, c.ControlHeight()), p.OK)
}

// feedbackHeight returns the height to reserve below the field for an error or hints.
func (p *Prompt) feedbackHeight(c widget.Surface, width float32, field *widget.Field) (height float32) {
	if field.Error != "" {
		height = c.ParagraphHeight(width, field.Error, draw.Sans, ui.SizeBody) + widget.ParagraphGap
	}
	if p.hints != nil {
		height = max(height, hintsHeight)
	}
	return height
}

func drawError(c widget.Surface, r draw.Rect, text string) {
	r.H = c.Paragraph(r, text, draw.Sans, ui.SizeBody, c.Theme.Danger)
	c.Add(ui.Node{ID: "dialog/error", Role: ui.RoleStatus, Label: text, Rect: r})
}

func drawHints(c widget.Surface, r draw.Rect, lines []string) {
	r.H = hintsHeight
	text := strings.Join(lines, "\n")
	outer := c.Clip(r)
	c.Paragraph(r, text, draw.Sans, ui.SizeBody, c.Theme.Dim)
	c.Unclip(outer)
	if text != "" {
		c.Add(ui.Node{ID: "dialog/hints", Role: ui.RoleText, Label: text, Rect: r})
	}
}

// IsButton reports whether id is one of the open dialog's buttons. It's false for the text field and for nodes behind
// the dialog, such as the control that opened it. Every node after the dialog's own in the tree belongs to the dialog.
func IsButton(tree *ui.Tree, id string) bool {
	dialog := slices.IndexFunc(tree.Nodes, func(n ui.Node) bool { return n.Role == ui.RoleDialog })
	node := slices.IndexFunc(tree.Nodes, func(n ui.Node) bool { return n.ID == id })
	return id != FieldID && dialog >= 0 && node > dialog
}
