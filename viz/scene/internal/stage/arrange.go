package stage

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// arranger computes a Geometry.
type arranger struct {
	*Geometry
	canvas.Style
	in *In
}

// arrange places the servers and clients in an area.
func (st *stage) arrange(g *Geometry, area draw.Rect) {
	st.mem.cuts.Fill(st.View)
	g.Area = area
	shared := g.findSides(st.View, &st.mem.cuts, st.in.Glide)
	if st.in.keepsPlaces() {
		g.fixPlaces(st.in.places())
		shared = len(g.clients)
	}

	a := arranger{Geometry: g, Style: st.Style, in: &st.in}
	box := area
	if box.H >= a.Pt(roomForFoot) {
		box.H -= a.Pt(footMargin)
	}
	box = a.arrangeSharedClients(box, shared)
	if a.in.ButtonRoom > 0 {
		a.arrangeRows(box.Inset(2))
	} else {
		a.arrangeServers(box)
	}
	g.placeClients()
	st.enclose(g)
}

// arrangeSharedClients deals the cards of the n clients that belong to no island, and returns the rest of box. They
// get the room of the largest cards, so that a further client does not move the servers.
func (a *arranger) arrangeSharedClients(box draw.Rect, n int) draw.Rect {
	const widthForColumn = 420
	a.shared = deck{}
	keepsRoom := !a.partitioned() && a.in.Glide != nil && a.in.Glide.KeepClientRoom
	phoneWithLogs := a.Narrow && !a.in.Hidden.Logs()
	switch {
	case n == 0 && !keepsRoom:
		plane.CutLeft(&box, a.Pt(4))
		box.W = max(box.W-a.Pt(4), 0)
		return box
	case phoneWithLogs || box.W < a.Pt(widthForColumn):
		return a.clientRow(box, n)
	}
	return a.clientColumn(box, n)
}

// clientRow deals n cards at the top of box, and returns the rest.
func (a *arranger) clientRow(box draw.Rect, n int) draw.Rect {
	const share, minHeight, messageRoom = 0.15, 24, 28
	row := draw.Rect{X: box.X + a.Pt(8), Y: box.Y + 3, W: box.W - a.Pt(16), H: max(box.H*share, a.Pt(minHeight))}
	a.shared = a.deal(n, row, true)
	if a.in.Hidden.Tools() { // a cue has room beside the card
		a.shared.rect.X = min(a.shared.rect.X, row.X+a.Pt(6))
	}

	reserved := min(row.H, a.Pt(cardForms[0].most.Y))
	taken := max(a.shared.rect.H, reserved) + a.Pt(8)
	if a.in.isFigure() { // a figure must show the messages between a client and the server below it
		taken += a.Pt(messageRoom)
	}
	box.Y += taken
	box.H = max(box.H-taken, 0)
	return box
}

// clientColumn deals n cards at the left of box, and returns the rest.
func (a *arranger) clientColumn(box draw.Rect, n int) draw.Rect {
	const share, headingHeight = 0.3, 54
	var heading float32
	if !a.in.closeUp() {
		heading = a.Pt(headingHeight)
	}
	plane.CutLeft(&box, a.Pt(15))
	column := draw.Rect{X: box.X, Y: box.Y + heading, W: box.W * share, H: box.H - heading - a.Pt(6)}
	a.shared = a.deal(n, column, false)

	reserved := min(column.W, a.Pt(cardForms[0].most.X))
	gap := max(box.W*0.045, a.Pt(12))
	plane.CutLeft(&box, max(a.shared.rect.W, reserved)+gap)
	return box
}

// arrangeServers places the servers in box, on a ring or on islands.
func (a *arranger) arrangeServers(box draw.Rect) {
	const radiusShare, usualRadius = 0.115, 46
	a.wide = a.in.Hidden.Logs()
	maxRadius := max(radiusShare*min(a.Area.H, a.Area.W*0.75), a.Pt(usualRadius))
	if a.in.closeUp() {
		maxRadius = max(maxRadius, a.closeUpRadius())
		box = a.centreRing(box)
	}

	if a.partitioned() {
		a.arrangeIslands(box.Inset(1), maxRadius)
	} else {
		a.sides[0].rect = box
		a.Radius = a.furnish(maxRadius)
	}
	if a.in.closeUp() {
		a.approachServers()
		a.faceEachOther()
	}
	a.placeServers()
}

// placeServers gives each server its place in the formation of its side.
func (a *arranger) placeServers() {
	for i := range a.sides {
		d := &a.sides[i]
		span := spanOf(d.servers, d.ring, a.Radius)
		places := a.placesOn(i)
		for k := range a.servers {
			if p := &a.servers[k]; p.side == i {
				p.at = draw.Point{X: d.ring.Center().X + places[k].X*span.X, Y: d.ring.Center().Y + places[k].Y*span.Y}
				p.home = p.at
			}
		}
	}
}

// placesOn returns the places of a side's servers in its formation, by their position in Geometry.servers.
func (a *arranger) placesOn(side int) (places [raft.MaxServers]draw.Point) {
	if a.partitioned() {
		return a.placesOnIsland(side)
	}
	d := &a.sides[side]
	next := 0
	for i := range a.servers {
		if place, fixed := a.in.places()[a.servers[i].id]; fixed {
			next = place
		}
		places[i] = formations[d.servers][d.formation][next%d.servers]
		next++
	}
	return places
}

// placeClients gives each client its card in the deck of its side.
func (g *Geometry) placeClients() {
	var next [raft.MaxServers + 1]int // by side, after noSide
	for i := range g.clients {
		c := &g.clients[i]
		c.rect, c.counted = g.deckOf(c.side).card(next[c.side-noSide])
		next[c.side-noSide]++
	}
}
