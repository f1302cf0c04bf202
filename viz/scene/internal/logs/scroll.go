package logs

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
)

// This file has the parts of logs that are too long for the table.

// keptCell returns the cell that must stay in view, or the zero Thing.
func (lt *table) keptCell() thing.Thing {
	if lt.in.Scroll.KeepSelected && lt.Selected.Kind == thing.Cell {
		return lt.Selected
	}
	if lt.in.Scroll.Follow {
		return lt.failedCell()
	}
	return thing.Thing{}
}

// reserveArrows takes the room for the arrows of hidden entries from the cells. It does so on both sides at
// once, so that the cells stay in place while the user scrolls. The right arrow also uses the gap there.
func (lt *table) reserveArrows() {
	const left, right = 11, 4
	lt.arrowsLeft = lt.Pt(left)
	lt.Cells.X += lt.Pt(left)
	lt.Cells.W -= lt.Pt(left + right)
}

// hiddenEntries draws an arrow at each side on which a server has entries out of view.
func (lt *table) hiddenEntries(s *cluster.ServerView, y float32) {
	const width, maxGap = 9, 4
	gap := min(lt.gap, lt.Pt(maxGap))
	r := draw.Rect{Y: y, W: lt.Pt(width), H: lt.height}

	first := max(s.Raft.FirstIndex(), lt.shared+1)
	if first < lt.from && first <= s.Raft.Last() {
		r.X = lt.Cells.X - gap - r.W
		lt.hiddenArrow(r, draw.Point{X: -1})
	}
	if s.Raft.Last() > lt.to {
		r.X = lt.x(lt.to+1) - lt.gap + gap
		lt.hiddenArrow(r, draw.Point{X: 1})
	}
}

// hiddenArrow draws an arrow on a slim cell.
func (lt *table) hiddenArrow(r draw.Rect, direction draw.Point) {
	lt.List.Rect(r, min(lt.radius(), r.W/3), lt.Theme.Dim)
	draw.Chevron(lt.List, r.Center(), lt.Pt(4.2), direction, lt.Theme.Background)
	lt.AddSymbol(canvas.Symbol{Kind: canvas.HiddenEntries, Rect: r})
}
