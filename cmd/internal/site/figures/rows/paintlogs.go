package rows

import (
	"raftarium/raft"
	"raftarium/viz/draw"
)

// logPainter draws the logs of the servers, and the entries that slide between them.
type logPainter struct {
	cellPainter
	layout *Layout
}

// log draws the log in a row, with the leader's beliefs about it.
func (p *logPainter) log(i int, r *row) {
	if r.snapshot.index > 0 {
		box := p.layout.snapshotRect(i, r.snapshot.index)
		left := p.layout.log.x
		p.write((left+box.X)/2, box.Center().Y, deletedWords(r.snapshot.index, box.X-left), draw.Center, p.theme.Dim)
		p.snapshotBox(&r.snapshot, box)
	}
	if r.hasOmitted {
		p.stubBox(p.layout.rect(i, p.layout.stub))
	}
	for _, c := range r.cells {
		p.cell(c, p.layout.cellRect(i, c.index), r.up)
	}
	for _, c := range r.believed {
		box := p.layout.cellRect(i, c.index)
		p.list.DashedBox(box.Inset(1), cornerRadius, 0, p.theme.Dim, 1.25, 1.5, 3)
		p.write(box.Center().X, box.Center().Y, "no copy", draw.Center, p.theme.Dim)
	}
	p.progress(i, r.progress)
}

// slides draws the entries and the snapshots that are on their way from one row to another.
func (p *logPainter) slides(slides []slide, rows []row) {
	for _, s := range slides {
		eased := s.covered * s.covered * (3 - 2*s.covered)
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

// progress draws the numbers that the leader keeps for the follower of a row.
func (p *logPainter) progress(i int, numbers progress) {
	if numbers.leader == raft.None {
		return
	}
	ink := p.theme.Text
	if p.layout.options.Match {
		t := p.layout.matchPointer(i, numbers.match)
		p.list.Line(ink, 2, draw.Point{X: min(p.layout.log.x, t.sign.X), Y: t.sign.Y}, t.sign)
		p.list.Circle(t.sign, 4, ink, 0, 0)
		p.writeBold(t.x, t.sign.Y+wordsBelowSign, t.words, smallText, draw.Left, ink)
	}
	if p.layout.options.Next {
		t := p.layout.nextPointer(i, numbers)
		draw.ArrowHead(p.list, t.sign, draw.Point{Y: -1}, 8, ink)
		p.writeBold(t.x, t.sign.Y+wordsBelowSign, t.words, smallText, draw.Left, ink)
	}
}

// pointer is the place of a number that the leader keeps for a follower: its sign below the log, and its words.
type pointer struct {
	sign  draw.Point
	words string
	span  // of the words
}

const wordsBelowSign = 12

// box returns the rectangle around the sign and the words.
func (t pointer) box() draw.Rect {
	return draw.Rect{X: t.x - 2, Y: t.sign.Y - 4, W: t.w + 4, H: wordsBelowSign + 11}
}
