package scene

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// logTable draws one frame of the logs: a row for each server, and a column for each index.
type logTable struct {
	*canvas
	View *cluster.View
	logLayout
	beside    draw.Rect  // the first row of a table with which the rows align, or empty
	committed raft.Index // the highest commit index of a running server
	marks     logMarks   // in use so far
	frame     draw.Rect  // of the subject's column, or empty
	badge     draw.Rect  // the count of the subject's copies, or empty
}

// Logs draws the logs of all servers below each other, aligned by index. A row shows the knowledge of
// its server, and the heading that of the cluster. The cost depends on the number of visible cells,
// not on the length of the logs.
func (f *Frame) Logs(area draw.Rect, scroll LogScroll) LogGrid {
	return f.logTable().draw(area, scroll)
}

func (lt *logTable) draw(area draw.Rect, scroll LogScroll) LogGrid {
	v := lt.View
	lt.Tree.Add(ui.Node{ID: "logs", Role: ui.RoleGroup, Label: "Logs", Rect: area})
	if lt.Options.hidesTools() {
		lt.Options.Type = lt.Options.closeUpLogType(area, len(v.Servers))
	}
	if lt.arrange(area, scroll); lt.Rows == 0 {
		return lt.LogGrid
	}
	lt.List.Clip(area)
	defer lt.List.Clip(draw.Rect{})
	lt.frameColumn(area)
	lt.heading(draw.Rect{X: lt.left, Y: area.Y, W: lt.right - lt.left, H: lt.Cells.Y - area.Y})

	// The leader stays visible if not all rows have room. It replaces the row nearest to its place.
	top, leader := min(max(scroll.FirstRow, 0), len(v.Servers)-lt.Rows), v.Leader()
	rows := v.Servers[top : top+lt.Rows]
	for i := range rows {
		s := &rows[i]
		if leader != nil && len(rows) > 1 && (i == 0 && leader.ID < s.ID || i == len(rows)-1 && leader.ID > s.ID) {
			s = leader
		}
		lt.serverRow(s, lt.Cells.Y+lt.row*float32(i))
	}
	lt.thumb(draw.Rect{X: area.X, Y: lt.Cells.Y, W: area.W, H: lt.Cells.H}, lt.row*float32(top), lt.row*float32(len(v.Servers)))
	below := lt.Cells.Y + lt.Cells.H
	lt.legend(draw.Rect{X: lt.left, Y: below, W: lt.right - lt.left, H: area.Y + area.H - below})
	return lt.LogGrid
}

// ticked reports whether the heading marks an index as committed in the cluster. During a question,
// it marks only those that a solid cell already shows, because another tick may be the answer.
func (lt *logTable) ticked(i raft.Index) bool {
	if lt.countsAnotherEntry(i) {
		return false
	}
	if i <= lt.committed {
		return true
	}
	return !lt.Options.Asking && lt.View.Ledger != nil && lt.View.Ledger.CommittedTerm(i) != 0
}

