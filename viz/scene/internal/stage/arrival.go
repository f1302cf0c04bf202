package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/thing"
)

// drawArrivals draws a trail along each marked link. A step's card marks the link that its message has just arrived
// on, because the message itself is gone. The trail is faint from the sender on, and ends in a short, solid arrow.
func drawArrivals(pen *messagePen) {
	const largestHead = 11
	for _, marked := range pen.Marked {
		if marked.Kind != thing.Link {
			continue
		}
		route, ok := newPath(pen.geo, marked.From, marked.To)
		if !ok {
			continue
		}

		head := min(largestHead, route.length/2)
		end := route.length - min(ringClearance*pen.geo.Radius, route.length/4) - head/2
		pen.drawMarkedLine(&route, 0, end, pen.Theme.Accent.Fade(0.3))
		pen.drawMarkedLine(&route, max(end-pen.trailLength()/2, 0), end, pen.Theme.Accent)
		draw.ArrowHead(pen.List, route.at(end), draw.Direction(route.at(end-head), route.at(end)), head, pen.Theme.Accent)
	}
}

// ringClearance keeps an arrival's arrow outside the ring around its marked receiver. It's in server radii.
const ringClearance = 0.15
