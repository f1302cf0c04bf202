package scene

import (
	"math"
	"slices"

	"raftarium/viz/draw"
)

// ThingAt returns the server or the client at a point, or the zero Thing. Unlike the tree, it ignores
// the messages that pass above them.
func (g *Geometry) ThingAt(p draw.Point) Thing {
	for _, s := range g.servers {
		if distance(p, s.at) <= g.shore() {
			return ThingServer(s.id)
		}
	}
	for _, c := range g.clients {
		if c.rect.Contains(p) && !c.counted {
			return ThingClient(c.id)
		}
	}
	return Thing{}
}

// OutsideRing reports whether a server that is dropped at a point gets its own island. The point may be
// outside the stage, because a phone has little room around the ring. A partition has no ring.
func (g *Geometry) OutsideRing(p draw.Point) bool {
	if !g.hasRing() {
		return false
	}
	ring := g.outline(g.sides[0].set)
	return !within(p, ring[:])
}

func (g *Geometry) hasRing() bool { return len(g.sides) == 1 && len(g.servers) > 1 }

// shore returns the distance from the middle of a server to the outline around it.
func (g *Geometry) shore() float32 { return g.Radius + max(g.Radius*0.16, 6) }

// outlineCorners is the number of points of an outline.
const outlineCorners = 60

// outline returns the line of a rubber band around the resting places of a set of servers.
func (g *Geometry) outline(set uint32) (line [outlineCorners]draw.Point) {
	for i := range line {
		turn := float64(i) / outlineCorners
		way, farthest := polar(draw.Point{}, 1, turn), float32(-math.MaxFloat32)
		for _, s := range g.servers {
			if along := s.home.X*way.X + s.home.Y*way.Y; set>>s.id&1 != 0 && along > farthest {
				farthest = along
				line[i] = polar(s.home, g.shore(), turn)
			}
		}
	}
	return line
}

// heldServer returns the place of the server that the user drags, or nil.
func (st *stage) heldServer(g *Geometry) *serverPlace {
	if gl := st.Options.Glide; gl != nil && gl.held.Kind == Server {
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
	target := g.SideAt(st.Options.Glide.at)
	if target == noSide || target == held.side {
		return d, false
	}
	d.set &^= 1 << held.id
	if i == target {
		d.set |= 1 << held.id
	}
	return d, true
}

// previewSides returns the sides that a drop of the held server outside the ring would make, or nil.
// Other cut links may divide the remaining servers further.
func (st *stage) previewSides(g *Geometry, cuts *cutTable) []side {
	held := st.heldServer(g)
	if held == nil || !g.OutsideRing(st.Options.Glide.at) {
		return nil
	}
	isolated := *cuts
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
	if preview == nil {
		ring := g.outline(g.sides[0].set)
		st.List.DashedLine(st.theme.Dim, 1.5, 6, 5, append(ring[:], ring[0])...)
		return
	}
	for i := range preview {
		if d := &preview[i]; d.set != 1<<held.id {
			_, _, ok := st.sideWords(d, true)
			_, tint := st.islandColors(ok)
			shore := g.outline(d.set)
			st.List.Polygon(tint.Fade(0.12), shore[:]...)
			st.List.DashedLine(tint, 1.5, 6, 5, append(shore[:], shore[0])...)
		}
	}
}

// previewHeld draws the held server above all other things, on its own island if there is a preview.
func (st *stage) previewHeld(g *Geometry, preview []side) {
	held := st.heldServer(g)
	if held == nil {
		return
	}
	if i := slices.IndexFunc(preview, func(d side) bool { return d.set == 1<<held.id }); i >= 0 {
		_, _, ok := st.sideWords(&preview[i], true)
		_, tint := st.islandColors(ok)
		st.List.Clip(draw.Rect{}) // the server is often at the edge of the stage
		st.List.DashedCircle(held.at, g.shore()+st.pt(3), st.theme.Background.Mix(tint, 0.2), tint, 2, 6, 5)
		st.List.Clip(g.Area)
	}
	st.server(g, st.View.Server(held.id), held.at)
}

// previewHeadings writes the heading of each island of a preview. That of a single server is above it,
// where a finger does not hide it, or else below it.
func (st *stage) previewHeadings(g *Geometry, preview []side) {
	if st.Options.Asking {
		return
	}
	for i := range preview {
		d := &preview[i]
		heading, _, ok := st.sideWords(d, true)
		color, tint := st.islandColors(ok)
		r := draw.Rect{W: st.width(heading, draw.SansBold, sizeBody) + st.pt(16), H: st.pt(22)}
		var middle draw.Point
		for _, s := range g.servers {
			if d.set>>s.id&1 != 0 {
				middle.X += s.at.X / float32(d.servers)
				middle.Y += s.at.Y / float32(d.servers)
			}
		}
		if above := g.shore() + r.H/2; d.servers == 1 && middle.Y-above-r.H/2 >= g.Area.Y {
			middle.Y -= above
		} else if d.servers == 1 {
			middle.Y += above
		}
		r = centred(r, middle, g.Area)
		st.List.Box(r, r.H/2, st.theme.Panel, tint, 1.25)
		st.text(r.Center(), heading, draw.SansBold, sizeBody, draw.Center, color)
		st.sideNode(g, d, heading, r)
	}
}
