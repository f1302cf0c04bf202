package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// In this file, width always means the text width, excluding the window's margins.

// headline is a title with an optional explanation: either text, or the decisive moment's outcomes.
type headline struct {
	title, text string
	outcomes    *outcomes // nil if text is set
	good        bool      // the title reports a success
	warns       bool      // the text names the flaw, so use the warning colour
}

// fontSizes returns the unscaled font sizes. Long titles get a smaller font.
func (h headline) fontSizes(c *canvas, width float32) (title, text float32) {
	switch {
	case c.narrow:
		return 15, max(ui.SizeBody, c.minFontSize()/c.Type) // a translated title may shrink further than its text
	case h.outcomes != nil: // leave space for the outcome boxes
		return 17, 15
	case !c.presenting && c.Width(draw.SansBold, 22, h.title) > width:
		return 17, 15
	}
	return 22, 15
}

// limitingFont returns the unscaled font size that limits how far a translation can shrink; see [canvas.fitted].
func (h headline) limitingFont() float32 {
	if h.outcomes != nil {
		return outcomeFontSize
	}
	return 15
}

// A heading's unscaled padding.
const (
	headingPadding = 12 // above and below, in total
	headingGap     = 4  // the part that always stays free below
)

// textHeight is like height, but without the padding.
func (h headline) textHeight(c *canvas, width float32) float32 {
	return h.height(c, width) - c.Size(headingPadding)
}

// height returns the height that the headline needs, including padding.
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

// heading is a headline laid out for the top of the screen.
//
// Changing its height would move the servers, so a wide heading always reserves two lines of text. On a phone it keeps
// the height that it had during play, and an explanation that doesn't fit moves to the notice.
type heading struct {
	top    headline // excludes anything moved to notice
	notice notice
	height float32
}

// newHeading lays out the current headline. duringPlay is the height of the headline that states the task.
func newHeading(c *canvas, current headline, duringPlay, width float32) heading {
	const twoLines = 82 // unscaled height of a title plus two lines of text
	if !c.narrow {
		return heading{top: current, height: max(duringPlay, current.height(c, width), c.Size(twoLines))}
	}

	titleOnly := headline{title: current.title, good: current.good}
	height := max(duringPlay, titleOnly.height(c, width))
	if current.outcomes == nil && current.height(c, width) <= height {
		return heading{top: current, height: height}
	}
	return heading{top: titleOnly, notice: notice{text: current.text, outcomes: current.outcomes}, height: height}
}

// draw draws everything except the notice. r includes the margins. A non-empty toast replaces the explanation.
func (h heading) draw(c *canvas, r draw.Rect, toast string) {
	defer c.Unclip(c.Clip(r))
	widget.CutBottom(&r, c.Size(headingGap))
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

	// Centre the text vertically, counting its padding as spare space.
	r = widget.MiddleRow(r, r.H, c.margin())
	c = c.fitted(r.H, top.limitingFont(), func(c *canvas) float32 { return top.textHeight(c, r.W) })
	spare := r.H - top.height(c, r.W) + c.Size(headingPadding)
	widget.CutTop(&r, spare/2)
	title, text := top.fontSizes(c, r.W)
	titleHeight := widget.ParagraphWithin(&c.Context, r, top.title, draw.SansBold, title, titleColor)
	c.Add(ui.Node{ID: "task/title", Role: ui.RoleHeading, Label: top.title, Rect: widget.CutTop(&r, titleHeight)})
	switch {
	case top.text != "":
		widget.ParagraphWithin(&c.Context, r, top.text, draw.Sans, text, textColor)
		c.Add(ui.Node{ID: "task/text", Role: ui.RoleText, Label: top.text, Rect: r})
	case top.outcomes != nil:
		widget.CutTop(&r, c.Size(3))
		top.outcomes.draw(c, widget.CutTop(&r, top.outcomes.height(c, r.W)))
	}
}

// notice holds an explanation that doesn't fit in a phone's heading, and appears below the move list. At most one field
// is set, and the zero value takes up no space.
type notice struct {
	text     string
	outcomes *outcomes
}

// reservedHeight returns the height that the layout gives the notice.
func (n *notice) reservedHeight(c *canvas, width float32) float32 {
	return c.reserve(n.height(c.inEnglish(), width), ui.SizeBody, func(c *canvas) float32 { return n.height(c, width) })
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
	c = c.fitted(r.H, ui.SizeBody, func(c *canvas) float32 { return n.height(c, r.W) })
	widget.CutTop(&r, 4)
	switch {
	case n.outcomes != nil:
		n.outcomes.draw(c, r)
	case n.text != "":
		widget.ParagraphWithin(&c.Context, r, n.text, draw.SansBold, ui.SizeBody, c.Theme.Text)
		c.Add(ui.Node{ID: "task/text", Role: ui.RoleText, Label: n.text, Rect: r})
	}
}
