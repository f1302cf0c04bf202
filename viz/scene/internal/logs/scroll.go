package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// Logs that are too long for the table scroll sideways. A row then has an arrow at each side on which its server
// has entries out of view.

// cellKeptInView returns the cell that must stay in view, or the zero Thing. That is the selected cell if the caller
// asks for it, or else the cell that a failed test names, unless the user has scrolled away.
func (lt *table) cellKeptInView() thing.Thing {
	if lt.in.Scroll.KeepSelected && lt.Selected.Kind == thing.Cell {
		return lt.Selected
	}
	if lt.in.Scroll.Follow {
		return lt.failedCell()
	}
	return thing.Thing{}
}

// reserveArrows takes the room for the arrows from the cells. It does so on both sides at once, so that the cells
// stay in place while the user scrolls.
func (lt *table) reserveArrows() {
	const left, right = 11, 4 // the right arrow needs less, because the last cell has a gap after it
	lt.leftArrowWidth = lt.Pt(left)
	lt.Cells.X += lt.Pt(left)
	lt.Cells.W -= lt.Pt(left + right)
}

// drawScrollArrows draws an arrow at each side on which a server has entries out of view.
func (lt *table) drawScrollArrows(s *cluster.ServerView, y float32) {
	const width, maxGap = 9, 4
	gap := min(lt.cellGap, lt.Pt(maxGap))
	r := draw.Rect{Y: y, W: lt.Pt(width), H: lt.cellHeight}

	first := max(s.Raft.FirstIndex(), lt.lastShared+1)
	if first < lt.firstShown && first <= s.Raft.Last() {
		r.X = lt.Cells.X - gap - r.W
		lt.drawScrollArrow(r, draw.Point{X: -1})
	}
	if s.Raft.Last() > lt.lastShown {
		r.X = lt.cellX(lt.lastShown+1) - lt.cellGap + gap
		lt.drawScrollArrow(r, draw.Point{X: 1})
	}
}

// drawScrollArrow draws an arrow on a slim cell.
func (lt *table) drawScrollArrow(r draw.Rect, direction draw.Point) {
	lt.List.Rect(r, min(lt.cornerRadius(), r.W/3), lt.Theme.Dim)
	draw.Chevron(lt.List, r.Center(), lt.Pt(4.2), direction, lt.Theme.Background)
	lt.AddSymbol(canvas.Symbol{Kind: canvas.HiddenEntries, Rect: r})
}
