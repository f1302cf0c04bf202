package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/plane"
)

// Tags, cards and headings stand still, so the cross of a lost message gives way to them. This file finds its place.

// crossSize is the distance from the middle of a cross to its sides, in units.
const crossSize = 5.5

// underResting reports whether r overlaps a tag, a card, a heading or the cue.
func (st *stage) underResting(r draw.Rect) bool {
	return slices.ContainsFunc(st.Taken()[:st.resting], func(taken draw.Rect) bool { return plane.Overlap(r, taken) })
}

// hasRoomForCross reports whether a cross at p would touch no server and nothing that stands still.
func (st *stage) hasRoomForCross(g *Geometry, p draw.Point) bool {
	const margin = 2
	r := plane.Around(p, 2*(crossSize*st.unit(g)+margin), g.Area)
	return !g.covers(r, raft.None) && !st.underResting(r)
}

// messagePath returns the path of a message. One that is blocked ends at a place with room for a cross, if the
// line between two islands has such a place nearby.
func (st *stage) messagePath(g *Geometry, m *cluster.MessageView) (w path, ok bool) {
	const steps, stepSize = 12, 5 // to each side, and in units
	w, ok = g.path(m.From, m.To)
	if !ok || !w.blocked || !g.partitioned() || st.hasRoomForCross(g, w.at(w.length)) {
		return w, ok
	}

	from, _ := g.port(m.From)
	to, _ := g.port(m.To)
	lines := g.linesAround(from.side, to.side)
	end := w.at(w.length)
	end = draw.Point{X: plane.Clamp(end.X, lines.X, lines.X+lines.W), Y: plane.Clamp(end.Y, lines.Y, lines.Y+lines.H)}
	along := draw.Point{X: 1}
	if min(end.X-lines.X, lines.X+lines.W-end.X) < min(end.Y-lines.Y, lines.Y+lines.H-end.Y) {
		along = draw.Point{Y: 1}
	}
	for i := range steps {
		for _, way := range [...]float32{1, -1} {
			p := plane.Shifted(end, along, way*float32(i+1)*stepSize*st.unit(g), 0)
			if lines.Inset(-1).Contains(p) && st.hasRoomForCross(g, p) {
				return g.pathToLine(m.From, p), true
			}
		}
	}
	return w, true
}

// freePlaceOn returns the last distance along a path, up to s, that has room for a cross. It returns s if there
// is none nearby.
func (st *stage) freePlaceOn(g *Geometry, w *path, s float32) float32 {
	const stepSize = 3 // in units
	for earlier := s; earlier > max(s-2*g.Radius, 0); earlier -= stepSize * st.unit(g) {
		if st.hasRoomForCross(g, w.at(earlier)) {
			return earlier
		}
	}
	return s
}
