package stage

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// enclosure is the dashed line that shows a partition when the servers are pinned. Every side with at most half of the
// servers gets one.
type enclosure struct {
	side    script.ServerSet // its side of the partition
	inside  script.ServerSet // the servers inside the line: the whole side, or one of its servers
	line    outline
	preview bool // previews the result of dropping the dragged server
}

// appendEnclosures appends an enclosure for each side with at most half of the servers. If the line would run through
// another server, each server on that side is enclosed separately. r is the server radius.
func appendEnclosures(list []enclosure, style canvas.Style, servers serverPlaces, r float32) []enclosure {
	radius := enclosureRadius(style, r)
	for _, first := range servers {
		side := first.side
		isFirstOfSide := side.First() == first.id // each side is handled once, at its lowest ID
		if !isFirstOfSide || 2*side.Size() > len(servers) {
			continue
		}

		withMargin := servers.outline(side, radius+r/2)
		isInTheWay := func(s serverPlace) bool { return !side.Has(s.id) && draw.InPolygon(s.home, withMargin[:]) }
		if !slices.ContainsFunc(servers, isInTheWay) {
			list = append(list, enclosure{side: side, inside: side, line: servers.outline(side, radius)})
			continue
		}
		for _, s := range servers {
			if own := script.SetOf(s.id); side.Has(s.id) {
				list = append(list, enclosure{side: side, inside: own, line: servers.outline(own, radius)})
			}
		}
	}
	return list
}

// crossing returns the distance along route at which it crosses the line. from is the sender, and one end of the route
// must be inside.
func (e *enclosure) crossing(route *path, from raft.ID) float32 {
	const bisections = 10
	// Bisect, keeping before on the sender's side of the line and after on the far side.
	before, after := float32(0), route.length
	for range bisections {
		middle := (before + after) / 2
		if draw.InPolygon(route.at(middle), e.line[:]) == e.inside.Has(from) {
			before = middle
		} else {
			after = middle
		}
	}
	return after
}
