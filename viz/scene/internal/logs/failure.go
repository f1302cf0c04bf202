package logs

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// When a test of a student's Raft fails, its message may name one entry of one server. The logs mark that cell with a
// red frame, and with the same carets (^^^) as the terminal report.

// drawFailedCell marks the cell named by a failed test. Call it after drawing the rows, because the carets may overlap
// the next row.
func drawFailedCell(cv *canvas.Canvas, g *geometry, rows *visibleRows, cell thing.Thing) {
	y, rowIsVisible := rows.find(cell.Server) // without a failed cell, this is raft.None, which has no row
	r := g.cellsRect(cell.Index, cell.Index, y)
	if !rowIsVisible || cell.Index < g.firstShown || cell.Index > g.lastShown || r.Empty() {
		return
	}
	cv.List.Box(r.Inset(-1.5), g.cornerRadius()+1.5, 0, cv.Theme.Danger, cv.Pt(3))

	const carets = 3
	width := min(r.W/carets, cv.Pt(9))
	top := r.Y + r.H + cv.Pt(4.5)
	caretArea := draw.Rect{X: r.Center().X - carets*width/2, Y: top, W: carets * width, H: width / 2}
	cv.List.Rect(caretArea.Inset(-1.5), 2, cv.Theme.Background)
	for i := range carets {
		x := r.Center().X + float32(i-carets/2)*width // the integer division gives -1, 0 and 1
		tip := draw.Point{X: x, Y: top}
		leftFoot := draw.Point{X: x - width/3, Y: top + width/2}
		rightFoot := draw.Point{X: x + width/3, Y: top + width/2}
		cv.List.Line(cv.Theme.Danger, cv.Pt(2), leftFoot, tip, rightFoot)
	}

	label := cv.Texts.Begin().Str("The failed test points to entry ").Num(uint64(cell.Index)).Str(" of ").Server(cell.Server).End()
	cv.Tree.Add(ui.Node{ID: "logs/failure", Role: ui.RoleText, Label: label, Rect: caretArea})
}
