package scene

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// logTable draws the logs as a grid of cells.
type logTable struct {
	*canvas
	View *cluster.View
}

// LogScroll selects the visible part of the logs.
type LogScroll struct {
	// Follow keeps the end of the longest log in view.
	Follow bool
	// First is the number of cells to the left of the view. Follow overrides it.
	First float32
	// FirstRow is the number of servers above the view, if not all have room.
	FirstRow int
}

// LogGrid describes the layout of the logs, for scrolling and dragging.
type LogGrid struct {
	Cells   draw.Rect  // the area of the cells, without names and indices
	First   float32    // number of cells to the left of Cells
	Columns float32    // number of cells that fit into Cells
	Pitch   float32    // distance from one cell to the next
	Last    raft.Index // the last index of the longest log
	Rows    int        // number of visible servers
	spare   int        // number of further columns after the longest log, for notes
}

// MaxFirst returns the largest useful value of LogScroll.First.
func (g *LogGrid) MaxFirst() float32 {
	return max(float32(g.Last)+1-float32(int(g.Columns)-g.spare), 0)
}

// wholeMost is the length of the longest log to which Options.Whole applies.
const wholeMost = 16

// Logs draws the logs of all servers below each other, aligned by index. Its cost depends on the
// number of visible cells, not on the length of the logs.
func (f *Frame) Logs(area draw.Rect, scroll LogScroll) LogGrid {
	lt := f.logTable()
	v, th, t := lt.View, lt.theme, &lt.texts
	n := len(v.Servers)
	head, foot, pad := lt.pt(25), lt.pt(20), lt.pt(16)
	names := lt.pt(92)
	if lt.Options.Narrow {
		pad, names = 12, lt.pt(44)
	}
	grid := LogGrid{Pitch: lt.cellPitch(area.W - 2*pad - names)}
	for i := range v.Servers {
		grid.Last = max(grid.Last, v.Servers[i].Raft.Last())
	}
	if w := area.W - 2*pad - names; w >= lt.pt(notesLeast) {
		// Short logs have wider cells, as long as they leave room for the notes.
		grid.spare = 1
		grid.Pitch = max(grid.Pitch, float32(int(min(w/float32(grid.Last+2), lt.pt(124)))))
	}
	if pitch := float32(int((area.W - 2*pad - names) / float32(grid.Last+1))); lt.Options.Whole && grid.Last <= wholeMost {
		grid.spare, grid.Pitch = 0, min(grid.Pitch, max(pitch, lt.pt(16)))
	}
	lt.Tree.Add(ui.Node{ID: "logs", Role: ui.RoleGroup, Label: "Logs", Rect: area})
	if n == 0 || area.Empty() {
		return grid
	}
	legend := draw.Rect{X: area.X + pad + names, W: max(area.W-2*pad-names, 0)}
	if lt.Options.Narrow {
		legend.X, legend.W = area.X+pad, max(area.W-2*pad, 0)
	}
	l := logLayout{grid: &grid, leader: lt.seer()}
	for lines := lt.logLegend(legend, l.leader, false); lines > 1; lines-- { // as many lines as have room
		if more := lt.pt(15) * float32(lines-1); area.H-head-foot-more >= float32(n)*lt.pt(18) {
			foot += more
			break
		}
	}
	row := (area.H - head - foot) / float32(n)
	if row < lt.pt(18) { // rows are more important than the legend
		foot = 0
		row = (area.H - head) / float32(n)
	}
	row = min(max(row, lt.pt(13)), lt.pt(34))
	high := row - min(max(row*0.24, 2), lt.pt(8))
	grid.Rows = min(max(int((area.H-head)/row), 1), n)
	top := min(max(scroll.FirstRow, 0), n-grid.Rows)
	rows := v.Servers[top : top+grid.Rows]
	l.pin(v, top)

	grid.Cells = draw.Rect{X: area.X + pad + names, Y: area.Y + head, W: max(area.W-2*pad-names, 0), H: row * float32(grid.Rows)}
	grid.Columns = grid.Cells.W / grid.Pitch
	grid.First = min(max(scroll.First, 0), grid.MaxFirst())
	if scroll.Follow {
		grid.First = grid.MaxFirst()
	}

	lt.List.Clip(area)
	title := "LOGS"
	if grid.Rows < n { // show that there are more rows
		first, last := rows, rows
		switch l.pinned {
		case 0:
			first = rows[1:]
		case len(rows) - 1:
			last = rows[:len(rows)-1]
		}
		title = t.begin().server(first[0].ID).str("–").num(uint64(last[len(last)-1].ID)).str(" / ").num(uint64(n)).end()
	}
	lt.head(draw.Point{X: area.X + pad, Y: area.Y + head*0.56}, lt.fit(title, draw.SansBold, sizeLabel, names))
	l.row, l.high = row, high
	l.from = raft.Index(grid.First) + 1
	l.to = raft.Index(grid.First+grid.Columns) + 1

	lt.logHead(draw.Rect{X: area.X, Y: area.Y, W: area.W, H: head}, &grid, names+pad)
	// The gap to the left of the first cell contains the bars of the cell before it.
	lt.List.Clip(draw.Rect{X: grid.Cells.X - lt.cellGap(), Y: area.Y, W: grid.Cells.W + lt.cellGap(), H: area.H})
	if sel := lt.Options.Selected; sel.Kind == Cell && sel.Index >= l.from && sel.Index <= l.to {
		lt.List.Rect(draw.Rect{X: l.x(sel.Index) - 1, Y: area.Y + head - lt.pt(20), W: grid.Pitch, H: grid.Cells.H + lt.pt(20)}, 4, th.Raised)
	}
	for i := l.from; i <= min(l.to, grid.Last+1); i++ { // up to the place of the next entry
		at := draw.Point{X: l.x(i) + (grid.Pitch-lt.cellGap())/2, Y: area.Y + head*0.56}
		label := t.begin().num(uint64(i)).end()
		if w := lt.width(label, draw.Sans, sizeNote) / 2; at.X-w >= grid.Cells.X && at.X+w <= grid.Cells.X+grid.Cells.W {
			lt.text(at, label, draw.Sans, sizeNote, draw.Center, th.Dim)
			lt.Tree.Add(ui.Node{ID: t.begin().str("index/").str(label).end(), Role: ui.RoleColumnHeader, Label: label, Rect: draw.Rect{X: at.X - w, Y: area.Y, W: 2 * w, H: head}})
		}
	}
	if grid.Last == 0 {
		at := draw.Point{X: grid.Cells.X + lt.pt(6), Y: grid.Cells.Y + high/2}
		lt.text(at, lt.fit("no entries yet", draw.Sans, sizeLabel, grid.Cells.W-lt.pt(12)), draw.Sans, sizeLabel, draw.Left, th.Dim)
	}
	for i := range rows {
		s, y := l.at(rows, i), grid.Cells.Y+row*float32(i)
		note := lt.noteOf(&l, s)
		lt.logRowNodes(s, note, draw.Rect{X: area.X, Y: y, W: area.W, H: row}, names+pad)
		lt.logRow(&l, s, y)
		lt.rowNote(&l, s, note, y)
	}
	lt.List.Clip(area)
	for i := range rows {
		lt.logName(l.at(rows, i), draw.Rect{X: area.X + pad, Y: grid.Cells.Y + row*float32(i), W: names, H: high})
	}
	if l.pinned >= 0 { // a line separates it from its neighbour, which has no adjacent number
		y := grid.Cells.Y + row*float32(max(l.pinned, 1)) - (row-high)/2
		lt.List.Line(th.Line, 1, draw.Point{X: area.X + pad, Y: y}, draw.Point{X: area.X + area.W - pad, Y: y})
	}
	if foot > 0 {
		legend.Y, legend.H = grid.Cells.Y+grid.Cells.H, foot
		lt.logLegend(legend, l.leader, true)
	}
	lt.List.Clip(draw.Rect{})
	return grid
}

