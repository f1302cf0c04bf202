package scene

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// A task in turns has buttons below each server. This file puts the servers into rows, which leave room
// for them: two rows without a partition, and otherwise one for each side.

// arrangeRows places the servers in box, and the clients at their left.
func (g *Geometry) arrangeRows(o *Options, box draw.Rect) {
	rows := max(len(g.sides), 2)
	gap := o.pt(14)
	head, tag := o.pt(22), o.pt(16) // above and below a disc
	height := (box.H - gap*float32(rows-1)) / float32(rows)
	row := func(i int) draw.Rect {
		return draw.Rect{X: box.X, Y: box.Y + float32(i)*(height+gap), W: box.W, H: height}
	}
	g.Radius = max(min((height-head-tag-o.ButtonRoom)/2, o.pt(56)), 1)

	g.sides[0].rect = box
	if len(g.sides) > 1 {
		for i := range g.sides {
			g.sides[i].placeInRow(o, row(i))
		}
	}

	// The servers run clockwise, as on the ring. On an island they keep their order from left to right.
	upper := max(len(g.servers)/2, 1)
	fromLeft := make([]*serverPlace, len(g.servers))
	for i := range g.servers {
		p := &g.servers[i]
		if i < upper {
			p.buttons = partOfRow(row(0), i, upper)
		} else {
			p.buttons = partOfRow(row(1), len(g.servers)-1-i, len(g.servers)-upper)
		}
		fromLeft[i] = p
	}
	slices.SortStableFunc(fromLeft, func(a, b *serverPlace) int { return cmp.Compare(a.buttons.Center().X, b.buttons.Center().X) })
	var placed [raft.MaxServers]int // by side
	for _, p := range fromLeft {
		if d := &g.sides[p.side]; len(g.sides) > 1 {
			p.buttons = partOfRow(d.ring, placed[p.side], d.servers)
			placed[p.side]++
		}
		g.Radius = min(g.Radius, p.buttons.W*0.3)
	}
	for i := range g.servers {
		p := &g.servers[i]
		p.at = draw.Point{X: p.buttons.Center().X, Y: p.buttons.Y + (head+height-tag-o.ButtonRoom)/2}
		p.home = p.at
		p.buttons.Y = p.at.Y + g.Radius + tag
		p.buttons.H = o.ButtonRoom
	}
	g.spreadClients(o, box)
}

// placeInRow makes a row the island of a side.
func (d *side) placeInRow(o *Options, row draw.Rect) {
	d.rect = row
	d.ring = row
	d.head = draw.Rect{X: row.X + o.pt(12), Y: row.Y + o.pt(2), W: row.W - o.pt(24), H: o.pt(19)}
	if d.clients > 0 {
		d.deck = o.deal(d.clients, draw.Rect{X: d.head.X, Y: d.head.Y + d.head.H, W: row.W * 0.25, H: row.H - d.head.H - o.pt(8)}, false)
		cutLeft(&d.ring, d.deck.rect.W+o.pt(16))
	}
}

// partOfRow returns the i-th of n equal parts of a row.
func partOfRow(row draw.Rect, i, n int) draw.Rect {
	row.W /= float32(n)
	row.X += float32(i) * row.W
	return row
}

// spreadClients centres the column of clients, with room for buttons below each, if it has that room.
func (g *Geometry) spreadClients(o *Options, box draw.Rect) {
	d := &g.shared
	step := d.size.Y + o.ButtonRoom + o.pt(12)
	if d.row || d.columns != 1 || step*float32(d.n) > box.H {
		return
	}
	d.step.Y = step
	d.rect.Y = box.Y + (box.H-step*float32(d.n)+o.ButtonRoom)/2
	d.buttons = o.ButtonRoom
}

// ButtonArea returns the room for buttons below a server or a client. It is empty if there is none: see
// Options.ButtonRoom.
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

// ButtonGrid returns the rows that the servers form with Options.ButtonRoom.
func (f *Frame) ButtonGrid() Grid {
	var g Geometry
	g.findSides(f.View, f.canvas().cutTable(f.View), nil)
	if len(g.sides) < 2 {
		return Grid{Rows: 2, Columns: max((len(g.servers)+1)/2, 1)}
	}
	return Grid{Rows: len(g.sides), Columns: g.sides[0].servers}
}
