package stage

import "raftarium/viz/draw"

// While a lesson hides the logs or the tools, the cluster has more room. This close-up has larger servers and
// texts, and keeps the clients near the servers, so that a beginner sees a request and its server at a glance.
//
// The tools are the controls of free play. During a partition, each side has an island, which is a rectangle with its
// servers and clients. sharedCards has the cards of the clients that are on no island.

// isCloseUp reports whether the stage is a close-up.
func (in *In) isCloseUp() bool { return in.Hidden.Logs() || in.Hidden.Tools() }

// closeUpScale returns the scale of the texts in a close-up.
func (st *stage) closeUpScale(area draw.Rect) float32 {
	const usualWidth, usualHeight, maxScale = 600, 320, 1.35
	return st.Pt(max(min(area.W/st.Pt(usualWidth), area.H/st.Pt(usualHeight), maxScale), 1))
}

// closeUpRadius returns the largest radius of the servers in a close-up. A ring leaves room for a button in its middle.
// The caller must have set g.logsHidden.
func (g *Geometry) closeUpRadius() float32 {
	const besideLogs, withoutRing, onRing = 0.125, 0.225, 0.165 // shares of the size of the stage
	size := min(g.Area.H, g.Area.W*0.8)
	switch {
	case !g.logsHidden:
		return besideLogs * size
	case len(g.servers) <= 2:
		return withoutRing * size
	}
	return onRing * size
}

// centreRing leaves as much room at the right of the servers as the clients take at their left, if the stage is
// wide enough. It returns the box of the servers.
func (g *Geometry) centreRing(box draw.Rect) draw.Rect {
	const minAspect = 1.3
	if centred := box.W - (box.X - g.Area.X); centred >= minAspect*box.H {
		box.W = centred
	}
	return box
}

// moveClientsToServers moves the column of clients next to the servers, and centres it vertically on them.
func (g *Geometry) moveClientsToServers() {
	// The clients form a row at the top, or there is no single ring to move them to.
	if g.sharedCards.aboveServers || g.partitioned() {
		return
	}

	ring, clients := g.sides[0].serverArea, &g.sharedCards.rect
	left := ring.Center().X - g.Radius // becomes the left edge of the leftmost server
	if len(g.servers) > 1 {
		left -= spanOf(len(g.servers), ring, g.Radius).X / 2
	}

	gap := 1.7 * g.Radius // for the requests and their labels
	clients.X = max(clients.X, left-gap-clients.W)
	clients.Y = max(ring.Center().Y-clients.H/2, g.Area.Y)
}

// faceEachOther mirrors the right one of two islands that are side by side. The clients are then at the outer
// edges, and the servers face the line of the partition.
func (g *Geometry) faceEachOther() {
	if len(g.sides) != 2 || g.sides[1].rect.X <= g.sides[0].rect.X {
		return
	}

	right := &g.sides[1]
	right.mirrored = true
	for _, r := range [...]*draw.Rect{&right.serverArea, &right.cards.rect} {
		r.X = 2*right.rect.Center().X - r.X - r.W
	}
}