// logHead adds the table of the logs to the tree, and its first row with the indices. names is the
// width of the first column.
func (cv *canvas) logHead(r draw.Rect, grid *LogGrid, names float32) {
	cv.Tree.Add(ui.Node{ID: "logs/table", Role: ui.RoleTable, Label: "Log entries", Rect: draw.Rect{X: r.X, Y: r.Y, W: r.W, H: r.H + grid.Cells.H}})
	cv.Tree.Add(ui.Node{ID: "logs/indexes", Role: ui.RoleRow, Label: "Indexes", Rect: r})
	cv.Tree.Add(ui.Node{ID: "logs/server", Role: ui.RoleColumnHeader, Label: "Server", Rect: draw.Rect{X: r.X, Y: r.Y, W: names, H: r.H}})
}

// logRowNodes adds a server's row and its heading to the tree.
func (cv *canvas) logRowNodes(s *cluster.ServerView, note logNote, r draw.Rect, names float32) {
	t := &cv.texts
	name := t.begin().server(s.ID).end()
	cv.Tree.Add(ui.Node{ID: t.begin().str("logs/").num(uint64(s.ID)).end(), Role: ui.RoleRow, Label: name, Rect: r})
	state := t.begin().str(role(s)).str(", commit index ").num(uint64(s.Raft.Commit)).str(", last index ").num(uint64(s.Raft.Last())).end()
	if note.text != "" && s.Up {
		state = t.str(", ").str(note.text).str(note.tail).end()
	}
	cv.Tree.Add(ui.Node{ID: t.begin().str("log/").num(uint64(s.ID)).end(), Role: ui.RoleRowHeader, Label: name, Value: state, Rect: draw.Rect{X: r.X, Y: r.Y, W: names, H: r.H}})
}

