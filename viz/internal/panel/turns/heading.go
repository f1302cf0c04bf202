package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Each parameter called width in this file is that of the text, without the margins of the window.

// headline is a title with its explanation, which is a text, the outcomes of the pause, or nothing.
type headline struct {
	title, text string
	outcomes    *outcomes // nil if there is a text
	good        bool      // the title reports a success
	warns       bool      // the text names the flaw, and has the colour of a warning
}

// fontSizes returns the sizes of the two fonts, before the scale. A long title is smaller.
func (h headline) fontSizes(c *canvas, width float32) (title, text float32) {
	switch {
	case c.narrow:
		return 15, ui.SizeBody
	case h.outcomes != nil: // the two boxes of the moment need the room
		return 17, 15
	case !c.presenting && c.Width(draw.SansBold, 22, h.title) > width:
		return 17, 15
	}
	return 22, 15
}

// headingPadding is the room above and below the texts of a heading together, before the scale.
const headingPadding = 12

// height returns the height that the headline needs, with its padding.
func (h headline) height(c *canvas, width float32) float32 {
	title, text := h.fontSizes(c, width)
	height := c.ParagraphHeight(width, h.title, draw.SansBold, title) + c.Size(headingPadding)
	switch {
	case h.text != "":
		height += c.ParagraphHeight(width, h.text, draw.Sans, text)
	case h.outcomes != nil:
		height += h.outcomes.height(c, width)
	}
	return height
}

// heading is a headline that is laid out for the top of the screen.
//
// A change in its height would move the servers. So a wide heading always has room for two lines of text. On a phone,
// it keeps the height that it has during play, and an explanation that doesn't fit moves to the notice.
type heading struct {
	top    headline // without an explanation that has moved
	notice notice
	height float32
}

// newHeading lays out a headline. duringPlay is the height of the headline that states the task.
func newHeading(c *canvas, present headline, duringPlay, width float32) heading {
	const twoLines = 82 // the height of a title with two lines of text, before the scale
	if !c.narrow {
		return heading{top: present, height: max(duringPlay, present.height(c, width), c.Size(twoLines))}
	}

	titleOnly := headline{title: present.title, good: present.good}
	height := max(duringPlay, titleOnly.height(c, width))
	if present.outcomes == nil && present.height(c, width) <= height {
		return heading{top: present, height: height}
	}
	return heading{top: titleOnly, notice: notice{text: present.text, outcomes: present.outcomes}, height: height}
}

// draw draws all but the notice. r includes the margins. A toast other than "" takes the place of the explanation.
func (h heading) draw(c *canvas, r draw.Rect, toast string) {
	defer c.Unclip(c.Clip(r))
	widget.CutBottom(&r, c.Size(4))
	top := h.top
	titleColor, textColor := c.Theme.Text, c.Theme.Text
	if top.good {
		titleColor = c.Theme.OK
		c.List.Rect(r, 0, c.Theme.OK.Fade(0.08))
	}
	if top.warns {
		textColor = c.Theme.Warning
	}
	if toast != "" {
		top.text = toast
		top.outcomes = nil
		textColor = c.Theme.Accent
	}

	// Centre the texts vertically. Their height includes the padding, which is free room too.
	r = widget.MiddleRow(r, r.H, c.margin())
	spare := r.H - top.height(c, r.W) + c.Size(headingPadding)
	widget.CutTop(&r, spare/2)
	title, text := top.fontSizes(c, r.W)
	titleHeight := c.Paragraph(r, top.title, draw.SansBold, title, titleColor)
	c.Add(ui.Node{ID: "task/title", Role: ui.RoleHeading, Label: top.title, Rect: widget.CutTop(&r, titleHeight)})
	switch {
	case top.text != "":
		c.Paragraph(r, top.text, draw.Sans, text, textColor)
		c.Add(ui.Node{ID: "task/text", Role: ui.RoleText, Label: top.text, Rect: r})
	case top.outcomes != nil:
		widget.CutTop(&r, c.Size(3))
		top.outcomes.draw(c, widget.CutTop(&r, top.outcomes.height(c, r.W)))
	}
}

// notice is the explanation for which the heading of a phone has no room. It stands below the list of moves. At most
// one field is set, and the zero value takes no room.
type notice struct {
	text     string
	outcomes *outcomes
}

func (n *notice) height(c *canvas, width float32) float32 {
	const spacing = 8
	switch {
	case n.outcomes != nil:
		return n.outcomes.height(c, width) + spacing
	case n.text != "":
		return c.ParagraphHeight(width, n.text, draw.SansBold, ui.SizeBody) + spacing
	}
	return 0
}

func (n *notice) draw(c *canvas, r draw.Rect) {
	widget.CutTop(&r, 4)
	switch {
	case n.outcomes != nil:
		n.outcomes.draw(c, r)
	case n.text != "":
		c.Paragraph(r, n.text, draw.SansBold, ui.SizeBody, c.Theme.Text)
		c.Add(ui.Node{ID: "task/text", Role: ui.RoleText, Label: n.text, Rect: r})
	}
}