// heading draws the indexes with their ticks, and the names of the other columns.
func (lt *logTable) heading(r draw.Rect) {
	th, t, size := lt.theme, &lt.texts, lt.headSize()
	y := r.Y + r.H*0.45
	lt.Tree.Add(ui.Node{ID: "logs/table", Role: ui.RoleTable, Label: "Log entries", Rect: draw.Rect{X: r.X, Y: r.Y, W: r.W, H: r.H + lt.Cells.H}})
	lt.Tree.Add(ui.Node{ID: "logs/indexes", Role: ui.RoleRow, Label: "Indexes", Rect: r})
	lt.Tree.Add(ui.Node{ID: "logs/server", Role: ui.RoleColumnHeader, Label: "Server", Rect: draw.Rect{X: r.X, Y: r.Y, W: lt.Cells.X - r.X, H: r.H}})
	title := "Logs"
	if n := len(lt.View.Servers); lt.Rows < n {
		title = t.begin().num(uint64(lt.Rows)).str("/").num(uint64(n)).end()
	}
	lt.text(draw.Point{X: r.X, Y: y}, title, draw.SansBold, size, draw.Left, th.Dim)

	digits, tick := lt.width(t.begin().num(uint64(lt.to)).end(), draw.SansBold, size), lt.pt(size*0.85)
	every := raft.Index(1)
	for k := 0; float32(every)*lt.Pitch < digits+lt.pt(2)*float32(min(every, 8)); k++ { // 1, 2, 5, 10, 20 ...
		every = every * [...]raft.Index{4, 5, 4}[k%3] / 2
	}
	lt.underlined = lt.Pitch < digits+tick+lt.pt(5)
	last := lt.from - 1 // with a tick
	for i := lt.from; i <= lt.to; i++ {
		cell, font, color, state := lt.span(i, i, r.Y), draw.Sans, th.Dim, ""
		if lt.ticked(i) {
			font, color, state, last = draw.SansBold, th.OK, "committed", i
			lt.marks |= markTick
		}
		if i%every != 0 {
			continue
		}
		label := t.begin().num(uint64(i)).end()
		if i == lt.shared && i > 1 && lt.Pitch >= digits+lt.pt(12) {
			label = t.begin().str("≤").num(uint64(i)).end()
		}
		w := lt.width(label, font, size)
		x := cell.Center().X - w/2
		covered := lt.underBadge(draw.Rect{X: x - tick/2, Y: y, W: w + tick, H: 1})
		if state != "" && !lt.underlined && w+tick < lt.Pitch && !covered {
			x -= tick / 2
			draw.Check(lt.List, draw.Point{X: x + w + tick*0.68, Y: y}, tick*0.45, color)
		}
		if every == 1 || x >= lt.Cells.X && x+w <= lt.Cells.X+lt.Cells.W {
			if !covered {
				lt.text(draw.Point{X: x, Y: y}, label, font, size, draw.Left, color)
			}
			cell.H = r.H
			lt.Tree.Add(ui.Node{ID: t.begin().str("index/").num(uint64(i)).end(), Role: ui.RoleColumnHeader, Label: label, Value: state, Rect: cell})
		}
	}
	if lt.underlined && last >= lt.from { // the ticks have no room
		line := lt.span(lt.from, last, y+lt.pt(size*0.55))
		line.H = lt.pt(2)
		lt.List.Rect(line, 1, th.OK)
	}
	lt.voteHeading(y)
	for c, column := range lt.columns {
		if column.w > 0 && !lt.underBadge(draw.Rect{X: column.x, Y: y, W: column.w, H: 1}) {
			lt.columnText(column, y, lt.columnTitle(c, column.w), draw.SansBold, size, th.Dim)
		}
	}
}

func (lt *logTable) columnTitle(c int, w float32) string {
	if c == columnCommit {
		return "commit"
	}
	if c == columnSession {
		return sessionTitle
	}
	if lt.members {
		return "voters"
	}
	if long := lt.texts.begin().str("value of ").str(lt.Key).end(); lt.width(long, draw.SansBold, lt.headSize()) <= w {
		return long
	}
	return lt.fitEnds(lt.Key, draw.SansBold, lt.headSize(), w)
}

func (lt *logTable) columnText(c logColumn, y float32, s string, font draw.Font, size float32, ink draw.Color) {
	at := draw.Point{X: c.x, Y: y}
	if c.align == draw.Center {
		at.X += c.w / 2
	}
	lt.text(at, s, font, lt.shrunk(s, font, size, c.w), c.align, ink)
}

// shrunk returns the largest font size from size down to 12 at which s is at most w wide.
func (cv *canvas) shrunk(s string, font draw.Font, size, w float32) float32 {
	if wide := cv.width(s, font, size); wide > w {
		return max(float32(int(size*w/wide)), sizeNote)
	}
	return size
}