// cellPitch returns the distance between cells in a row of width w. Cells are wider in a wide
// window, which has room for more text and is read from a greater distance.
func (lt *logTable) cellPitch(w float32) float32 {
	least, most := lt.pt(72), lt.pt(108)
	if lt.Options.Narrow {
		least, most = lt.pt(64), lt.pt(80)
		least = max(least, float32(int(w/max(float32(int(w/least)), 1)))) // whole columns fill the row
	}
	return min(max(float32(int(w/9)), least), most) // whole points keep edges sharp
}

// cellGap returns the width of the gap between two cells. The gap contains the bars of the applied
// index and the commit index, so that they do not cover the text in the cells.
func (lt *logTable) cellGap() float32 {
	if lt.Options.Narrow {
		return 5
	}
	return max(float32(int(lt.pt(6))), 5)
}

// pin keeps the leader visible if not all rows have room, because the other logs are compared with
// its log. It replaces the row that is nearest to the leader's place.
func (l *logLayout) pin(v *cluster.View, top int) {
	l.pinned = -1
	if l.leader == nil || l.grid.Rows < 2 {
		return
	}
	for i := range v.Servers {
		switch {
		case &v.Servers[i] != l.leader:
		case i < top:
			l.pinned = 0
		case i >= top+l.grid.Rows:
			l.pinned = l.grid.Rows - 1
		}
	}
}

// seer returns the leader whose match and next indices the marks show. That is the selected leader,
// or else the latest.
func (lt *logTable) seer() *cluster.ServerView {
	if sel := lt.Options.Selected; sel.Kind == Server {
		if s := lt.View.Server(sel.Server); s != nil && starred(s) {
			return s
		}
	}
	return lt.View.Leader()
}

// at returns the server of the i-th visible row.
func (l *logLayout) at(rows []cluster.ServerView, i int) *cluster.ServerView {
	if i == l.pinned {
		return l.leader
	}
	return &rows[i]
}

// logLayout contains the common layout of the rows.
type logLayout struct {
	grid      *LogGrid
	row, high float32
	from, to  raft.Index
	leader    *cluster.ServerView
	pinned    int // the row that shows the leader out of order, or -1
}

// x returns the left edge of the cell of an index.
func (l *logLayout) x(i raft.Index) float32 {
	return l.grid.Cells.X + (float32(i)-1-l.grid.First)*l.grid.Pitch
}

