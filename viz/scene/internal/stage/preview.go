package stage

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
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

// previewSides returns the sides that a drop of the held server outside the ring would make, or nil.
// Other cut links may divide the remaining servers further.
func (st *stage) previewSides(g *Geometry) []side {
	held := st.heldServer(g)
	if held == nil || !g.OutsideRing(st.in.Glide.at) {
		return nil
	}
	isolated := st.mem.cuts
	for _, s := range g.servers {
		isolated[held.id][s.id] = 1
		isolated[s.id][held.id] = 1
	}
	var after Geometry
	after.findSides(st.View, &isolated, nil)
	return after.sides
}

// previewGround draws the ground of each island of a preview. While a held server is inside the ring,
// it draws the line that the server must cross.
func (st *stage) previewGround(g *Geometry, preview []side) {
	held := st.heldServer(g)
	if held == nil || !g.hasRing() {
		return
	}
	st.List.Clip(draw.Rect{}) // the outline of the highest server is above the stage
	defer st.List.Clip(g.Area)
	if preview == nil {
		ring := g.outline(g.sides[0].set, g.outlineRadius())
		st.List.DashedLine(st.Theme.Dim, 1.5, 6, 5, append(ring[:], ring[0])...)
		return
	}
	for i := range preview {
		if d := &preview[i]; d.set != setOf(held.id) {
			line := g.outline(d.set, g.outlineRadius())
			st.drawEnclosure(line[:], st.majorityOf(d, true))
		}
	}
}

// previewHeld draws the held server above all other things, on its own island if there is a preview.
func (st *stage) previewHeld(g *Geometry, preview []side) {
	held := st.heldServer(g)
	if held == nil {
		return
	}
	st.List.Clip(draw.Rect{}) // the server is often at the edge of the stage
	defer st.List.Clip(g.Area)
	if i := slices.IndexFunc(preview, func(d side) bool { return d.set == setOf(held.id) }); i >= 0 {
		_, tint := st.islandColors(st.majorityOf(&preview[i], true).commits)
		st.List.DashedCircle(held.at, g.outlineRadius()+st.Pt(3), st.Theme.Background.Mix(tint, 0.2), st.Theme.Danger, st.Pt(2), st.Pt(5), st.Pt(6))
	}
	st.server(g, st.View.Server(held.id), held.at)
}

// previewHeadings writes the heading of each island of a preview.
func (st *stage) previewHeadings(g *Geometry, preview []side) {
	if st.in.Asking {
		return
	}
	for i := range preview {
		d := &preview[i]
		m := st.majorityOf(d, true)
		color, tint := st.islandColors(m.commits)
		r := draw.Rect{W: st.Width(m.heading, draw.SansBold, canvas.Body) + st.Pt(16), H: st.Pt(22)}
		r = plane.Centred(r, g.previewHeadingAt(d, r.H), g.Area.Inset(1))
		st.List.Box(r, r.H/2, st.Theme.Panel, tint, 1.25)
		st.Text(r.Center(), m.heading, draw.SansBold, canvas.Body, draw.Center, color)
		st.sideNode(g, d, m.heading, r)
	}
}

// previewHeadingAt returns the middle of a side's heading. That of a single server is above it, where a finger
// does not hide it, or else below it.
func (g *Geometry) previewHeadingAt(d *side, height float32) (middle draw.Point) {
	for _, s := range g.servers {
		if d.set.has(s.id) {
			middle.X += s.at.X / float32(d.servers)
			middle.Y += s.at.Y / float32(d.servers)
		}
	}
	offset := g.outlineRadius() + height/2
	switch {
	case d.servers > 1:
	case middle.Y-offset-height/2 >= g.Area.Y:
		middle.Y -= offset
	default:
		middle.Y += offset
	}
	return middle
}
