package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// In a turn-based task, each server has buttons below it. They don't fit on a ring, so the servers form two rows
// instead, and stay put during partitions.

const rowCount = 2

// Unscaled row metrics.
const (
	rowGap     = 14
	aboveDisc  = 22 // space for a partition line
	belowDisc  = 16 // space for a tag such as "2 votes"
	maxRowDisc = 56 // maximum server radius
)

// Grid holds the dimensions of a grid of servers.
type Grid struct{ Rows, Columns int }

// ButtonGrid returns the grid that v's servers form when In.ButtonRoom is set.
func ButtonGrid(v *cluster.View) Grid {
	return Grid{Rows: rowCount, Columns: max((len(v.Servers)+1)/2, 1)}
}

// placeInRows places the servers in box and returns their radius. From top to bottom, each cell holds aboveDisc, the
// disc, belowDisc and the buttons.
func placeInRows(style canvas.Style, servers serverPlaces, box draw.Rect, buttonSpace float32) (radius float32) {
	const radiusShare = 0.3 // fraction of the cell width
	rows := rowGrid{box: box, servers: len(servers), gap: style.Pt(rowGap)}
	rows.height = (box.H - rows.gap*(rowCount-1)) / rowCount
	above := style.Pt(aboveDisc)
	below := style.Pt(belowDisc)

	radius = max(min((rows.height-above-below-buttonSpace)/2, style.Pt(maxRowDisc)), 1)
	for i := range servers {
		radius = min(radius, rows.cell(i).W*radiusShare)
	}
	for i := range servers {
		cell := rows.cell(i)
		p := &servers[i]
		p.home = draw.Point{X: cell.Center().X, Y: cell.Y + (above+rows.height-below-buttonSpace)/2}
		p.at = p.home
		p.buttons = draw.Rect{X: cell.X, Y: p.at.Y + radius + below, W: cell.W, H: buttonSpace}
	}
	return radius
}

// rowGrid divides a box into two rows of equal height, with a cell for each server.
type rowGrid struct {
	box         draw.Rect
	servers     int
	height, gap float32
}

// cell returns the i-th server's cell. Cells run clockwise, as on the ring.
func (r rowGrid) cell(i int) draw.Rect {
	upper := max(r.servers/2, 1)
	if i < upper {
		return partOfRow(r.row(0), i, upper)
	}
	return partOfRow(r.row(1), r.servers-1-i, r.servers-upper)
}

func (r rowGrid) row(i int) draw.Rect {
	return draw.Rect{X: r.box.X, Y: r.box.Y + float32(i)*(r.height+r.gap), W: r.box.W, H: r.height}
}

// partOfRow returns the i-th of n equal parts of a row.
func partOfRow(row draw.Rect, i, n int) draw.Rect {
	row.W /= float32(n)
	row.X += float32(i) * row.W
	return row
}