// logName draws the name of a server at the left of its row, and its commit index.
func (lt *logTable) logName(s *cluster.ServerView, r draw.Rect) {
	th, t := lt.theme, &lt.texts
	c := th.Text
	if !s.Up {
		c = th.Dim
	}
	size := min(14, r.H*0.8/lt.pt(1))
	y := r.Y + r.H/2
	name := t.begin().server(s.ID).end()
	lt.text(draw.Point{X: r.X, Y: y}, name, draw.SansBold, size, draw.Left, c)
	w := lt.width(name, draw.SansBold, size)
	if starred(s) {
		star := min(lt.pt(5.5), r.H*0.4)
		draw.Star(lt.List, draw.Point{X: r.X + w + star + lt.pt(4), Y: y}, star, lt.ink(th.Term(s.Raft.Term)))
		w += 2*star + lt.pt(4)
	}
	line := t.begin().num(uint64(s.Raft.Commit)).str("/").num(uint64(s.Raft.Last())).end()
	if r.H >= lt.pt(11) && !lt.Options.Narrow && w+lt.width(line, draw.Sans, sizeSmall)+lt.pt(14) < r.W {
		lt.text(draw.Point{X: r.X + r.W - lt.pt(8), Y: y}, line, draw.Sans, sizeSmall, draw.Right, th.Dim)
	}
}

// logRow draws the visible cells of one server and the marks in its row.
func (lt *logTable) logRow(l *logLayout, s *cluster.ServerView, y float32) {
	last := s.Raft.Last()
	lt.logFold(l, s, y)
	for i := max(l.from, s.Raft.FirstIndex()); i <= min(l.to, last); i++ {
		lt.logCell(l, s, i, y)
	}
	for i := max(l.from, last+1, s.Raft.Incoming.Index+1); i <= min(l.to, rowEnd(s)); i++ {
		if old := overwritten(s, i); old != nil {
			lt.struck(l, old, lt.cellRect(l, i, y))
			lt.causeBox(ThingCell(s.ID, i), lt.cellRect(l, i, y), 4)
		}
	}
	// An incoming snapshot is drawn at the same place and is more informative.
	if rowEnd(s) < l.from && last > 0 && s.Raft.Incoming.Index < l.from && l.high >= lt.pt(textLeast) {
		t := lt.texts.begin().str("‹ ends at ").num(uint64(last))
		lt.text(draw.Point{X: l.grid.Cells.X + lt.pt(6), Y: y + l.high/2}, t.end(), draw.Sans, sizeSmall, draw.Left, lt.theme.Dim)
	}
	bar := lt.theme.Text
	if !s.Up {
		bar = lt.theme.Down
	}
	if i := s.Raft.Applied; i > 0 && i+1 >= l.from && i <= l.to && s.Up {
		// The gap contains the thin bar of the applied index and then the thick bar of the commit
		// index.
		lt.List.Rect(draw.Rect{X: l.x(i+1) - lt.cellGap() + 0.75, Y: y + 2, W: 1.25, H: l.high - 4}, 0, bar)
	}
	// The commit index is not durable: after a restart the bar is at 0, while the cells stay solid.
	if i := s.Raft.Commit; last > 0 && i+1 >= l.from && i <= l.to {
		lt.List.Rect(draw.Rect{X: l.x(i+1) - 2.25, Y: y - min(lt.pt(3), l.row-l.high), W: 2.5, H: l.high + 2*min(lt.pt(3), l.row-l.high)}, 1, bar)
	}
	if l.leader == nil || l.leader.ID == s.ID || lt.Options.Whole {
		return
	}
	for k := range l.leader.Raft.Peers {
		p := &l.leader.Raft.Peers[k]
		if p.ID != s.ID {
			continue
		}
		lt.logMark(l, p.Match, y, true)
		lt.logMark(l, p.Next, y, false)
	}
}

// logMark draws a triangle below a cell. A filled one marks the leader's match index for the
// follower, a hollow one its next index.
func (lt *logTable) logMark(l *logLayout, i raft.Index, y float32, match bool) {
	if i < l.from || i > l.to {
		return
	}
	// If rows are close, the mark extends into its own cell and not into the cell below, to which
	// it would seem to belong.
	gap := l.row - l.high
	high := min(lt.pt(5.6), max(gap*0.7, 4))
	x, foot := l.x(i)+(l.grid.Pitch-lt.cellGap())/2, y+l.high+gap-max(gap*0.25, 1.25)
	wide := high * 0.58
	triangle := [4]draw.Point{{X: x, Y: foot - high}, {X: x + wide, Y: foot}, {X: x - wide, Y: foot}, {X: x, Y: foot - high}}
	if match {
		lt.List.Polygon(lt.theme.Text, triangle[:3]...)
	} else {
		lt.List.Line(lt.theme.Text, 1.1, triangle[:]...)
	}
}

