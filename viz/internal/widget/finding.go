package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Finding is one result in a [Message]. Its icon is the same as in the top bar: a warning sign if Tone is Violated, a
// tick if it's Right, and a dashed circle otherwise. A violated finding also stands on a red ground.
type Finding struct {
	Heading, Text string
	Tone          Tone
}

// Finding dimensions, in points.
const (
	findingIndent      = 34 // room for the icon
	findingPadding     = 7
	findingGap         = 4 // below each finding
	findingHeadingSize = 14
)

// height returns the height that f needs at the given width, including the gap below it.
func (f *Finding) height(c Surface, width float32) float32 {
	width -= findingIndent + findingPadding
	heading := c.ParagraphHeight(width, f.Heading, draw.SansBold, findingHeadingSize)
	return heading + c.ParagraphHeight(width, f.Text, draw.Sans, ui.SizeBody) + 2*findingPadding + findingGap
}

func (f *Finding) draw(c Surface, r draw.Rect) {
	th := c.Theme
	r.H -= findingGap
	icon := draw.Point{X: r.X + findingIndent/2, Y: r.Y + findingPadding + 10}
	headingInk, textInk := th.Text, th.Dim
	switch f.Tone {
	case Violated:
		headingInk, textInk = th.Danger, th.Text
		c.List.Rect(r, 6, th.Panel.Mix(th.Danger, 0.1))
		draw.WarningIcon(c.List, icon, 7, th.Danger)
	case Right:
		headingInk = th.OK
		draw.Check(c.List, icon, 6, th.OK)
	default:
		c.List.DashedCircle(icon, 5, 0, th.Dim, 1.5, 2.5, 2.2)
	}

	text := draw.Rect{X: r.X + findingIndent, Y: r.Y + findingPadding, W: r.W - (findingIndent + findingPadding)}
	text.Y += c.Paragraph(text, f.Heading, draw.SansBold, findingHeadingSize, headingInk)
	c.Paragraph(text, f.Text, draw.Sans, ui.SizeBody, textInk)
}
