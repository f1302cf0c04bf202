package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// This file marks the cell that the message of a failed test names.

// failedCell returns that cell, or the zero Thing.
func (lt *table) failedCell() thing.Thing {
	subject := &lt.in.Subject
	if !subject.Failed || subject.Index == 0 {
		return thing.Thing{}
	}
	return thing.OfCell(subject.Server, subject.Index)
}

// placeFailure notes the rectangle of that cell, if it is visible in a server's row at y.
func (lt *table) placeFailure(s *cluster.ServerView, y float32) {
	cell := lt.failedCell()
	if cell.Server == s.ID && cell.Index >= lt.from && cell.Index <= lt.to {
		lt.failure = lt.span(cell.Index, cell.Index, y)
	}
}

// markFailure draws a red frame, and below it the carets of the report in the terminal. Call it after the rows,
// because low rows have no room between them.
func (lt *table) markFailure() {
	cell, r := lt.failedCell(), lt.failure
	if r.Empty() {
		return
	}
	lt.List.Box(r.Inset(-1.5), lt.radius()+1.5, 0, lt.Theme.Danger, lt.Pt(3))

	const carets = 3
	width := min(r.W/carets, lt.Pt(9))
	top := r.Y + r.H + lt.Pt(4.5)
	marks := draw.Rect{X: r.Center().X - carets*width/2, Y: top, W: carets * width, H: width / 2}
	lt.List.Rect(marks.Inset(-1.5), 2, lt.Theme.Background)
	for i := range carets {
		x := r.Center().X + float32(i-carets/2)*width
		tip := draw.Point{X: x, Y: top}
		lt.List.Line(lt.Theme.Danger, lt.Pt(2), draw.Point{X: x - width/3, Y: top + width/2}, tip, draw.Point{X: x + width/3, Y: top + width/2})
	}
	label := lt.Texts.Begin().Str("The test names entry ").Num(uint64(cell.Index)).Str(" of ").Server(cell.Server).End()
	lt.Tree.Add(ui.Node{ID: "logs/failure", Role: ui.RoleText, Label: label, Rect: marks})
}
