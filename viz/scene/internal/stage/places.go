package stage

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
)

// In a figure and in most lessons, each server has a fixed place on the ring, so that a reader can compare the
// pictures of a series. A partition moves nothing, and this file draws its islands where their servers stand.

// places returns the fixed places of a figure or of a lesson. It is empty if servers glide to their islands.
func (in *In) places() map[raft.ID]int {
	if len(in.Places) > 0 {
		return in.Places
	}
	return in.Focus.Places
}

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
	if len(st.in.Focus.Places) > 0 { // a lesson has no room for the shore above its highest server
		st.List.Clip(draw.Rect{})
		defer st.List.Clip(g.Area)
	}
	for _, first := range g.servers {
		if first.shore.first() == first.id && g.hasShore(&first) {
			st.shore(g, first.shore)
		}
	}
}

// hasShore reports whether [stage.shores] encloses a server.
func (g *Geometry) hasShore(s *serverPlace) bool {
	notSmaller := func(p serverPlace) bool { return p.shore != s.shore && p.shore.size() >= s.shore.size() }
	return slices.ContainsFunc(g.servers, notSmaller)
}

// shore draws the ground below a set of servers, with a label where that has room.
func (st *stage) shore(g *Geometry, set serverSet) {
	var line []draw.Point
	for _, s := range g.servers {
		if set.has(s.id) {
			line = append(line, s.at)
		}
	}
	if len(line) > 2 { // a line that turns back on itself would lack its round end
		line = append(line, line[0])
	}
	fill := func(color draw.Color, width float32) {
		if len(line) == 1 { // only SVG draws a line without a length
			st.List.Circle(line[0], width/2, color, 0, 0)
		} else {
			st.List.RoundLine(color, width, line...)
		}
	}

	radius := g.Radius + st.Pt(shoreWidth)
	fill(st.Theme.Background.Mix(st.Theme.Danger, 0.7), 2*radius)
	fill(st.Theme.Background.Mix(st.Theme.Danger, 0.09), 2*radius-st.Pt(3))
	st.shoreLabel(g, line, radius)
	st.sideNode(g, &side{set: set}, cutOffLabel, plane.Around(line[0], 2*radius, g.Area))
}

const cutOffLabel = "cut off"

// shoreWidth is the ground around a server, at scale 1.
const shoreWidth = 8

// shoreLabel writes "cut off" beside the first server of a shore's line, as far as possible from the middle of the
// ring.
func (st *stage) shoreLabel(g *Geometry, line []draw.Point, radius float32) {
	const directions = 16
	server := line[0]
	size := draw.Rect{W: st.Width(cutOffLabel, draw.SansBold, canvas.Small) + st.Pt(6), H: st.Pt(16)}
	var best draw.Rect
	for i := range directions {
		way := plane.Polar(draw.Point{}, 1, float64(i)/directions)
		r := size
		r.X = server.X + way.X*(radius+size.W/2) - size.W/2
		r.Y = server.Y + way.Y*(radius+size.H*0.8) - size.H/2

		onCard := slices.ContainsFunc(g.clients, func(c clientPlace) bool { return plane.Overlap(c.rect, r) })
		free := plane.Inside(r, g.Area) && !g.covers(r.Inset(-st.Pt(shoreWidth-2)), 0) && !onCard && st.Free(r)
		further := best.Empty() || plane.Distance(r.Center(), g.middle()) > plane.Distance(best.Center(), g.middle())
		if free && further && !touchesShore(r, line, radius) {
			best = r
		}
	}
	if !best.Empty() {
		st.Text(best.Center(), cutOffLabel, draw.SansBold, canvas.Small, draw.Center, st.Theme.Danger)
		st.Take(best)
	}
}

// touchesShore reports whether the ground between the servers of a shore's line reaches into r.
func touchesShore(r draw.Rect, line []draw.Point, radius float32) bool {
	const samples = 8
	for i := 1; i < len(line); i++ {
		for k := 1; k < samples; k++ {
			p := plane.Mix(line[i-1], line[i], float32(k)/samples)
			nearest := draw.Point{X: plane.Clamp(p.X, r.X, r.X+r.W), Y: plane.Clamp(p.Y, r.Y, r.Y+r.H)}
			if plane.Distance(p, nearest) < radius {
				return true
			}
		}
	}
	return false
}
