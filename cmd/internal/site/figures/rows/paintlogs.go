package rows

import (
	"raftarium/raft"
	"raftarium/viz/draw"
)

func (p *painter) cellRect(row int, i raft.Index) draw.Rect { return p.rect(row, p.cellsSpan(i, i)) }

// logOf draws the log in a row, with the leader's beliefs about it.
func (p *painter) logOf(i int) {
	r := &p.table.rows[i]
	if r.snapshot.index > 0 {
		box := p.snapshotRect(i, r.snapshot.index)
		p.write((p.log.x+box.X)/2, box.Center().Y, deletedWords(r.snapshot.index, box.X-p.log.x), draw.Center, p.theme.Dim)
		p.snapshotBox(&r.snapshot, box)
	}
	if r.hasOmitted {
		p.stubBox(p.rect(i, p.stub))
	}
	for _, c := range r.cells {
		p.cell(c, p.cellRect(i, c.index), r.up)
	}
	for _, c := range r.believed {
		box := p.cellRect(i, c.index)
		p.list.DashedBox(box.Inset(1), cornerRadius, 0, p.theme.Dim, 1.25, 1.5, 3)
		p.write(box.Center().X, box.Center().Y, "no copy", draw.Center, p.theme.Dim)
	}
	p.progress(i)
}

func (p *painter) stubBox(box draw.Rect) {
	p.list.Rect(box, 3, p.theme.Line.Mix(p.theme.Down, 0.3))
	p.write(box.Center().X, box.Center().Y-3, "…", draw.Center, p.theme.Text)
}

// cell draws an entry. It is solid if its server knows that it is committed, and paler if its server is down.
func (p *painter) cell(c cell, box draw.Rect, up bool) {
	th := p.theme
	colour := p.termColour(c.term)
	radius := min(cornerRadius, box.W/5)
	ink := th.Text
	if !up && !p.options.Disk {
		ink = th.Dim.Mix(th.Text, 0.4)
	}

	switch {
	case c.unsaved:
		p.list.DashedBox(box.Inset(1), radius, th.Panel, th.Warning, 1.25, 1.5, 3)
		ink = th.Warning
	case p.options.Disk: // a crash does not change it, and its line sets it off from the grey of the disk
		p.list.Box(box, radius, th.Panel.Mix(colour, 0.34), th.Panel, 1.5)
	case p.options.Plain && up:
		p.list.Rect(box, radius, th.Panel.Mix(colour, 0.34))
	case p.options.Plain:
		p.list.Rect(box, radius, th.Panel.Mix(colour, 0.12))
	case c.skipped:
		p.list.Box(box.Inset(1), radius, th.Panel.Mix(colour, 0.3), colour, 1.75)
	case c.committed:
		p.list.Rect(box, radius, colour)
		ink = th.OnTerm
	case up:
		p.list.DashedBox(box.Inset(1), radius, th.Panel.Mix(colour, 0.12), colour, 1.75, 4, 3)
	default:
		p.list.DashedBox(box.Inset(1), radius, th.Panel, th.Panel.Mix(colour, 0.65), 1.75, 4, 3)
	}
	p.cellText(c, box, ink)
}

// cellText writes the label of a cell in the largest size that fits, and splits a title that is too long for any.
func (p *painter) cellText(c cell, box draw.Rect, ink draw.Color) {
	const padding, plainText = 4, 16
	size := p.text
	if p.options.Plain {
		size = max(min(plainText, box.W*0.7), smallText)
	}
	for size > smallText && boldWidth(c.label.title, size) > box.W-2*padding {
		size--
	}

	at := box.Center()
	if boldWidth(c.label.title, size) > box.W-padding && c.halves.title != "" {
		p.write(at.X, at.Y-lineHeight/2, c.halves.title, draw.Center, ink)
		p.writeBold(at.X, at.Y+lineHeight/2, c.halves.detail, size, draw.Center, ink)
		return
	}
	p.writeLabel(at, c.label, size, draw.Center, ink, ink)
}

// struckCell draws an overwritten entry.
func (p *painter) struckCell(c cell, box draw.Rect) {
	th := p.theme
	p.list.Box(box.Inset(0.5), min(cornerRadius, box.W/5), th.Panel.Mix(p.termColour(c.term), 0.28), th.Danger, 1.5)
	p.list.Line(th.Danger.Fade(0.45), 1, draw.Point{X: box.X + 3, Y: box.Y + box.H - 3}, draw.Point{X: box.X + box.W - 3, Y: box.Y + 3})
	p.cellText(c, box, th.Text)
}

const groupLabelGap = 6 // between the label of a group and its cells

// groupY returns the top of the cells of a group.
func (p *painter) groupY(k int) float32 {
	return p.groupsY + p.rowGap + (p.rowGap+p.cellHeight)*float32(k)
}

// groups draws the overwritten entries below the logs.
func (p *painter) groups() {
	if len(p.table.groups) > 0 {
		p.list.Line(p.theme.Line, 1, draw.Point{X: p.nameX, Y: p.groupsY}, draw.Point{X: p.log.end(), Y: p.groupsY})
	}
	for k, g := range p.table.groups {
		for _, c := range g.cells {
			place := p.cellsSpan(c.index, c.index)
			p.struckCell(c, draw.Rect{X: place.x, Y: p.groupY(k), W: place.w, H: p.cellHeight})
		}
		label, x := p.placeGroupLabel(g)
		p.write(x, p.groupY(k)+p.cellHeight/2, label, draw.Left, p.theme.Danger)
	}
}

