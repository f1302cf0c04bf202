package stage

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// This file places the servers and the clients on the stage, the picture of the cluster. It uses these terms:
//
//   - A side is a group of servers that a partition separates from the others, with the clients that reach only that
//     group. Without a partition, Geometry.sides has a single side with all servers.
//   - An island is the rectangle to which the servers of one side move during a partition.
//   - An enclosure is a dashed line around a side. It replaces the islands where the servers must keep their places
//     (In.keepsPlaces), as in a figure. Geometry.sides then has a single side, and partitioned reports false even
//     during a partition.
//   - A shared client belongs to no island. Its side is noSide.
//   - A close-up is the larger picture of a lesson that hides the logs or the tools.
//
// The shared clients get their room first: a column at the left, or a row at the top of a narrow stage. The servers
// get the rest. They stand on a ring, or on the islands, or in two rows if they need buttons below them.
//
// Fixed lengths are at scale 1, and Pt applies the user's text size to them. A share is a fraction of another length.

// arranger computes a Geometry. It draws nothing.
type arranger struct {
	*Geometry
	canvas.Style
	in *In
}

// arrange places the servers and clients in an area. The steps fill g in this order: the sides, the grids of the
// clients' cards together with the servers' places, each client's own card, and last the enclosures, which run around
// the placed servers.
func (st *stage) arrange(g *Geometry, area draw.Rect) {
	st.mem.cuts.Fill(st.View)
	g.Area = area
	sharedClients := g.findSides(st.View, &st.mem.cuts, st.in.Glide)
	if st.in.keepsPlaces() {
		g.fixPlaces(st.in.places())
		sharedClients = len(g.clients)
	}

	a := arranger{Geometry: g, Style: st.Style, in: &st.in}
	box := area
	// Keep room for the line of text at the foot of the stage.
	if box.H >= a.Pt(roomForFoot) {
		box.H -= a.Pt(footMargin)
	}
	box = a.arrangeSharedClients(box, sharedClients)
	if a.in.ButtonRoom > 0 {
		a.arrangeRows(box.Inset(2))
	} else {
		a.arrangeServers(box)
	}
	g.placeClients()
	st.findEnclosures(g)
}

// arrangeSharedClients places the cards of the n clients that belong to no island, and returns the rest of box.
// They get the room of the largest cards, so that a further client does not move the servers.
func (a *arranger) arrangeSharedClients(box draw.Rect, n int) draw.Rect {
	const widthForColumn = 420 // a narrower stage has its clients in a row

	a.sharedCards = cardGrid{}
	// The caller can ask to keep the room while there are no clients, so that the first one does not move the ring.
	keepsRoom := !a.partitioned() && a.in.Glide != nil && a.in.Glide.KeepClientRoom
	phoneWithLogs := a.Narrow && !a.in.Hidden.Logs()
	switch {
	case n == 0 && !keepsRoom:
		plane.CutLeft(&box, a.Pt(4))
		box.W = max(box.W-a.Pt(4), 0)
		return box
	case phoneWithLogs || box.W < a.Pt(widthForColumn):
		return a.arrangeClientRow(box, n)
	}
	return a.arrangeClientColumn(box, n)
}

// arrangeClientRow places n cards in a row at the top of box, and returns the rest.
func (a *arranger) arrangeClientRow(box draw.Rect, n int) draw.Rect {
	const heightShare, minHeight, messageRoom = 0.15, 24, 28
	row := draw.Rect{X: box.X + a.Pt(8), Y: box.Y + 3, W: box.W - a.Pt(16), H: max(box.H*heightShare, a.Pt(minHeight))}
	a.sharedCards = a.arrangeCards(n, row, inRows)
	if a.in.Hidden.Tools() { // move the cards to the left, so that a lesson's button has room beside them
		a.sharedCards.rect.X = min(a.sharedCards.rect.X, row.X+a.Pt(6))
	}

	reserved := min(row.H, a.Pt(cardSizes[0].most.Y)) // cardSizes[0] is the largest size
	taken := max(a.sharedCards.rect.H, reserved) + a.Pt(8)
	if a.in.isFigure() { // a figure must show the messages between a client and the server below it
		taken += a.Pt(messageRoom)
	}
	box.Y += taken
	box.H = max(box.H-taken, 0)
	return box
}

