package rows

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Layout holds the positions of the rows and columns. All frames of a figure share it, so that nothing jumps. It's
// immutable once [Arrange] returns.
type Layout struct {
	Width, Height float32
	// Fits reports whether there is enough space for all the text.
	Fits bool

	style
	columns []column
	horizontal
	vertical
	disk, memory span // the disk and memory boxes; memory may be empty
	footer       footer
}

// Arrange returns one layout of the given width for all the tables, which must have the same rows and columns. If
// narrow is set, it uses phone sizes.
func Arrange(o Options, tables []*Table, width float32, narrow bool) *Layout {
	l := &Layout{Width: width, style: styleFor(o, tables, narrow), columns: tables[0].columns}
	l.horizontal, l.Fits = arrangeColumns(l.style, tables, width)
	l.disk = diskSpan(&l.horizontal, l.columns)
	l.memory = memorySpan(&l.horizontal, l.columns)
	l.footer = arrangeFooter(&l.style, tables, l.nameX, width)

	// Uneven gaps would make the servers look grouped, so reserve space for notes in every gap, unless that makes the
	// figure too tall.
	extras := findRowExtras(tables)
	l.vertical = arrangeRows(&l.style, &l.horizontal, tables, withEvenGaps(extras, tables[0]))
	if l.footerY+l.footer.height() > l.maxEvenHeight {
		l.vertical = arrangeRows(&l.style, &l.horizontal, tables, extras)
	}

	l.Height = l.footerY + l.footer.height()
	return l
}

// UsedWidth returns the width of the centred area that contains the rows and footer in every frame.
func (l *Layout) UsedWidth() float32 {
	emptySide := min(l.left, l.Width-l.right, l.Width-l.footer.right)
	return l.Width - 2*max(emptySide, 0)
}

// ServerRects returns the bounds of each server's row, including its name and state.
func (l *Layout) ServerRects(t *Table) map[raft.ID]draw.Rect {
	const margin = 3
	rects := map[raft.ID]draw.Rect{}
	for i := range t.rows {
		if r := &t.rows[i]; !r.isClient() {
			rects[r.node.Server] = l.rect(i, span{l.nameX, l.right - l.nameX}).Inset(-margin)
		}
	}
	return rects
}

// rect returns the rectangle that s covers in a server's row.
func (l *Layout) rect(row int, s span) draw.Rect {
	return draw.Rect{X: s.x, Y: l.rows[row].cells, W: s.w, H: l.cellHeight}
}

// centreY returns a row's vertical centre.
func (l *Layout) centreY(row int) float32 { return l.rows[row].cells + l.rows[row].height/2 }

func (l *Layout) cellRect(row int, i raft.Index) draw.Rect { return l.rect(row, l.cellsSpan(i, i)) }

// disc returns the centre and radius of a server's circle.
func (l *Layout) disc(row int) (draw.Point, float32) {
	radius := min(l.cellHeight/2, l.nameWidth*0.39, 17)
	return draw.Point{X: l.nameX + radius + 2, Y: l.centreY(row)}, radius
}

// card returns the bounds of a client's card.
func (l *Layout) card(i int) draw.Rect {
	return draw.Rect{X: l.nameX + 2, Y: l.rows[i].cells, W: l.right - l.nameX - 4, H: l.rows[i].height}
}

// storeBox returns the bounds of a row's disk or memory box.
func (l *Layout) storeBox(row int, s span) draw.Rect {
	place := &l.rows[row]
	box := draw.Rect{X: s.x, Y: place.cells, W: s.w, H: l.cellHeight}
	if l.log.w > 0 {
		box.Y -= storePadding
		box.H += 2 * storePadding
	}
	return box
}

