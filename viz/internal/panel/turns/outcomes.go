package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// outcomes are the two boxes that say during the pause what the deciding server does: a red one for the run without the
// rule, and a green one for the run with it. The box of the run on the screen has an outline.
type outcomes struct{ without, with outcomeBox }

// outcomeGap is the distance of the two sentences.
const outcomeGap = 4

// height returns the height of both sentences. They stand side by side, unless the screen is narrow.
func (o *outcomes) height(c *canvas, width float32) float32 {
	if c.narrow {
		return o.without.height(c, width) + outcomeGap + o.with.height(c, width)
	}
	width = (width - widget.Gap) / 2
	return max(o.without.height(c, width), o.with.height(c, width))
}

func (o *outcomes) draw(c *canvas, r draw.Rect) {
	if c.narrow {
		o.without.draw(c, c.Theme.Danger, widget.CutTop(&r, o.without.height(c, r.W)))
		widget.CutTop(&r, outcomeGap)
		o.with.draw(c, c.Theme.OK, widget.CutTop(&r, o.with.height(c, r.W)))
		return
	}
	o.without.draw(c, c.Theme.Danger, widget.CutLeftWithGap(&r, (r.W-widget.Gap)/2))
	o.with.draw(c, c.Theme.OK, r)
}

// outcomeBox is the sentence about one of the two runs.
type outcomeBox struct {
	id, label, text string
	shown           bool // the screen shows this run
}

// The sizes of an outcomeBox, before the scale.
const (
	outcomeType    = 13
	outcomePadding = 6
)

// outcomeLabelWidth returns the room of the label at the left of a sentence.
func outcomeLabelWidth(c *canvas) float32 {
	return c.Width(draw.SansBold, outcomeType, "Without it") + c.Size(outcomePadding+2)
}

func (b *outcomeBox) height(c *canvas, width float32) float32 {
	padding := c.Size(outcomePadding)
	return c.ParagraphHeight(width-2*padding-outcomeLabelWidth(c), b.text, draw.Sans, outcomeType) + padding
}

func (b *outcomeBox) draw(c *canvas, color draw.Color, r draw.Rect) {
	c.Add(ui.Node{ID: b.id, Role: ui.RoleText, Label: b.label, Value: b.text, Rect: r})
	var outline draw.Color
	if b.shown {
		outline = color
	}
	c.List.Box(r, 6, color.Fade(0.08), outline, 2)

	padding := c.Size(outcomePadding)
	r = widget.MiddleRow(r, b.height(c, r.W)-padding, padding)
	c.Paragraph(widget.CutLeft(&r, outcomeLabelWidth(c)), b.label, draw.SansBold, outcomeType, color)
	c.Paragraph(r, b.text, draw.Sans, outcomeType, c.Theme.Text)
}
