package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/thing"
)

// While the user drags a server, the stage shows the islands that a drop would leave.

// heldServer returns the place of the server that the user drags, or nil.
func (st *stage) heldServer(g *Geometry) *serverPlace {
	if gl := st.in.Glide; gl != nil && gl.held.Kind == thing.Server {
		return g.server(gl.held.Server)
	}
	return nil
}

// afterDrop returns the i-th island as a drop of the held server at its present place would leave it.
func (st *stage) afterDrop(g *Geometry, i int) (d side, changed bool) {
	d = g.sides[i]
	held := st.heldServer(g)
	if held == nil {
		return d, false
	}
	target := g.SideAt(st.in.Glide.at)
	if target == noSide || target == held.side {
		return d, false
	}
	d.set &^= setOf(held.id)
	if i == target {
		d.set |= setOf(held.id)
	}
	return d, true
}

// enclosePreview encloses the sides that a drop of the held server outside the ring would make. Other cut links may
// divide the remaining servers further.
func (st *stage) enclosePreview(g *Geometry) {
	held := st.heldServer(g)
	if held == nil || !g.OutsideRing(st.in.Glide.at) {
		return
	}
	isolated := st.mem.cuts
	for _, s := range g.servers {
		isolated[held.id][s.id] = 1
		isolated[s.id][held.id] = 1
	}
	var after Geometry
	after.findSides(st.View, &isolated, nil)

	after.servers = slices.Clone(g.servers)
	after.server(held.id).home = held.at
	g.enclosures = g.enclosures[:0]
	for _, d := range after.sides {
		g.enclosures = append(g.enclosures, enclosure{side: d.set, inside: d.set, line: after.outline(d.set, g.outlineRadius()), preview: true})
	}
}

// drawRingOutline draws the line that a held server must cross, while it is inside the ring.
func (st *stage) drawRingOutline(g *Geometry) {
	if st.heldServer(g) == nil || !g.hasRing() || g.OutsideRing(st.in.Glide.at) {
		return
	}
	ring := g.outline(g.sides[0].set, g.outlineRadius())
	st.List.Clip(draw.Rect{}) // the outline of the highest server is above the stage
	st.List.DashedLine(st.Theme.Dim, 1.5, 6, 5, append(ring[:], ring[0])...)
	st.List.Clip(g.Area)
}
