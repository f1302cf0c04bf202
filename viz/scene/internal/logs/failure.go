package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// When a test of a student's Raft fails, its message may name one entry of one server. The logs mark that cell with
// a red frame, and with the same carets (^^^) as the report in the terminal.

// failedCell returns the cell that the message of a failed test names, or the zero Thing.
func (lt *table) failedCell() thing.Thing {
	subject := &lt.in.Subject
	if !subject.Failed || subject.Index == 0 {
		return thing.Thing{}
	}
	return thing.OfCell(subject.Server, subject.Index)
}

// recordFailedCell records the rectangle of the failed cell in table.failedRect, if the cell is visible in a server's
// row at y.
func (lt *table) recordFailedCell(s *cluster.ServerView, y float32) {
	cell := lt.failedCell()
	// Without a failed cell, cell.Server is raft.None, which matches no row.
	if cell.Server == s.ID && cell.Index >= lt.firstShown && cell.Index <= lt.lastShown {
		lt.failedRect = lt.cellsRect(cell.Index, cell.Index, y)
	}
}

// drawFailedCellMark draws the frame and the carets of the failed cell. Call it after drawing all rows, because the
// carets may overlap the next row.
func (lt *table) drawFailedCellMark() {
	r := lt.failedRect
	if r.Empty() { // no test has failed, or its cell is out of view
		return
	}
	lt.List.Box(r.Inset(-1.5), lt.cornerRadius()+1.5, 0, lt.Theme.Danger, lt.Pt(3))

	const carets = 3
	width := min(r.W/carets, lt.Pt(9))
	top := r.Y + r.H + lt.Pt(4.5)
	caretArea := draw.Rect{X: r.Center().X - carets*width/2, Y: top, W: carets * width, H: width / 2}
	lt.List.Rect(caretArea.Inset(-1.5), 2, lt.Theme.Background)
	for i := range carets {
		x := r.Center().X + float32(i-carets/2)*width // the integer division gives -1, 0 and 1
		tip := draw.Point{X: x, Y: top}
		leftFoot := draw.Point{X: x - width/3, Y: top + width/2}
		rightFoot := draw.Point{X: x + width/3, Y: top + width/2}
		lt.List.Line(lt.Theme.Danger, lt.Pt(2), leftFoot, tip, rightFoot)
	}

	cell := lt.failedCell()
	label := lt.Texts.Begin().Str("The test names entry ").Num(uint64(cell.Index)).Str(" of ").Server(cell.Server).End()
	lt.Tree.Add(ui.Node{ID: "logs/failure", Role: ui.RoleText, Label: label, Rect: caretArea})
}
