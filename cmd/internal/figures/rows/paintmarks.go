package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

const markWidth = 2.5

// columnMarks draws the frames around columns of the logs, which lie below the cells.
func (p *painter) columnMarks() {
	for _, m := range p.table.marks {
		if m.kind != columnMark {
			continue
		}
		box := p.target(m).Inset(-p.cellGap / 2)
		top := p.headingY - lineHeight - 2
		box.H += box.Y - top + 2
		box.Y = top
		p.list.Box(box, cornerRadius+2, p.colour(m.tone).Fade(0.09), p.colour(m.tone), 1.25)
	}
}

// target returns the rectangle that a mark is about.
func (p *painter) target(m mark) draw.Rect {
	switch {
	case m.kind == nameMark && p.table.rows[m.row].isClient():
		return p.card(m.row)
	case m.kind == nameMark:
		at, radius := p.disc(m.row)
		return draw.Rect{X: at.X - radius, Y: at.Y - radius, W: 2 * radius, H: 2 * radius}
	case m.kind != partMark:
		return p.rect(m.row, p.cellsSpan(m.first, m.last))
	}

	switch m.part {
	case article.PartDisk:
		return p.storeBox(m.row, p.diskSpan()).Inset(1)
	case article.PartMemory:
		return p.storeBox(m.row, p.memorySpan()).Inset(1)
	case article.PartSnapshot:
		return p.snapshotRect(m.row, p.table.rows[m.row].snapshot.index)
	case article.PartNext:
		return p.nextPointer(m.row).box()
	case article.PartMatch:
		return p.matchPointer(m.row).box()
	}
	var box draw.Rect
	for i, c := range p.table.columns {
		if c.part == m.part { // of several values, the last
			box = p.rect(m.row, p.fields[i]).Inset(2)
		}
	}
	return box
}

func (p *painter) marks() {
	for _, m := range p.table.marks {
		box := p.target(m)
		isDisc := m.kind == nameMark && !p.table.rows[m.row].isClient()
		switch {
		case isDisc:
			p.list.Circle(box.Center(), box.W/2+2, 0, p.colour(m.tone), 2)
			p.name(m.row) // its star lies above the ring
		case m.part == article.PartNext || m.part == article.PartMatch:
			p.list.Box(box.Inset(-1), 4, p.colour(m.tone).Fade(0.1), p.colour(m.tone), 1.5)
		case m.kind == comparisonMark:
			p.comparison(m)
		case m.kind == cellsMark:
			p.outlineCells(m.row, m.first, m.last, m.tone)
		case m.kind != columnMark:
			p.outline(box, m.tone, false)
		}
	}

	taken := make([]span, len(p.rows)) // by the last note below each row
	for _, m := range p.table.marks {
		if m.words != "" {
			taken[m.row] = p.note(m, taken[m.row])
		}
	}
}

// outlineCells draws a line around some cells of a row. The line is stronger than their own, so it must say the same: it
// has dashes around the cells that have them.
func (p *painter) outlineCells(row int, first, last raft.Index, t tone) {
	isDashed := func(i raft.Index) bool {
		c := p.table.rows[row].cellAt(i)
		return c != nil && (c.unsaved || (p.options.showsCommits() && !c.committed))
	}
	for i := first; i <= last; i++ {
		if i == last || isDashed(i+1) != isDashed(i) {
			p.outline(p.rect(row, p.cellsSpan(first, i)), t, isDashed(i))
			first = i + 1
		}
	}
}

func (p *painter) outline(box draw.Rect, t tone, dashed bool) {
	distance := min(p.cellGap/2, 2)
	radius := min(cornerRadius, box.W/3)
	if dashed { // it replaces the dashes of the cells, because two rows of dashes would blur into a solid line
		p.list.Box(box.Inset(0.5), radius, 0, p.theme.Panel, 3)
		p.list.DashedBox(box.Inset(0.5-distance/2), radius, 0, p.colour(t), markWidth, 6, 4)
		return
	}
	p.list.Box(box.Inset(1.5-distance), radius, 0, p.theme.Panel, 2) // sets the line off from a cell of a similar colour
	p.list.Box(box.Inset(-distance), radius+distance, 0, p.colour(t), markWidth)
}

// comparison outlines the cells that a follower compares, and draws = or ≠ at the follower's cell.
func (p *painter) comparison(m mark) {
	radius := p.text/2 + 1.5
	box := p.target(m)
	p.outlineCells(m.leader, m.first, m.first, marked)
	p.outlineCells(m.row, m.first, m.last, m.tone)

	at := draw.Point{X: box.X + box.W + radius/3, Y: box.Y + radius/3}
	above := p.cellRect(m.leader, m.first)
	if gap := box.Y - above.Y - above.H; m.row == m.leader+1 && gap >= 2*radius {
		at = draw.Point{X: box.Center().X, Y: box.Y - gap/2}
		p.list.Line(p.colour(m.tone), 2, draw.Point{X: at.X, Y: box.Y - gap + 2}, draw.Point{X: at.X, Y: box.Y - 2})
	}

	line := func(x1, y1, x2, y2 float32) {
		p.list.Line(p.theme.Panel, 1.6, draw.Point{X: at.X + x1, Y: at.Y + y1}, draw.Point{X: at.X + x2, Y: at.Y + y2})
	}
	p.list.Circle(at, radius, p.colour(m.tone), 0, 0)
	line(-4, -2, 4, -2)
	line(-4, 2, 4, 2)
	if m.tone != agreeing {
		line(-2.5, 5, 2.5, -5)
	}
}

// note draws the words of a mark below its row, at the right of those that it would cover. It returns their place.
func (p *painter) note(m mark, taken span) span {
	const gap = 4
	x := p.target(m).Center().X
	place := span{w: NoteWidth(m.words)}
	place.x = max(x-place.w/2, p.nameX) // the arrows are at the left of the names
	if overlaps := place.x < taken.end()+gap && taken.x < place.end()+gap; taken.w > 0 && overlaps {
		place.x = taken.end() + gap
	}
	place.x = min(place.x, p.Width-place.w)

	box := draw.Rect{X: place.x, Y: p.rows[m.row].note + 1, W: place.w, H: noteHeight}
	tip := draw.Point{X: max(min(x, place.end()-noteHeight/2), place.x+noteHeight/2), Y: box.Y - 5}
	DrawNote(p.list, p.theme, m.words, box, tip, p.colour(m.tone))
	return place
}

// NoteWidth returns the width of the box for the words of a mark.
func NoteWidth(words string) float32 { return boldWidth(words, smallText) + 16 }

// DrawNote draws the words of a mark in a box, with a tip that points at the marked thing from below or from above.
func DrawNote(list *draw.List, theme *ui.Theme, words string, box draw.Rect, tip draw.Point, colour draw.Color) {
	base := box.Y + 2
	if tip.Y > box.Y {
		base = box.Y + box.H - 2
	}
	list.Polygon(colour, tip, draw.Point{X: tip.X + 6, Y: base}, draw.Point{X: tip.X - 6, Y: base})
	list.Rect(box, cornerRadius, colour)
	list.Text(box.Center(), words, draw.SansBold, smallText, draw.Center, theme.OnAccent)
}