// logLegend draws the explanation of the marks in r, if paint is set. It returns the number of
// lines that the explanation needs.
func (lt *logTable) logLegend(r draw.Rect, seer *cluster.ServerView, paint bool) (lines int) {
	th, k := lt.theme, lt.pt(1)
	lines = 1
	x, y := r.X, r.Y+lt.pt(11)
	item := func(label string, shape func(p draw.Point)) {
		w := lt.width(label, draw.Sans, sizeSmall)
		if x > r.X && x+17*k+w > r.X+r.W {
			x, y, lines = r.X, y+15*k, lines+1
		}
		if paint && y < r.Y+r.H {
			shape(draw.Point{X: x + 6*k, Y: y})
			lt.text(draw.Point{X: x + 17*k, Y: y}, label, draw.Sans, sizeSmall, draw.Left, th.Dim)
		}
		x += 33*k + w
	}
	item("committed", func(p draw.Point) {
		lt.List.Rect(draw.Rect{X: p.X - 6*k, Y: p.Y - 4*k, W: 12 * k, H: 8 * k}, 2, th.Dim)
	})
	item("not yet", func(p draw.Point) {
		lt.List.DashedBox(draw.Rect{X: p.X - 6*k, Y: p.Y - 4*k, W: 12 * k, H: 8 * k}, 2, 0, th.Dim, 1.25, 3, 2)
	})
	if !lt.View.Playback.Lab() { // its recording does not show the disks
		item("not on disk", func(p draw.Point) {
			lt.hatch(draw.Rect{X: p.X - 6*k, Y: p.Y - 4*k, W: 12 * k, H: 8 * k}, th.Text, false)
		})
	}
	item("overwritten", func(p draw.Point) {
		lt.List.Box(draw.Rect{X: p.X - 6*k, Y: p.Y - 4*k, W: 12 * k, H: 8 * k}, 2, 0, th.Dim.Fade(0.5), 1)
		lt.List.Line(th.Dim, 1, draw.Point{X: p.X - 6*k, Y: p.Y + 2*k}, draw.Point{X: p.X + 6*k, Y: p.Y - 2*k})
	})
	if slices.ContainsFunc(lt.View.Service.Repeats, func(x *cluster.Execution) bool { return x.Skipped }) {
		item("skipped", func(p draw.Point) {
			lt.List.Box(draw.Rect{X: p.X - 6*k, Y: p.Y - 4*k, W: 12 * k, H: 8 * k}, 2, 0, th.Dim, 1.25)
		})
	}
	item("commit index", func(p draw.Point) { lt.List.Rect(draw.Rect{X: p.X - 1, Y: p.Y - 6*k, W: 2.5, H: 12 * k}, 1, th.Text) })
	item("applied", func(p draw.Point) { lt.List.Rect(draw.Rect{X: p.X, Y: p.Y - 5*k, W: 1.25, H: 10 * k}, 0, th.Dim) })
	if seer == nil || lt.Options.Whole {
		return lines
	}
	item("match", func(p draw.Point) {
		lt.List.Polygon(th.Text, draw.Point{X: p.X, Y: p.Y - 3.5*k}, draw.Point{X: p.X + 4*k, Y: p.Y + 3*k}, draw.Point{X: p.X - 4*k, Y: p.Y + 3*k})
	})
	item(lt.texts.begin().str("next, as ").server(seer.ID).str(" sees it").end(), func(p draw.Point) {
		lt.List.Line(th.Text, 1.1, draw.Point{X: p.X, Y: p.Y - 3.5*k}, draw.Point{X: p.X + 4*k, Y: p.Y + 3*k}, draw.Point{X: p.X - 4*k, Y: p.Y + 3*k}, draw.Point{X: p.X, Y: p.Y - 3.5*k})
	})
	return lines
}
