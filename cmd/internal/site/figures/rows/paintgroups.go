package rows

import (
	"raftarium/internal/words"
	"raftarium/viz/draw"
)

const groupLabelGap = 6 // between a group's label and its cells

// groupPainter draws overwritten entries and marks where they used to be.
type groupPainter struct {
	cellPainter
	layout *Layout
}

// groups draws the overwritten entries below the logs.
func (p *groupPainter) groups(groups []overwrittenGroup) {
	if len(groups) > 0 {
		y := p.layout.groupsY
		p.list.Line(p.theme.Line, 1, draw.Point{X: p.layout.nameX, Y: y}, draw.Point{X: p.layout.log.end(), Y: y})
	}
	for k, g := range groups {
		for _, c := range g.cells {
			place := p.layout.cellsSpan(c.index, c.index)
			p.struckCell(c, draw.Rect{X: place.x, Y: p.layout.groupY(k), W: place.w, H: p.layout.cellHeight})
		}
		label, x := p.placeLabel(g)
		p.write(x, p.layout.groupY(k)+p.layout.cellHeight/2, label, draw.Left, p.theme.Danger)
	}
}

// placeLabel returns the longest label that fits on either side of g's cells, and its x coordinate. The layout
// guarantees that the shortest fits on the left.
func (p *groupPainter) placeLabel(g overwrittenGroup) (label string, x float32) {
	cells := p.layout.cellsSpan(g.cells[0].index, g.cells[len(g.cells)-1].index)
	pronoun := words.ByCount(len(g.cells), " this", " these")
	for i := range g.labels {
		label = g.labels[i]
		x = cells.x - (regularWidth(label) + groupLabelGap)
		if x >= p.layout.nameX-p.layout.gutter {
			break
		}
		after := label
		if i == 0 { // after the cells, "S1 had" would look cut off
			after += pronoun
		}
		if cells.end()+groupLabelGap+regularWidth(after) <= p.layout.right {
			return after, cells.end() + groupLabelGap
		}
	}
	return label, x
}

// corners puts a red corner on each log cell whose entry was overwritten.
func (p *groupPainter) corners(groups []overwrittenGroup) {
	for _, g := range groups {
		for _, owner := range g.owners {
			for _, c := range g.cells {
				p.corner(p.layout.cellRect(owner, c.index).Inset(0.5))
			}
		}
	}
}
