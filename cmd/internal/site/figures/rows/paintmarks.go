package rows

import (
	"raftarium/cmd/internal/article"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// Stroke widths for marks.
const (
	markWidth   = 2.5 // around cells, fields and clients
	ringWidth   = 2   // around a server, and between two compared cells
	markerWidth = 1.5
	columnWidth = 1.25
)

// markPainter draws a beat's marks and their notes.
type markPainter struct {
	pen
	layout *Layout
	rows   []row
}

// behindCells outlines the marked log columns, from the index label down to the last server.
func (p *markPainter) behindCells(marks []mark) {
	const margin, tint = 2, 0.09
	for _, m := range marks {
		if m.kind != columnMark {
			continue
		}
		box := p.target(m).Inset(-p.layout.cellGap / 2)
		top := p.layout.headingY - lineHeight - p.layout.indexRise() - margin
		box.H += box.Y - top + margin
		box.Y = top
		p.list.Box(box, cornerRadius+margin, p.colour(m.tone).Fade(tint), p.colour(m.tone), columnWidth)
	}
}

// inFrontOfCells draws all other marks.
func (p *markPainter) inFrontOfCells(marks []mark) {
	for _, m := range marks {
		switch m.kind {
		case nameMark:
			p.markName(m)
		case partMark:
			p.markPart(m)
		case cellsMark:
			p.outlineCells(m.row, m.first, m.last, m.tone)
		case comparisonMark:
			p.comparison(m)
		}
	}
}

// target returns the bounds of the marked item. For a column, that's its bottom cell.
func (p *markPainter) target(m mark) draw.Rect {
	switch m.kind {
	case nameMark:
		return p.nameRect(m.row)
	case partMark:
		return p.partRect(m.row, m.part)
	}
	return p.layout.rect(m.row, p.layout.cellsSpan(m.first, m.last))
}

func (p *markPainter) nameRect(row int) draw.Rect {
	if p.rows[row].isClient() {
		return p.layout.card(row)
	}
	at, radius := p.layout.disc(row)
	return draw.Rect{X: at.X - radius, Y: at.Y - radius, W: 2 * radius, H: 2 * radius}
}

func (p *markPainter) partRect(row int, part article.Part) draw.Rect {
	switch part {
	case article.PartDisk:
		return p.layout.storeBox(row, p.layout.disk).Inset(1)
	case article.PartMemory:
		return p.layout.storeBox(row, p.layout.memory).Inset(1)
	case article.PartSnapshot:
		return p.layout.snapshotRect(row, p.rows[row].snapshot.index)
	case article.PartNext:
		return p.layout.nextMarker(row, p.rows[row].progress).box()
	case article.PartMatch:
		return p.layout.matchMarker(row, p.rows[row].progress.match).box()
	}
	var box draw.Rect
	for i, c := range p.layout.columns {
		if c.part == part { // if there are several value columns, the last wins
			box = p.layout.rect(row, p.layout.fields[i]).Inset(2)
		}
	}
	return box
}

func (p *markPainter) markName(m mark) {
	box := p.nameRect(m.row)
	if p.rows[m.row].isClient() {
		p.outline(box, m.tone)
		return
	}
	p.list.Circle(box.Center(), box.W/2+ringWidth, 0, p.colour(m.tone), ringWidth)
	server := nodePainter{pen: p.pen, layout: p.layout}
	server.name(m.row, &p.rows[m.row]) // redraw, so that a leader's star is in front of the ring
}

func (p *markPainter) markPart(m mark) {
	const pointerRadius, tint = 4, 0.1
	box := p.partRect(m.row, m.part)
	if m.part == article.PartNext || m.part == article.PartMatch { // the normal outline would cover their small labels
		p.list.Box(box.Inset(-1), pointerRadius, p.colour(m.tone).Fade(tint), p.colour(m.tone), markerWidth)
		return
	}
	p.outline(box, m.tone)
}

// outlineCells outlines a range of cells, using a dashed line where the cells themselves are dashed. For example, if
// entries 1 to 3 are marked and the commit index is 2, then 1 and 2 share a solid outline and 3 gets a dashed one.
func (p *markPainter) outlineCells(row int, first, last raft.Index, t tone) {
	isDashed := func(i raft.Index) bool {
		c := p.rows[row].cellAt(i)
		return c != nil && (c.unsaved || (p.layout.options.showsCommits() && !c.committed))
	}

	groupStart := first
	for i := first; i <= last; i++ {
		if i < last && isDashed(i+1) == isDashed(i) {
			continue
		}
		box := p.layout.rect(row, p.layout.cellsSpan(groupStart, i))
		if isDashed(i) {
			p.dashedOutline(box, t)
		} else {
			p.outline(box, t)
		}
		groupStart = i + 1
	}
}

// outlineShape returns an outline's distance from box, small enough to clear the next cell, and the box's corner
// radius.
func (p *markPainter) outlineShape(box draw.Rect) (distance, radius float32) {
	return min(p.layout.cellGap/2, 2), min(cornerRadius, box.W/3)
}

// outline draws a line around box, with a thin gap so that it stands out against a cell of a similar colour.
func (p *markPainter) outline(box draw.Rect, t tone) {
	const seamInset, seamWidth = 1.5, 2
	distance, radius := p.outlineShape(box)
	p.list.Box(box.Inset(seamInset-distance), radius, 0, p.theme.Panel, seamWidth)
	p.list.Box(box.Inset(-distance), radius+distance, 0, p.colour(t), markWidth)
}

// dashedOutline draws a dashed line around box. It erases the cells' own dashes first, or the two would blur into a
// solid line.
func (p *markPainter) dashedOutline(box draw.Rect, t tone) {
	const eraserInset, eraserWidth, dash, dashGap = 0.5, 3, 6, 4
	distance, radius := p.outlineShape(box)
	p.list.Box(box.Inset(eraserInset), radius, 0, p.theme.Panel, eraserWidth)
	p.list.DashedBox(box.Inset(eraserInset-distance/2), radius, 0, p.colour(t), markWidth, dash, dashGap)
}

// comparison outlines the two cells that a follower compares, and adds an = or ≠ sign. The sign goes on a line between
// them if the follower is directly below the leader and there's space, or else at the top right of the follower's cell.
func (p *markPainter) comparison(m mark) {
	p.outlineCells(m.leader, m.first, m.first, toneMarked)
	p.outlineCells(m.row, m.first, m.last, m.tone)

	radius := p.layout.text/2 + 1.5
	follower := p.target(m)
	leader := p.layout.cellRect(m.leader, m.first)
	gap := follower.Y - leader.Y - leader.H
	fitsBetween := m.row == m.leader+1 && gap >= 2*radius
	if !fitsBetween {
		p.sign(draw.Point{X: follower.X + follower.W + radius/3, Y: follower.Y + radius/3}, radius, m.tone)
		return
	}

	x := follower.Center().X
	top := draw.Point{X: x, Y: follower.Y - gap + ringWidth}
	bottom := draw.Point{X: x, Y: follower.Y - ringWidth}
	p.list.Line(p.colour(m.tone), ringWidth, top, bottom)
	p.sign(draw.Point{X: x, Y: follower.Y - gap/2}, radius, m.tone)
}

// sign draws a disc showing = if t is toneAccepted, and ≠ otherwise.
func (p *markPainter) sign(at draw.Point, radius float32, t tone) {
	const strokeWidth = 1.6
	stroke := func(x1, y1, x2, y2 float32) { // relative to the disc's centre
		p.list.Line(p.theme.Panel, strokeWidth, draw.Point{X: at.X + x1, Y: at.Y + y1}, draw.Point{X: at.X + x2, Y: at.Y + y2})
	}
	p.list.Circle(at, radius, p.colour(t), 0, 0)
	stroke(-4, -2, 4, -2) // the upper bar
	stroke(-4, 2, 4, 2)   // the lower bar
	if t != toneAccepted {
		stroke(-2.5, 5, 2.5, -5) // the slash
	}
}

func (p *markPainter) notes(marks []mark) {
	const cornerMargin = noteHeight / 2          // keeps the tip clear of the rounded corners
	previous := make([]span, len(p.layout.rows)) // the latest note below each row
	for _, m := range marks {
		if m.note == "" {
			continue
		}
		targetX := p.target(m).Center().X
		place := p.placeNote(NoteWidth(m.note), targetX, previous[m.row])
		previous[m.row] = place

		box := draw.Rect{X: place.x, Y: p.layout.rows[m.row].note + 1, W: place.w, H: noteHeight}
		tipX := max(min(targetX, place.end()-cornerMargin), place.x+cornerMargin)
		DrawNote(p.list, p.theme, m.note, box, draw.Point{X: tipX, Y: box.Y - tipHeight}, p.colour(m.tone))
	}
}

// placeNote centres a note below its target, shifting it right if it would overlap the row's previous note.
func (p *markPainter) placeNote(width, targetX float32, previous span) span {
	const gap = 4
	place := span{max(targetX-width/2, p.layout.nameX), width} // stay clear of the arrows to the left of the names
	overlaps := place.x < previous.end()+gap && previous.x < place.end()+gap
	if previous.w > 0 && overlaps {
		place.x = previous.end() + gap
	}
	place.x = min(place.x, p.layout.Width-width)
	return place
}
