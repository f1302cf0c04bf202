package stage

import "raftarium/viz/draw"

// While a lesson hides the logs or the tools, the cluster has more room. This file enlarges it, and keeps
// its clients near the servers.

func (in *In) closeUp() bool { return in.Hidden.Logs() || in.Hidden.Tools() }

// closeUpType returns the scale of the texts in a close-up.
func (st *stage) closeUpType(area draw.Rect) float32 {
	const usualWidth, usualHeight, maxScale = 600, 320, 1.35
	return st.Pt(max(min(area.W/st.Pt(usualWidth), area.H/st.Pt(usualHeight), maxScale), 1))
}

// closeUpRadius returns the largest radius of the servers in a close-up. A ring leaves room for a
// button in its middle.
func (g *Geometry) closeUpRadius() float32 {
	const besideLogs, withoutRing, onRing = 0.125, 0.225, 0.165 // parts of the stage
	size := min(g.Area.H, g.Area.W*0.8)
	switch {
	case !g.wide:
		return besideLogs * size
	case len(g.servers) <= 2:
		return withoutRing * size
	}
	return onRing * size
}

// centreRing leaves as much room at the right of the servers as the clients take at their left, if the
// stage is wide enough. It returns the box of the servers.
func (g *Geometry) centreRing(box draw.Rect) draw.Rect {
	const minAspect = 1.3
	if centred := box.W - (box.X - g.Area.X); centred >= minAspect*box.H {
		box.W = centred
	}
	return box
}

// approachServers moves the column of clients next to the servers, at half their height.
func (g *Geometry) approachServers() {
	if g.shared.row || g.partitioned() {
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