// snapshotRect returns the bounds of a row's snapshot. The box ends at its last entry's column, so that the next entry
// sits beside it. It starts at the rightmost column that leaves it enough width, so it stays small however many entries
// it replaces. But if the "deleted" label doesn't fit in the columns before it, it covers those too.
func (l *Layout) snapshotRect(row int, last raft.Index) draw.Rect {
	end := max(l.cellsSpan(last, last).end(), l.snapshot.end())
	x := l.log.x
	for _, s := range l.slots {
		if s.x <= end-l.snapshot.w && deletedLabel(last, s.x-l.log.x) != "" {
			x = s.x
		}
	}
	return l.rect(row, span{x, end - x})
}

// groupY returns the top edge of the cells in overwritten group k.
func (l *Layout) groupY(k int) float32 {
	return l.groupsY + l.rowGap + (l.rowGap+l.cellHeight)*float32(k)
}

func (l *Layout) matchMarker(i int, match raft.Index) indexMarker {
	cell := l.cellRect(i, match)
	m := indexMarker{symbol: draw.Point{X: cell.X + cell.W - 5, Y: cell.Y + cell.H + 9}, label: "matchIndex " + number(match)}
	m.w = boldWidth(m.label, smallText)
	m.x = max(m.symbol.X+5-m.w, l.log.x-9)
	return m
}

func (l *Layout) nextMarker(i int, numbers progress) indexMarker {
	const gap = 12
	cell := l.cellRect(i, numbers.next)
	m := indexMarker{symbol: draw.Point{X: cell.Center().X, Y: cell.Y + cell.H + 9}, label: "nextIndex " + number(numbers.next)}
	m.w = boldWidth(m.label, smallText)
	m.x = m.symbol.X - m.w/2
	if l.options.Match {
		m.x = max(m.x, l.matchMarker(i, numbers.match).end()+gap)
	}
	return m
}

// Draw paints t with its top left corner at the given point. The painters run from back to front. Each gets just the
// parts of the table that it shows, and modifies only list.
func (l *Layout) Draw(list *draw.List, theme *ui.Theme, t *Table, at draw.Point) {
	first := len(list.Cmds)
	p := pen{list: list, theme: theme}
	cells := cellPainter{pen: p, style: &l.style}
	logs := logPainter{cellPainter: cells, layout: l}
	groups := groupPainter{cellPainter: cells, layout: l}
	nodes := nodePainter{pen: p, layout: l}
	stores := storePainter{pen: p, layout: l}
	lists := voterPainter{pen: p, layout: l}
	arrows := arrowPainter{pen: p, layout: l, rows: t.rows}
	marks := markPainter{pen: p, layout: l, rows: t.rows}

	drawMinorityBackgrounds(p, l, t.minorities)
	drawHeadings(p, l, t.committed)
	drawSides(p, l, t.bridge)
	lists.lists(t.rows, t.tallies)
	stores.stores(t.rows)
	marks.behindCells(t.marks)

	for i := range t.rows {
		switch r := &t.rows[i]; {
		case r.isClient():
			nodes.client(i, r, t.stateTone(i))
		case !r.absent:
			nodes.name(i, r)
			logs.log(i, r, t.marks)
			nodes.fields(i, r)
			nodes.state(i, r, t.stateTone(i))
		}
		if t.rows[i].wall {
			drawWall(p, l, i)
		}
	}

	drawMinorityHeadings(p, l, t.minorities)
	lists.tallies(t.tallies)
	arrows.arrows(bundleArrows(t))
	groups.groups(t.groups)
	logs.slides(t.slides, t.rows)
	marks.inFrontOfCells(t.marks)
	groups.corners(t.groups)
	marks.notes(t.marks)
	l.footer.draw(cells, t, l.footerY)

	translate(list, first, at)
}

// translate offsets the commands in list.Cmds[first:].
func translate(list *draw.List, first int, by draw.Point) {
	for i := first; i < len(list.Cmds); i++ {
		c := &list.Cmds[i]
		c.Rect.X += by.X
		c.Rect.Y += by.Y
		c.Center.X += by.X
		c.Center.Y += by.Y
		points := list.Points(c)
		for k := range points {
			points[k].X += by.X
			points[k].Y += by.Y
		}
	}
}
