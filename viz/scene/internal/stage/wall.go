package stage

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
)

// wallLine is the line between two groups of servers. The groups are empty if there is none.
type wallLine struct {
	at, along   draw.Point
	left, right serverSet
}

// stop returns the distance after which a path between two servers meets the wall. ok is false if it does not.
func (l *wallLine) stop(w *path, from, to raft.ID) (distance float32, ok bool) {
	crosses := (l.left.has(from) && l.right.has(to)) || (l.right.has(from) && l.left.has(to))
	if !crosses {
		return 0, false
	}
	toWall := (l.at.X-w.start.X)*l.along.Y - (l.at.Y-w.start.Y)*l.along.X
	return toWall / (w.dir.X*l.along.Y - w.dir.Y*l.along.X), true
}

// wall draws one line between two groups of servers that reach each other only through one further server, and
// reports whether it has. Their cut links would cross each other on a ring with fixed places.
func (st *stage) wall(g *Geometry) bool {
	g.wall = wallLine{}
	if len(st.in.places()) == 0 {
		return false
	}
	left, right := st.separatedGroups(g)
	if left.size() < 2 || right.size() < 2 || left.size()+right.size()+1 != len(g.servers) {
		return false
	}

	// The wall begins at the server between the groups, so that the links of that server do not cross it.
	both := left | right
	bridge := g.servers[slices.IndexFunc(g.servers, func(s serverPlace) bool { return !both.has(s.id) })].at
	along := plane.Direction(bridge, g.middleOf(both))
	var length float32
	var atTheRight serverSet
	for _, s := range g.servers {
		x := s.at.X - bridge.X
		y := s.at.Y - bridge.Y
		length = max(length, x*along.X+y*along.Y)
		if y*along.X-x*along.Y > 0 {
			atTheRight |= setOf(s.id)
		}
	}
	if atTheRight != left && atTheRight != right {
		return false
	}

	g.wall = wallLine{at: bridge, along: along, left: left, right: right}

	const label = "no link"
	end := plane.Shifted(bridge, along, length+g.Radius/2, 0)
	r := plane.Centred(draw.Rect{W: st.Width(label, draw.SansBold, canvas.Small) + st.Pt(10), H: st.Pt(18)}, end, g.Area)
	st.List.DashedLine(st.Theme.Danger, st.Pt(3), st.Pt(9), st.Pt(6), plane.Shifted(bridge, along, 1.5*g.Radius, 0), end)
	st.List.Rect(r, 0, st.Theme.Background)
	st.Text(r.Center(), label, draw.SansBold, canvas.Small, draw.Center, st.Theme.Danger)
	st.Take(r)
	return true
}

// separatedGroups returns two groups of servers if the links between them, and no others, are cut
// in both directions. Otherwise the groups are empty.
func (st *stage) separatedGroups(g *Geometry) (left, right serverSet) {
	unreached := func(s serverPlace) (set serverSet) {
		for _, t := range g.servers {
			if st.mem.cuts.Cut(s.id, t.id) {
				set |= setOf(t.id)
			}
		}
		return set
	}

	first := slices.IndexFunc(g.servers, func(s serverPlace) bool { return unreached(s) != 0 })
	if first < 0 {
		return 0, 0
	}
	right = unreached(g.servers[first])
	left = unreached(*g.server(right.first()))
	for _, s := range g.servers {
		var want serverSet
		if left.has(s.id) {
			want = right
		} else if right.has(s.id) {
			want = left
		}
		if unreached(s) != want {
			return 0, 0
		}
	}
	return left, right
}

// middleOf returns the centre of some servers.
func (g *Geometry) middleOf(set serverSet) (p draw.Point) {
	for _, s := range g.servers {
		if set.has(s.id) {
			p.X += s.at.X / float32(set.size())
			p.Y += s.at.Y / float32(set.size())
		}
	}
	return p
}