// arrangeClientColumn places n cards in a column at the left of box, and returns the rest.
func (a *arranger) arrangeClientColumn(box draw.Rect, n int) draw.Rect {
	// drawClientHeading writes into headingHeight, so that must be at least its constant aboveCards.
	const widthShare, headingHeight = 0.3, 54
	var heading float32
	if !a.in.isCloseUp() {
		heading = a.Pt(headingHeight)
	}

	plane.CutLeft(&box, a.Pt(15))
	column := draw.Rect{X: box.X, Y: box.Y + heading, W: box.W * widthShare, H: box.H - heading - a.Pt(6)}
	a.sharedCards = a.arrangeCards(n, column, inColumns)

	reserved := min(column.W, a.Pt(cardSizes[0].most.X))
	gap := max(box.W*0.045, a.Pt(12))
	plane.CutLeft(&box, max(a.sharedCards.rect.W, reserved)+gap)
	return box
}

// arrangeServers places the servers in box, on a ring or on islands, and sets their Radius.
func (a *arranger) arrangeServers(box draw.Rect) {
	const radiusShare, usualRadius = 0.115, 46
	a.logsHidden = a.in.Hidden.Logs() // closeUpRadius reads it
	maxRadius := max(radiusShare*min(a.Area.H, a.Area.W*0.75), a.Pt(usualRadius))
	if a.in.isCloseUp() {
		maxRadius = max(maxRadius, a.closeUpRadius())
		box = a.centreRing(box)
	}

	if a.partitioned() {
		a.arrangeIslands(box.Inset(1), maxRadius)
	} else {
		a.sides[0].rect = box
		a.Radius = a.arrangeWithinSides(maxRadius)
	}
	// These two need the radius. faceEachOther moves an island's serverArea, so it must precede placeServers.
	if a.in.isCloseUp() {
		a.moveClientsToServers()
		a.faceEachOther()
	}
	a.placeServers()
}

// placeServers gives each server its place in the formation of its side.
func (a *arranger) placeServers() {
	for i := range a.sides {
		s := &a.sides[i]
		span := spanOf(s.servers, s.serverArea, a.Radius)
		places := a.placesOn(i)
		for k := range a.servers {
			if p := &a.servers[k]; p.side == i {
				p.at = draw.Point{X: s.serverArea.Center().X + places[k].X*span.X, Y: s.serverArea.Center().Y + places[k].Y*span.Y}
				p.home = p.at // a drag or a transition later changes at, but not home
			}
		}
	}
}

// placesOn returns the places of a side's servers in a unit square, in the order of Geometry.servers. The elements
// for the servers of other sides are zero.
func (a *arranger) placesOn(side int) (places [raft.MaxServers]draw.Point) {
	if a.partitioned() {
		return a.placesOnIsland(side)
	}

	part := &a.sides[side]
	next := 0
	for i := range a.servers {
		// A figure or a lesson may fix a server's position on the ring. Any other server follows its predecessor.
		if place, fixed := a.in.places()[a.servers[i].id]; fixed {
			next = place
		}
		places[i] = formations[part.servers][part.formation][next%part.servers]
		next++
	}
	return places
}

// placeClients gives each client its card in the grid of its side.
func (g *Geometry) placeClients() {
	var next [raft.MaxServers + 1]int // the next free card of each side; noSide is -1, so it has element 0
	for i := range g.clients {
		c := &g.clients[i]
		c.rect, c.overflows = g.cardsOf(c.side).card(next[c.side-noSide])
		next[c.side-noSide]++
	}
}
