package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/thing"
)

// While the user drags ("holds") a server, the stage previews the partition that a drop would make. If the network
// is whole, a dashed outline around the ring shows how far the server must go to be cut off. If it is partitioned,
// the headings of the islands count the server on the island below it.
//
// A side is a part of a partitioned network. An island is a rectangle to which the servers of a side have moved. An
// enclosure is a dashed line around the servers of a side, which stay where they are.

// heldServer returns the place of the server that the user drags, or nil.
func (st *stage) heldServer(g *Geometry) *serverPlace {
	if gl := st.in.Glide; gl != nil && gl.held.Kind == thing.Server {
		return g.server(gl.held.Server)
	}
	return nil
}

// afterDrop returns the i-th island as a drop of the held server at its present place would leave it. changed
// reports whether that drop would move the server to another island.
func (st *stage) afterDrop(g *Geometry, i int) (part side, changed bool) {
	part = g.sides[i]
	held := st.heldServer(g)
	if held == nil {
		return part, false
	}
	target := g.SideAt(st.in.Glide.heldAt)
	if target == noSide || target == held.side {
		return part, false
	}

	part.set &^= setOf(held.id)
	if i == target {
		part.set |= setOf(held.id)
	}
	return part, true
}

// enclosePreview encloses the sides that a drop of the held server outside the ring would make. Other cut links may
// divide the remaining servers further. It replaces the enclosures that stage.arrange has found, so it must run before
// any enclosure or path is drawn.
func (st *stage) enclosePreview(g *Geometry) {
	held := st.heldServer(g)
	if held == nil || !g.OutsideRing(st.in.Glide.heldAt) {
		return
	}

	// Find the sides in a copy of the cut links, in which all links of the held server are cut.
	isolated := st.mem.cuts // an array, in which any number but 0 means that the link is cut
	for _, s := range g.servers {
		isolated[held.id][s.id] = 1
		isolated[s.id][held.id] = 1
	}
	var after Geometry
	after.findSides(st.View, &isolated, nil)

	// findSides has computed no positions, so take the present ones. An outline runs around the resting places (home),
	// and that of the held server must follow the pointer.
	after.servers = slices.Clone(g.servers)
	after.server(held.id).home = held.at
	g.enclosures = g.enclosures[:0]
	for _, part := range after.sides {
		line := after.outline(part.set, g.outlineRadius())
		g.enclosures = append(g.enclosures, enclosure{side: part.set, inside: part.set, line: line, preview: true})
	}
}

// drawRingOutline draws the line that a held server must cross, while it is inside the ring.
func (st *stage) drawRingOutline(g *Geometry) {
	if st.heldServer(g) == nil || !g.hasRing() || g.OutsideRing(st.in.Glide.heldAt) {
		return
	}

	ring := g.outline(g.sides[0].set, g.outlineRadius())
	st.List.Clip(draw.Rect{}) // the outline of the highest server is above the stage
	st.List.DashedLine(st.Theme.Dim, 1.5, 6, 5, append(ring[:], ring[0])...)
	st.List.Clip(g.Area)
}
