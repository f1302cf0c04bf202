package rows

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
)

// logPainter draws the servers' logs and the entries sliding between them.
type logPainter struct {
	cellPainter
	layout *Layout
}

// log draws row i's log and what the leader believes about it. A crashed server's cells are pale, except for the marked
// ones, which the reader is meant to look at.
func (p *logPainter) log(i int, r *row, marks []mark) {
	if r.snapshot.index > 0 {
		box := p.layout.snapshotRect(i, r.snapshot.index)
		left := p.layout.log.x
		p.write((left+box.X)/2, box.Center().Y, deletedLabel(r.snapshot.index, box.X-left), draw.Center, p.theme.Dim)
		p.snapshotBox(&r.snapshot, box)
	}
	if r.hasOmitted {
		p.stubBox(p.layout.rect(i, p.layout.stub))
	}
	for _, c := range r.cells {
		isMarked := slices.ContainsFunc(marks, func(m mark) bool { return m.outlinesCell(i, c.index) })
		p.cell(c, p.layout.cellRect(i, c.index), r.up || isMarked)
	}
	for _, c := range r.believed {
		box := p.layout.cellRect(i, c.index)
		p.list.DashedBox(box.Inset(1), cornerRadius, 0, p.theme.Dim, 1.25, 1.5, 3)
		p.write(box.Center().X, box.Center().Y, "no copy", draw.Center, p.theme.Dim)
	}
	p.progress(i, r.progress)
}

// slides draws the entries and snapshots that are moving between rows.
func (p *logPainter) slides(slides []slide, rows []row) {
	for _, s := range slides {
		eased := s.travelled * s.travelled * (3 - 2*s.travelled)
		var goal float32
		if s.overwritten {
			goal = p.layout.groupY(s.to)
		} else {
			goal = p.layout.rows[s.to].cells
		}
		distance := (goal - p.layout.rows[s.from].cells) * eased
		for _, c := range s.cells {
			box := p.layout.cellRect(s.from, c.index)
			box.Y += distance
			if s.overwritten {
				p.struckCell(c, box)
			} else if rows[s.from].cellAt(c.index) != nil { // the figure may omit its column
				p.list.Rect(box.Inset(-2), cornerRadius, p.theme.Panel)
				p.cell(c, box, true)
			}
		}
		if s.snapshot.index > 0 {
			box := p.layout.snapshotRect(s.from, s.snapshot.index)
			box.Y += distance
			p.snapshotBox(&s.snapshot, box)
		}
	}
}

// progress draws the leader's matchIndex and nextIndex for the follower in row i.
func (p *logPainter) progress(i int, numbers progress) {
	if numbers.leader == raft.None {
		return
	}
	ink := p.theme.Text
	if p.layout.options.Match {
		m := p.layout.matchMarker(i, numbers.match)
		p.list.Line(ink, 2, draw.Point{X: min(p.layout.log.x, m.symbol.X), Y: m.symbol.Y}, m.symbol)
		p.list.Circle(m.symbol, 4, ink, 0, 0)
		p.writeBold(m.x, m.symbol.Y+markerLabelOffset, m.label, smallText, draw.Left, ink)
	}
	if p.layout.options.Next {
		m := p.layout.nextMarker(i, numbers)
		draw.ArrowHead(p.list, m.symbol, draw.Point{Y: -1}, 8, ink)
		p.writeBold(m.x, m.symbol.Y+markerLabelOffset, m.label, smallText, draw.Left, ink)
	}
}

// indexMarker is the geometry of a matchIndex or nextIndex marker: a symbol below the log, and a label.
type indexMarker struct {
	symbol draw.Point
	label  string
	span   // the label's extent
}

const markerLabelOffset = 12

// box returns the bounds of the symbol and label.
func (m indexMarker) box() draw.Rect {
	return draw.Rect{X: m.x - 2, Y: m.symbol.Y - 4, W: m.w + 4, H: markerLabelOffset + 11}
}