// placeGroupLabel returns the longest label that fits at the left of a group's cells or at their right, and its x.
// The layout has room for the shortest one at the left.
func (p *painter) placeGroupLabel(g group) (label string, x float32) {
	cells := p.cellsSpan(g.cells[0].index, g.cells[len(g.cells)-1].index)
	for _, label = range p.table.labelsOf(g) {
		width := regularWidth(label) + groupLabelGap
		x = cells.x - width
		if x >= p.nameX-p.gutter {
			break
		}
		if cells.end()+width <= p.right {
			return label, cells.end() + groupLabelGap
		}
	}
	return label, x
}

// corners marks the places that the overwritten entries have left.
func (p *painter) corners() {
	for _, g := range p.table.groups {
		for _, owner := range g.owners {
			for _, c := range g.cells {
				p.corner(p.cellRect(owner, c.index).Inset(0.5))
			}
		}
	}
}

// corner has a seam, which sets it off from an orange cell.
func (p *painter) corner(box draw.Rect) {
	size := p.text - 4.5
	tip := draw.Point{X: box.X + box.W, Y: box.Y + box.H}
	top := draw.Point{X: tip.X, Y: tip.Y - size}
	left := draw.Point{X: tip.X - size, Y: tip.Y}
	p.list.Line(p.theme.Panel, 1.5, top, left)
	p.list.Polygon(p.theme.Danger, top, tip, left)
}

// snapshotRect returns the place of a snapshot in a row. It ends with the column of its last entry, so that the next entry
// stands beside it. It begins with the last column that leaves it enough room, so it stays small however many entries it
// has replaced. But if the columns before it are too narrow to say why they are empty, it covers those too.
func (p *painter) snapshotRect(row int, last raft.Index) draw.Rect {
	end := max(p.cellsSpan(last, last).end(), p.snapshot.end())
	x := p.log.x
	for _, s := range p.slots {
		if s.x <= end-p.snapshot.w && deletedWords(last, s.x-p.log.x) != "" {
			x = s.x
		}
	}
	return p.rect(row, span{x, end - x})
}

// deletedWords names the entries that a snapshot has replaced, or returns "" if no words fit into a width.
func deletedWords(last raft.Index, width float32) string {
	const margins = 12
	short := "1 to " + number(last) + " deleted"
	for _, words := range []string{"entries " + short, short} {
		if regularWidth(words)+margins < width {
			return words
		}
	}
	return ""
}

func (p *painter) snapshotBox(s *snapshot, box draw.Rect) {
	th := p.theme
	p.list.Box(box.Inset(0.75), cornerRadius, th.Panel.Mix(p.termColour(s.term), 0.22), th.Text, 1.5)

	at := box.Center()
	at.Y -= snapshotLine * (p.snapshotLines() - 1) / 2
	p.write(at.X, at.Y, s.heading(), draw.Center, th.Text)
	p.writeBold(at.X, at.Y+snapshotLine, s.values, p.text, draw.Center, th.Text)
	p.write(at.X, at.Y+2*snapshotLine, s.sessions, draw.Center, th.Text)
}

// slides draws the entries and the snapshots that are on their way from one row to another.
func (p *painter) slides() {
	for _, s := range p.table.slides {
		eased := s.covered * s.covered * (3 - 2*s.covered)
		var goal float32
		if s.overwritten {
			goal = p.groupY(s.to)
		} else {
			goal = p.rows[s.to].cells
		}
		distance := (goal - p.rows[s.from].cells) * eased
		for _, c := range s.cells {
			box := p.cellRect(s.from, c.index)
			box.Y += distance
			if s.overwritten {
				p.struckCell(c, box)
			} else if p.table.rows[s.from].cellAt(c.index) != nil { // the figure may omit its column
				p.list.Rect(box.Inset(-2), cornerRadius, p.theme.Panel)
				p.cell(c, box, true)
			}
		}
		if s.snapshot.index > 0 {
			box := p.snapshotRect(s.from, s.snapshot.index)
			box.Y += distance
			p.snapshotBox(&s.snapshot, box)
		}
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

func (p *painter) matchPointer(i int) pointer {
	match := p.table.rows[i].progress.match
	cell := p.cellRect(i, match)
	t := pointer{sign: draw.Point{X: cell.X + cell.W - 5, Y: cell.Y + cell.H + 9}, words: "matchIndex " + number(match)}
	t.w = boldWidth(t.words, smallText)
	t.x = max(t.sign.X+5-t.w, p.log.x-9)
	return t
}

func (p *painter) nextPointer(i int) pointer {
	const gap = 12
	next := p.table.rows[i].progress.next
	cell := p.cellRect(i, next)
	t := pointer{sign: draw.Point{X: cell.Center().X, Y: cell.Y + cell.H + 9}, words: "nextIndex " + number(next)}
	t.w = boldWidth(t.words, smallText)
	t.x = t.sign.X - t.w/2
	if p.options.Match {
		t.x = max(t.x, p.matchPointer(i).end()+gap)
	}
	return t
}

// progress draws the numbers that the leader keeps for the follower of a row.
func (p *painter) progress(i int) {
	if p.table.rows[i].progress.leader == raft.None {
		return
	}
	ink := p.theme.Text
	if p.options.Match {
		t := p.matchPointer(i)
		p.list.Line(ink, 2, draw.Point{X: min(p.log.x, t.sign.X), Y: t.sign.Y}, t.sign)
		p.list.Circle(t.sign, 4, ink, 0, 0)
		p.writeBold(t.x, t.sign.Y+wordsBelowSign, t.words, smallText, draw.Left, ink)
	}
	if p.options.Next {
		t := p.nextPointer(i)
		draw.ArrowHead(p.list, t.sign, draw.Point{Y: -1}, 8, ink)
		p.writeBold(t.x, t.sign.Y+wordsBelowSign, t.words, smallText, draw.Left, ink)
	}
}
