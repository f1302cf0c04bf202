package stage

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
)

// With In.Places, each server has a fixed place on the ring, so that a reader can compare the pictures of a
// series. A partition moves nothing, and this file draws its islands where their servers stand.

// fixPlaces joins the sides to one ring that has all places. It keeps the sides as shores.
func (g *Geometry) fixPlaces(places map[raft.ID]int) {
	var all serverSet
	for i := range g.servers {
		p := &g.servers[i]
		p.shore = g.sides[p.side].set
		p.side = 0
		all |= p.shore
	}
	if len(g.servers) == 2 { // their one cut link says more than two islands
		g.servers[0].shore = all
		g.servers[1].shore = all
	}
	for i := range g.clients {
		g.clients[i].side = noSide
	}

	ring := side{set: all}
	for _, place := range places {
		ring.servers = max(ring.servers, place+1)
	}
	g.sides = append(g.sides[:0], ring)
}

// shores encloses each side of a partition, except one that is larger than all others.
func (st *stage) shores(g *Geometry) {
	for _, first := range g.servers {
		notSmaller := func(p serverPlace) bool { return p.shore != first.shore && p.shore.size() >= first.shore.size() }
		if first.shore.first() == first.id && slices.ContainsFunc(g.servers, notSmaller) {
			st.shore(g, first.shore)
		}
	}
}

// shore draws the ground below a set of servers, with a label where that has room.
func (st *stage) shore(g *Geometry, set serverSet) {
	var line []draw.Point
	for _, s := range g.servers {
		if set.has(s.id) {
			line = append(line, s.at)
		}
	}
	if len(line) != 2 { // a line that turns back on itself would lack its round end
		line = append(line, line[0])
	}

	radius := g.Radius + st.Pt(shoreWidth)
	ground := st.Theme.Background.Mix(st.Theme.Danger, 0.09)
	st.List.RoundLine(st.Theme.Background.Mix(st.Theme.Danger, 0.7), 2*radius, line...)
	st.List.RoundLine(ground, 2*radius-st.Pt(3), line...)
	st.shoreLabel(g, line[0], radius)
}

// shoreWidth is the ground around a server, at scale 1.
const shoreWidth = 8

// shoreLabel writes "cut off" beside the server at a point, as far as possible from the middle of the ring.
func (st *stage) shoreLabel(g *Geometry, server draw.Point, radius float32) {
	const label, directions = "cut off", 16
	size := draw.Rect{W: st.Width(label, draw.SansBold, canvas.Small) + st.Pt(6), H: st.Pt(16)}
	var best draw.Rect
	for i := range directions {
		way := plane.Polar(draw.Point{}, 1, float64(i)/directions)
		r := size
		r.X = server.X + way.X*(radius+size.W/2) - size.W/2
		r.Y = server.Y + way.Y*(radius+size.H*0.8) - size.H/2

		onCard := slices.ContainsFunc(g.clients, func(c clientPlace) bool { return plane.Overlap(c.rect, r) })
		free := plane.Inside(r, g.Area) && !g.covers(r.Inset(-st.Pt(shoreWidth-2)), 0) && !onCard && st.Free(r)
		further := best.Empty() || plane.Distance(r.Center(), g.middle()) > plane.Distance(best.Center(), g.middle())
		if free && further {
			best = r
		}
	}
	if !best.Empty() {
		st.Text(best.Center(), label, draw.SansBold, canvas.Small, draw.Center, st.Theme.Danger)
		st.Take(best)
	}
}
