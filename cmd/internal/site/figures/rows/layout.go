package rows

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Layout has the places of the rows and the columns. They are the same in all frames of a figure, so that nothing jumps,
// and do not change after [Arrange] has returned.
type Layout struct {
	Width, Height float32
	// Fits reports whether all texts have enough room.
	Fits bool

	style
	columns []column
	horizontal
	vertical
	disk, memory span // the boxes of the stores; memory is empty if no column is in memory
	foot         foot
}

// Arrange returns the layout for all frames of a figure, in a width. All tables must have the same rows and columns.
// narrow selects the sizes of a phone.
func Arrange(o Options, tables []*Table, width float32, narrow bool) *Layout {
	l := &Layout{Width: width, style: styleFor(o, tables, narrow), columns: tables[0].columns}
	l.horizontal, l.Fits = arrangeColumns(l.style, tables, width)
	l.disk = diskSpan(&l.horizontal, l.columns)
	l.memory = memorySpan(&l.horizontal, l.columns)
	l.foot = arrangeFoot(&l.style, tables, l.nameX, width)

	// Uneven gaps suggest groups of servers. So all gaps get the room for words, unless the figure becomes too high.
	demands := rowDemands(tables)
	l.vertical = arrangeRows(&l.style, &l.horizontal, tables, withEvenGaps(demands, tables[0]))
	if l.footY+l.foot.height() > l.roomyHeight {
		l.vertical = arrangeRows(&l.style, &l.horizontal, tables, demands)
	}

	l.Height = l.footY + l.foot.height()
	return l
}

// UsedWidth returns the width of the part in the middle that the rows and the lines below them occupy in any frame.
func (l *Layout) UsedWidth() float32 {
	emptySide := min(l.left, l.Width-l.right, l.Width-l.foot.right)
	return l.Width - 2*max(emptySide, 0)
}

// ServerRects returns the room of each server's row in a table, with its name and its state.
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

// rect returns a part of the row of a server.
func (l *Layout) rect(row int, s span) draw.Rect {
	return draw.Rect{X: s.x, Y: l.rows[row].cells, W: s.w, H: l.cellHeight}
}

// middle returns the height of the middle of a row.
func (l *Layout) middle(row int) float32 { return l.rows[row].cells + l.rows[row].height/2 }

func (l *Layout) cellRect(row int, i raft.Index) draw.Rect { return l.rect(row, l.cellsSpan(i, i)) }

// disc returns the middle and the radius of the shape of a server.
func (l *Layout) disc(row int) (draw.Point, float32) {
	radius := min(l.cellHeight/2, l.nameWidth*0.39, 17)
	return draw.Point{X: l.nameX + radius + 2, Y: l.middle(row)}, radius
}

// card returns the shape of a client.
func (l *Layout) card(i int) draw.Rect {
	return draw.Rect{X: l.nameX + 2, Y: l.rows[i].cells, W: l.right - l.nameX - 4, H: l.rows[i].height}
}

// storeBox returns the box of a disk or a memory in a row.
func (l *Layout) storeBox(row int, s span) draw.Rect {
	place := &l.rows[row]
	box := draw.Rect{X: s.x, Y: place.cells, W: s.w, H: l.cellHeight}
	if l.log.w > 0 {
		box.Y -= storePadding
		box.H += 2 * storePadding
	}
	return box
}

// snapshotRect returns the place of a snapshot in a row. It ends with the column of its last entry, so that the next entry
// stands beside it. It begins with the last column that leaves it enough room, so it stays small however many entries it
// has replaced. But if the columns before it are too narrow to say why they are empty, it covers those too.
func (l *Layout) snapshotRect(row int, last raft.Index) draw.Rect {
	end := max(l.cellsSpan(last, last).end(), l.snapshot.end())
	x := l.log.x
	for _, s := range l.slots {
		if s.x <= end-l.snapshot.w && deletedWords(last, s.x-l.log.x) != "" {
			x = s.x
		}
	}
	return l.rect(row, span{x, end - x})
}

// groupY returns the top of the cells of a group.
func (l *Layout) groupY(k int) float32 {
	return l.groupsY + l.rowGap + (l.rowGap+l.cellHeight)*float32(k)
}

func (l *Layout) matchPointer(i int, match raft.Index) pointer {
	cell := l.cellRect(i, match)
	t := pointer{sign: draw.Point{X: cell.X + cell.W - 5, Y: cell.Y + cell.H + 9}, words: "matchIndex " + number(match)}
	t.w = boldWidth(t.words, smallText)
	t.x = max(t.sign.X+5-t.w, l.log.x-9)
	return t
}

func (l *Layout) nextPointer(i int, numbers progress) pointer {
	const gap = 12
	cell := l.cellRect(i, numbers.next)
	t := pointer{sign: draw.Point{X: cell.Center().X, Y: cell.Y + cell.H + 9}, words: "nextIndex " + number(numbers.next)}
	t.w = boldWidth(t.words, smallText)
	t.x = t.sign.X - t.w/2
	if l.options.Match {
		t.x = max(t.x, l.matchPointer(i, numbers.match).end()+gap)
	}
	return t
}

// Draw paints a table of the layout, with its top left corner at a point. Each painter gets the parts of the table that it
// shows, and changes nothing but the list. The order of the calls goes from the back to the front.
func (l *Layout) Draw(list *draw.List, theme *ui.Theme, t *Table, at draw.Point) {
	first := len(list.Cmds)
	p := pen{list: list, theme: theme}
	cells := cellPainter{pen: p, style: &l.style}
	logs := logPainter{cellPainter: cells, layout: l}
	groups := groupPainter{cellPainter: cells, layout: l}
	nodes := nodePainter{pen: p, layout: l}
	stores := storePainter{pen: p, layout: l}
	lists := listPainter{pen: p, layout: l}
	arrows := arrowPainter{pen: p, layout: l, rows: t.rows}
	marks := markPainter{pen: p, layout: l, rows: t.rows}

	drawMinorityGrounds(p, l, t.minorities)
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
			logs.log(i, r)
			nodes.fields(i, r)
			nodes.state(i, r, t.stateTone(i))
		}
		if t.rows[i].wall {
			drawWall(p, l, i)
		}
	}

	drawMinorityHeadings(p, l, t.minorities)
	lists.tallies(t.tallies)
	arrows.arrows(bundlesOf(t))
	groups.groups(t.groups)
	logs.slides(t.slides, t.rows)
	marks.inFrontOfCells(t.marks)
	groups.corners(t.groups)
	marks.notes(t.marks)
	l.foot.draw(cells, t, l.footY)

	move(list, first, at)
}

// move shifts the commands of a list, from the one at first on.
func move(list *draw.List, first int, by draw.Point) {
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
