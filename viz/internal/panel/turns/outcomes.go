package turns

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// outcomes is the pair of boxes that show what the deciding server does at the decisive moment: red without the rule,
// and green with it. The box for the run on screen is outlined.
type outcomes struct{ without, with outcomeBox }

// outcomeGap separates the boxes when they're stacked.
const outcomeGap = 4

// height returns the height of the two boxes, which are side by side unless the screen is narrow.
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

// outcomeBox describes the outcome in one of the two runs.
type outcomeBox struct {
	id, label, text string
	shown           bool // the screen shows this run
}

// Unscaled outcomeBox dimensions.
const (
	outcomeFontSize = 13
	outcomePadding  = 6
)

// labelWidth returns the width reserved for the label. It's the same in both boxes, unless a translation needs more.
func (b *outcomeBox) labelWidth(c *canvas) float32 {
	usual := c.Width(draw.SansBold, outcomeFontSize, "Without it")
	own := c.Width(draw.SansBold, outcomeFontSize, c.Translations.Lookup(b.label))
	return min(max(usual, own), 2*usual) + c.Size(outcomePadding+2)
}

func (b *outcomeBox) height(c *canvas, width float32) float32 {
	padding := c.Size(outcomePadding)
	return c.ParagraphHeight(width-2*padding-b.labelWidth(c), b.text, draw.Sans, outcomeFontSize) + padding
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
	widget.ParagraphWithin(&c.Context, widget.CutLeft(&r, b.labelWidth(c)), b.label, draw.SansBold, outcomeFontSize, color)
	c.Paragraph(r, b.text, draw.Sans, outcomeFontSize, c.Theme.Text)
}