// serverRow draws the name of a server, its log, and its other columns.
func (lt *logTable) serverRow(s *cluster.ServerView, y float32) {
	th, t, middle := lt.theme, &lt.texts, y+lt.high/2
	size, ink := min(max(float32(int(lt.high/lt.pt(2.6))), 13), 19), th.Text
	if lt.high < lt.pt(17) {
		size = sizeNote
	}
	if !s.Up {
		ink = th.Dim
	}
	name, star := t.begin().server(s.ID).end(), lt.pt(size*0.4)
	nameSize := lt.shrunk("S00"[:len(name)], draw.SansBold, size, lt.Cells.X-lt.left-2*star-lt.pt(8))
	lt.text(draw.Point{X: lt.left, Y: middle}, name, draw.SansBold, nameSize, draw.Left, ink)
	if starred(s) && !lt.Options.hidesRoles() {
		draw.Star(lt.List, draw.Point{X: lt.left + lt.width(name, draw.SansBold, nameSize) + star + lt.pt(3), Y: middle}, star, lt.ink(th.Term(s.Raft.Term)))
	}

	conflict := lt.conflict(s)
	note := lt.noteOf(s, conflict)
	var values [columnState + 1]string
	for c, column := range lt.columns[:len(values)] {
		if column.w > 0 {
			text, known := lt.columnValue(c, s)
			if known {
				values[c] = text
				lt.columnText(column, middle, text, draw.SansBold, size, ink)
			} else {
				lt.columnText(column, middle, text, draw.Sans, size, th.Dim)
			}
		}
	}
	why := lt.reasonOf(s)
	lt.rowNodes(s, name, note, why, &values, y)
	lt.logRow(s, conflict, note, y)
	lt.progress(s, y)
	lt.drawReason(why, y)
	lt.vote(s, y)
	lt.session(s, y)
}

// columnValue returns the text of a server in a column. known is false for a placeholder.
func (lt *logTable) columnValue(c int, s *cluster.ServerView) (text string, known bool) {
	t := lt.texts.begin()
	switch {
	case c == columnState && lt.members && len(s.Raft.Config.Voters) > 0:
		return lt.fitEnds(lt.voters(s), draw.SansBold, sizeNote, lt.columns[c].w), true
	case !s.Up || c == columnState && lt.members:
		return "–", false
	case c == columnCommit && (lt.View.Playback.Lacks("commitIndex") || lt.View.Playback.Lacks("log")):
		return "?", false
	case c == columnCommit:
		return t.num(uint64(s.Raft.Commit)).end(), true
	}
	switch value, _ := valueAt(s, lt.Key); {
	case len(value) == 0:
		return `""`, false
	case slices.Contains(value[:min(len(value), headMost)], ' ') && wasReplaced(lt.View, lt.Key, s.KV.Applied): // its last word would pass for the value
		return lt.fit(headBytes(value), draw.SansBold, sizeNote, lt.columns[c].w), true
	default:
		return lt.valueEnd(value, draw.SansBold, lt.columns[c].w), true
	}
}

// voters returns the voters of a server's configuration: "1–3", or "1–3 & 1–5" in joint consensus.
func (lt *logTable) voters(s *cluster.ServerView) string {
	return lt.texts.begin().config(&raft.Config{Voters: s.Raft.Config.Voters, Outgoing: s.Raft.Config.Outgoing}, "").end()
}

// rowNodes adds a server's row and its heading to the tree. The heading has the values of the columns.
func (lt *logTable) rowNodes(s *cluster.ServerView, name string, note logNote, why reason, values *[columnState + 1]string, y float32) {
	t, r := &lt.texts, draw.Rect{X: lt.left, Y: y, W: lt.right - lt.left, H: lt.row}
	lt.Tree.Add(ui.Node{ID: t.begin().str("logs/").num(uint64(s.ID)).end(), Role: ui.RoleRow, Label: name, Rect: r})
	id := t.begin().str("log/").num(uint64(s.ID)).end()
	t.begin().str(lt.Options.spokenRole(s))
	if values[columnCommit] != "" {
		t.str(", commit index ").str(values[columnCommit])
	}
	t.str(", last index ").num(uint64(s.Raft.Last()))
	if p := lt.progressOf(s); p != nil {
		t.str(", matchIndex ").num(uint64(p.Match)).str(", nextIndex ").num(uint64(p.Next))
	}
	if state := values[columnState]; state != "" && lt.members {
		t.str(", voters ").str(state)
	} else if state != "" {
		t.str(", ").str(lt.Key).str(" is ").str(state)
	}
	if note.long != "" {
		t.str(", ").str(note.long)
	}
	if why.title != "" {
		t.str(". ").str(why.title).str(": ").str(why.full)
	}
	r.W = lt.Cells.X - lt.left
	lt.Tree.Add(ui.Node{ID: id, Role: ui.RoleRowHeader, Label: name, Value: t.end(), Rect: r})
}

