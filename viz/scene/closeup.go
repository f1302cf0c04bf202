package scene

import "raftarium/viz/draw"

// While a lesson hides the logs or the tools, the cluster has more room. This file enlarges it, and keeps
// its clients near the servers.

func (o *Options) closeUp() bool { return o.hidesLogs() || o.hidesTools() }

// closeUpType returns the scale of the texts in a close-up.
func (o *Options) closeUpType(area draw.Rect) float32 {
	const most = 1.35
	return o.pt(max(min(area.W/o.pt(600), area.H/o.pt(320), most), 1))
}

// closeUpLogType returns the scale of the logs of n servers in a close-up.
func (o *Options) closeUpLogType(area draw.Rect, n int) float32 {
	const most = 1.25
	return o.pt(max(min(area.W/o.pt(530), area.H/o.pt(90+85*float32(n)), most), 1))
}

// closeUpRadius returns the largest radius of the servers in a close-up. A ring leaves room for a
// button in its middle.
func (g *Geometry) closeUpRadius() float32 {
	size := min(g.Area.H, g.Area.W*0.8)
	switch {
	case !g.wide:
		return 0.125 * size
	case len(g.servers) <= 2:
		return 0.225 * size
	}
	return 0.165 * size
}

// centreRing leaves as much room at the right of the servers as the clients take at their left, if the
// stage is wide enough. It returns the box of the servers.
func (g *Geometry) centreRing(box draw.Rect) draw.Rect {
	if centred := box.W - (box.X - g.Area.X); centred >= 1.3*box.H {
		box.W = centred
	}
	return box
}

// approachServers moves the column of clients next to the servers, at half their height.
func (g *Geometry) approachServers() {
	if g.shared.row || len(g.sides) > 1 {
		return
	}
	ring, clients := g.sides[0].ring, &g.shared.rect
	left := ring.Center().X - g.Radius
	if len(g.servers) > 1 {
		left -= spanOf(len(g.servers), ring, g.Radius).X / 2
	}
	way := 1.7 * g.Radius // for the requests and their labels
	clients.X = max(clients.X, left-way-clients.W)
	clients.Y = max(ring.Center().Y-clients.H/2, g.Area.Y)
}

// faceEachOther mirrors the right one of two islands, so that the servers face the cut.
func (g *Geometry) faceEachOther() {
	if len(g.sides) != 2 || g.sides[1].rect.X <= g.sides[0].rect.X {
		return
	}
	d := &g.sides[1]
	d.mirrored = true
	for _, r := range [...]*draw.Rect{&d.ring, &d.deck.rect} {
		r.X = 2*d.rect.Center().X - r.X - r.W
	}
}

// fitInto moves the places of a geometry to the same parts of another area. A transition can then begin
// there when the logs appear or disappear.
func (g *Geometry) fitInto(area draw.Rect) {
	if g.Area.Empty() {
		return
	}
	moved := func(p draw.Point) draw.Point {
		return draw.Point{X: area.X + (p.X-g.Area.X)*area.W/g.Area.W, Y: area.Y + (p.Y-g.Area.Y)*area.H/g.Area.H}
	}
	for i := range g.servers {
		g.servers[i].at = moved(g.servers[i].at)
	}
	for i := range g.clients {
		c := &g.clients[i]
		c.rect = centred(c.rect, moved(c.rect.Center()), area)
	}
	g.Area = area
}
