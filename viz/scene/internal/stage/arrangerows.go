package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
)

// In a task that the user solves move by move, each server has buttons below it. A ring has no room for them, so
// the servers stand in two rows, and do not move in a partition.

// rowCount is the number of rows of servers.
const rowCount = 2

// The sizes of the rows, at scale 1.
const (
	rowGap     = 14
	aboveDisc  = 22 // the room for the line of a partition
	belowDisc  = 16 // the room for a tag such as "2 votes"
	maxRowDisc = 56 // the largest radius of a server
)

// rowGrid divides a box into rows of equal height.
type rowGrid struct {
	box         draw.Rect
	height, gap float32
}

func (r rowGrid) row(i int) draw.Rect {
	return draw.Rect{X: r.box.X, Y: r.box.Y + float32(i)*(r.height+r.gap), W: r.box.W, H: r.height}
}

// arrangeRows places the servers in box, and then spreads the column of clients at their left. From the top, a server's
// part of a row has aboveDisc, its disc, belowDisc, and In.ButtonRoom for the buttons.
func (a *arranger) arrangeRows(box draw.Rect) {
	const radiusShare = 0.3 // of a server's part of its row
	rows := rowGrid{box: box, gap: a.Pt(rowGap)}
	rows.height = (box.H - rows.gap*(rowCount-1)) / rowCount

	a.logsHidden = false
	a.sides[0].rect = box
	a.divideTwoRows(rows) // until the last loop, a server's buttons is its whole part of the row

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

// divideTwoRows divides the two rows among the servers, clockwise as on the ring. It stores each server's whole
// part in its field buttons, which arrangeRows then reduces to the room below the disc.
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

// spreadClients centres the column of clients vertically, with room for buttons below each card. It does nothing
// unless the cards form a single column, and box is high enough.
func (a *arranger) spreadClients(box draw.Rect) {
	cards := &a.sharedCards
	step := cards.size.Y + a.in.ButtonRoom + a.Pt(12)
	if cards.aboveServers || cards.columns != 1 || step*float32(cards.clients) > box.H {
		return
	}

	cards.step.Y = step
	cards.rect.Y = box.Y + (box.H-step*float32(cards.clients)+a.in.ButtonRoom)/2
	cards.buttonRoom = a.in.ButtonRoom
}

// ButtonArea returns the room for buttons below a server or a client. It is empty if there is none: see
// In.ButtonRoom.
func (g *Geometry) ButtonArea(e script.Endpoint) draw.Rect {
	if s := g.server(e.Server); s != nil {
		return s.buttons
	}
	if c := g.client(e.Client); c != nil && c.side == noSide { // a client on an island has no buttons
		return draw.Rect{X: c.rect.X, Y: c.rect.Y + c.rect.H + 6, W: c.rect.W, H: g.sharedCards.buttonRoom}
	}
	return draw.Rect{}
}

// Grid is the size of an arrangement of servers in rows.
type Grid struct{ Rows, Columns int }

// ButtonGrid returns the rows that the servers of a view form with In.ButtonRoom.
func ButtonGrid(v *cluster.View) Grid {
	return Grid{Rows: rowCount, Columns: max((len(v.Servers)+1)/2, 1)}
}
