package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
)

// A task in turns has buttons below each server. This file puts the servers into two rows, which leave
// room for them.

const rowCount = 2

// The sizes of the rows, at scale 1.
const (
	rowGap     = 14
	aboveDisc  = 22 // for the line of a partition
	belowDisc  = 16 // for a tag
	maxRowDisc = 56 // the radius
)

// rowGrid divides a box into rows of equal height.
type rowGrid struct {
	box         draw.Rect
	height, gap float32
}

func (r rowGrid) row(i int) draw.Rect {
	return draw.Rect{X: r.box.X, Y: r.box.Y + float32(i)*(r.height+r.gap), W: r.box.W, H: r.height}
}

// arrangeRows places the servers in box, and the clients at their left.
func (a *arranger) arrangeRows(box draw.Rect) {
	const radiusShare = 0.3 // of a server's part of its row
	rows := rowGrid{box: box, gap: a.Pt(rowGap)}
	rows.height = (box.H - rows.gap*(rowCount-1)) / rowCount

	a.wide = false
	a.sides[0].rect = box
	a.divideTwoRows(rows)

	above := a.Pt(aboveDisc)
	below := a.Pt(belowDisc)
	a.Radius = max(min((rows.height-above-below-a.in.ButtonRoom)/2, a.Pt(maxRowDisc)), 1)
	for i := range a.servers {
		a.Radius = min(a.Radius, a.servers[i].buttons.W*radiusShare)
	}
	for i := range a.servers {
		p := &a.servers[i]
		p.at = draw.Point{X: p.buttons.Center().X, Y: p.buttons.Y + (above+rows.height-below-a.in.ButtonRoom)/2}
		p.home = p.at
		p.buttons.Y = p.at.Y + a.Radius + below
		p.buttons.H = a.in.ButtonRoom
	}
	a.spreadClients(box)
}

// divideTwoRows gives each server a part of the two rows. They run clockwise, as on the ring.
func (g *Geometry) divideTwoRows(rows rowGrid) {
	n := len(g.servers)
	upper := max(n/2, 1)
	for i := range g.servers {
		if i < upper {
			g.servers[i].buttons = partOfRow(rows.row(0), i, upper)
		} else {
			g.servers[i].buttons = partOfRow(rows.row(1), n-1-i, n-upper)
		}
	}
}

// partOfRow returns the i-th of n equal parts of a row.
func partOfRow(row draw.Rect, i, n int) draw.Rect {
	row.W /= float32(n)
	row.X += float32(i) * row.W
	return row
}

// spreadClients centres the column of clients, with room for buttons below each, if it has that room.
func (a *arranger) spreadClients(box draw.Rect) {
	d := &a.shared
	step := d.size.Y + a.in.ButtonRoom + a.Pt(12)
	if d.row || d.columns != 1 || step*float32(d.n) > box.H {
		return
	}
	d.step.Y = step
	d.rect.Y = box.Y + (box.H-step*float32(d.n)+a.in.ButtonRoom)/2
	d.buttons = a.in.ButtonRoom
}

// ButtonArea returns the room for buttons below a server or a client. It is empty if there is none: see
// In.ButtonRoom.
func (g *Geometry) ButtonArea(e script.Endpoint) draw.Rect {
	if s := g.server(e.Server); s != nil {
		return s.buttons
	}
	if c := g.client(e.Client); c != nil && c.side == noSide {
		return draw.Rect{X: c.rect.X, Y: c.rect.Y + c.rect.H + 6, W: c.rect.W, H: g.shared.buttons}
	}
	return draw.Rect{}
}

// Grid is the size of an arrangement of servers in rows.
type Grid struct{ Rows, Columns int }

// ButtonGrid returns the rows that the servers of a view form with In.ButtonRoom.
func ButtonGrid(v *cluster.View) Grid {
	return Grid{Rows: rowCount, Columns: max((len(v.Servers)+1)/2, 1)}
}