// logRow draws the visible part of a log: its snapshot, its entries, its commit index, a note, and
// empty slots.
func (lt *logTable) logRow(s *cluster.ServerView, conflict raft.Index, note logNote, y float32) {
	th, last, end := lt.theme, s.Raft.Last(), rowEnd(s)
	from := max(lt.from, lt.shared+1)
	if lt.shared > 0 {
		lt.sharedBlock(s, y)
	}
	lt.snapshotBlocks(s, from, y)
	if first, to := max(from, s.Raft.FirstIndex()), min(lt.to, last); lt.dense {
		lt.runs(s, first, to, conflict, y)
	} else {
		for i := first; i <= to; i++ {
			lt.logCell(s, i, conflict > 0 && i >= conflict, y)
		}
		for i := max(from, last+1, s.Raft.Incoming.Index+1); i <= min(lt.to, end); i++ {
			if old := overwritten(s, i); old != nil {
				lt.struck(old, lt.span(i, i, y))
				lt.causeBox(ThingCell(s.ID, i), lt.span(i, i, y), lt.radius())
			}
		}
	}
	free := max(from, end+1, s.Raft.Incoming.Index+1)
	free += lt.rowNote(note, free, y)
	lt.emptySlots(free, y)
	if last > lt.to { // the log continues
		draw.Chevron(lt.List, draw.Point{X: lt.x(lt.to+1) + lt.pt(2), Y: y + lt.high/2}, lt.pt(4), draw.Point{X: 1}, th.Dim)
	}
	if i := s.Raft.Commit; s.Up && i > 0 && i >= lt.from-1 && i <= lt.to && last >= lt.from && !lt.Options.hidesTools() {
		w, over := min(max(lt.gap-lt.pt(1.5), lt.pt(2)), lt.pt(4)), min(lt.pt(3), (lt.row-lt.high)/2-0.5)
		lt.List.Rect(draw.Rect{X: lt.x(i+1) - (lt.gap+w)/2, Y: y - over, W: w, H: lt.high + 2*over}, w/2, th.Text)
	}
}

// emptySlots draws the places for entries from an index on. The logs of an exam question have none.
func (lt *logTable) emptySlots(from raft.Index, y float32) {
	color := lt.theme.Background.Mix(lt.theme.Line, 0.3)
	switch {
	case from > lt.to || lt.Options.Answer != nil:
	case lt.dense:
		lt.List.Rect(lt.span(from, lt.to, y), lt.radius(), color)
	default:
		for i := from; i <= lt.to; i++ {
			lt.List.Rect(lt.span(i, i, y), lt.radius(), color)
		}
	}
}

// sharedBlock draws the entries that two futures have in common as one cell.
func (lt *logTable) sharedBlock(s *cluster.ServerView, y float32) {
	r := lt.span(lt.shared, lt.shared, y)
	if lt.shared < s.Raft.FirstIndex() || isCommitted(lt.View, s, lt.shared) {
		lt.List.Rect(r, lt.radius(), lt.theme.Line)
		lt.firstFit(r, draw.Sans, lt.theme.Text, "shared", "…")
	} else {
		lt.List.DashedBox(r.Inset(0.5), lt.radius(), 0, lt.theme.Down, 1, 3, 3)
		lt.firstFit(r, draw.Sans, lt.theme.Dim, "behind", "…")
	}
}

// firstFit writes the first of the texts that fits into r, in the smallest font size.
func (cv *canvas) firstFit(r draw.Rect, font draw.Font, ink draw.Color, texts ...string) {
	for _, s := range texts {
		if cv.width(s, font, sizeNote) <= r.W-cv.pt(2) {
			cv.text(r.Center(), s, font, sizeNote, draw.Center, ink)
			return
		}
	}
}
