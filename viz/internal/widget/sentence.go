package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/translation"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// DrawSentence is like [ui.Context.Text], but for a line that the user reads as prose, and which is therefore
// translated. A translation that is wider than width gets smaller type before it's truncated.
func DrawSentence(c *ui.Context, p draw.Point, s string, font draw.Font, size float32, align draw.Align, width float32, ink draw.Color) {
	shown := c.Translations.Show(s)
	if shown != s {
		size = translation.Shrink(size, func(size float32) bool { return c.Width(font, size, shown) <= width })
	}
	c.Text(p, shown, font, size, align, width, ink)
}

// LabelSentence is like DrawSentence, but also adds a node with the English text. width only limits a translation.
func LabelSentence(c *ui.Context, p draw.Point, id, s string, size float32, align draw.Align, width float32, ink draw.Color) {
	firstCmd := len(c.List.Cmds)
	c.Label(p, id, s, draw.Sans, size, align, ink)
	if c.Translations.Show(s) != s {
		c.List.Cmds = c.List.Cmds[:firstCmd] // keep only the node
		DrawSentence(c, p, s, draw.Sans, size, align, width, ink)
	}
}

// ParagraphWithin is like [ui.Context.Paragraph], but cuts a translation that is taller than r.
func ParagraphWithin(c *ui.Context, r draw.Rect, s string, font draw.Font, size float32, ink draw.Color) float32 {
	shown := c.Translations.Show(s)
	if shown == s {
		return c.Paragraph(r, s, font, size, ink)
	}
	const rounding = 1 // also keeps r.H above 0, which would mean no limit
	r.H = max(r.H, 0) + rounding
	return text.Paragraph(c.List, r, shown, font, c.Size(size), ink)
}
