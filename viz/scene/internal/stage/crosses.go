package stage

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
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
