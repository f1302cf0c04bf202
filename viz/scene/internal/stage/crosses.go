package stage

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// A cross marks the place where a message was lost. Tags, cards and headings stand still, so the cross gives way to
// them: it moves back along the message's path until it has room.

// crossSize is the distance from the middle of a cross to its sides, in multiples of [stage.messageScale].
const crossSize = 5.5

// overlapsStationary reports whether r overlaps a thing that stands still: a server's tag, a client's card, a heading
// or a lesson's button. These reserve their rectangles first, and drawLayers then stores their number in
// stationaryCount, before it draws the messages.
func (st *stage) overlapsStationary(r draw.Rect) bool {
	return slices.ContainsFunc(st.Reserved()[:st.stationaryCount], func(taken draw.Rect) bool { return plane.Overlap(r, taken) })
}

// hasRoomForCross reports whether a cross at p would touch no server and nothing that stands still.
func (st *stage) hasRoomForCross(g *Geometry, p draw.Point) bool {
	const margin = 2
	r := plane.SquareWithin(p, 2*(crossSize*st.messageScale(g)+margin), g.Area)
	return !g.coversServer(r, raft.None) && !st.overlapsStationary(r)
}

// freePlaceOn returns the last distance along a path, up to wanted, that has room for a cross. It goes back by less
// than the diameter of a server, and returns wanted if it finds no room there.
func (st *stage) freePlaceOn(g *Geometry, route *path, wanted float32) float32 {
	const stepSize = 3 // in multiples of messageScale
	for earlier := wanted; earlier > max(wanted-2*g.Radius, 0); earlier -= stepSize * st.messageScale(g) {
		if st.hasRoomForCross(g, route.at(earlier)) {
			return earlier
		}
	}
	return wanted
}
