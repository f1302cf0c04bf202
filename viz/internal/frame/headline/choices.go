package headline

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Horizontal padding for a choice's text, in ems: the indent for its number, and the total.
const (
	choiceIndent = 2.2
	choiceMargin = 2.8
)

// choiceGrid arranges a question's numbered choices from the top of area.
type choiceGrid struct {
	c        widget.Surface
	options  []ui.Button
	fontSize float32
	area     draw.Rect
}

// columns starts with a column for each choice, and uses fewer while any choice needs three or more lines.
func (g *choiceGrid) columns(narrow bool) int {
	fewer := [...]int{2: 1, 3: 1, 4: 2, 5: 3} // indexed by the number of columns
	columns := min(len(g.options), len(fewer)-1)
	// A line is taller than its font size, so two lines stay below three times that size, and three exceed it.
	hasThreeLines := func(o ui.Button) bool { return g.labelHeight(o, columns) > 3*g.fontSize }
	for columns > 1 && slices.ContainsFunc(g.options, hasThreeLines) {
		columns = fewer[columns]
	}
	// On a phone, the height matters more than the number of lines.
	if narrow && columns == 1 && g.layOut(2, measuring) < g.layOut(1, measuring) {
		return 2
	}
	return max(columns, 1)
}

// enlarge raises the font size towards limit, while the choices get no taller. A box is never lower than a touch target,
// so short choices needn't shrink along with a long translated question.
func (g *choiceGrid) enlarge(columns int, limit float32) {
	for g.fontSize < limit {
		larger := *g
		larger.fontSize = min(g.fontSize+1, limit)
		if larger.layOut(columns, measuring) > g.layOut(columns, measuring) {
			return
		}
		*g = larger
	}
}

func (g *choiceGrid) cellWidth(columns int) float32 {
	return (g.area.W+widget.Gap)/float32(columns) - widget.Gap
}

func (g *choiceGrid) labelHeight(o ui.Button, columns int) float32 {
	return g.c.ParagraphHeight(g.cellWidth(columns)-choiceMargin*g.fontSize, o.Label, draw.Sans, g.fontSize)
}

// layOut measures or draws the choices, and returns their height. Each row fits its tallest label plus half an em of
// padding, and is at least as tall as a touch target. The number (o.Key) and the label are drawn on top of the button.
func (g *choiceGrid) layOut(columns int, pass layoutPass) (height float32) {
	c := g.c
	size := g.fontSize
	width := g.cellWidth(columns)
	for row := range slices.Chunk(g.options, columns) {
		rowHeight := float32(ui.TouchLeast)
		for _, o := range row {
			rowHeight = max(rowHeight, g.labelHeight(o, columns)+0.5*size)
		}
		for i := 0; pass == drawing && i < len(row); i++ {
			o := row[i]
			at := draw.Rect{X: g.area.X + float32(i)*(width+widget.Gap), Y: g.area.Y + height, W: width, H: rowHeight}
			c.Button(at, o)
			numberInk, ink := c.Theme.Accent, c.Theme.Text
			if o.Kind == ui.Quiet { // the user has ruled this choice out
				numberInk, ink = c.Theme.Dim, c.Theme.Dim
			}
			c.Text(draw.Point{X: at.X + size*choiceIndent/2, Y: at.Center().Y}, o.Key, draw.SansBold, size*1.15, draw.Center, 0, numberInk)
			w := min(at.W-choiceMargin*size, c.Width(draw.Sans, size, c.Translations.Lookup(o.Label))+size/2) // right-to-left text stays beside its number
			c.Paragraph(draw.Rect{X: at.X + choiceIndent*size, Y: at.Center().Y - g.labelHeight(o, columns)/2, W: w}, o.Label, draw.Sans, size, ink)
		}
		height += rowHeight + widget.Gap/2.0
	}
	return height
}
