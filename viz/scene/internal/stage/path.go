package stage

import (
	"cmp"
	"math"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// path is the route that messages take from one endpoint to another. It runs slightly to the right of the straight
// link, so that the two directions lie side by side. It curves around servers in its way, so that messages don't seem
// to visit them, and it stops at the partition line if its ends are on different sides.
//
// Positions on a path are distances from its start, measured along the straight line and ignoring bends.
type path struct {
	start   draw.Point
	dir     draw.Point // unit vector along the straight line
	length  float32
	blocked bool    // it ends at a partition line
	bends   [3]bend // the unused ones are zero
}

// bend is a path's detour around a server.
type bend struct {
	from, at, to float32 // start, peak and end, as distances along the path
	right        float32 // the peak's offset from the straight line; negative means left
}

// newPath returns the path between two endpoints. ok is false if one of them is not on the stage.
func newPath(g *Geometry, from, to script.Endpoint) (route path, ok bool) {
	// laneOffset is a path's distance from the straight link, and minBlocked is the minimum length of a path that ends
	// between two islands. Both are in server radii.
	const laneOffset, minBlocked = 0.14, 0.2
	sender, hasSender := g.port(from)
	receiver, hasReceiver := g.port(to)
	if !hasSender || !hasReceiver {
		return route, false
	}

	route.dir = draw.Direction(sender.at, receiver.at)
	route.length = max(draw.Distance(sender.at, receiver.at)-sender.clearance-receiver.clearance, 1)
	toRight := min(sender.clearance+receiver.clearance, g.Radius) * laneOffset
	route.start = draw.Shifted(sender.at, route.dir, sender.clearance, toRight)

	// A shared client (noRegion) isn't on an island, so no line separates it from a server.
	route.blocked = sender.region != receiver.region && sender.region != noRegion && receiver.region != noRegion
	if route.blocked {
		toLine := draw.ExitDistance(route.start, route.dir, linesAround(g, sender.region, receiver.region))
		route.length = draw.Clamp(toLine, g.Radius*minBlocked, route.length)
	}
	if !g.isCrowded() {
		bounds := g.Area
		if g.hasIslands() && sender.region != noRegion && receiver.region != noRegion { // stay on the sender's island
			bounds = g.regions[sender.region].rect
		}
		route.addBends(g, from.Server, to.Server, bounds)
	}

	// Without islands, sides are separated by enclosures. This must follow addBends, because the crossing is on the
	// curved path.
	a, b := g.servers.find(from.Server), g.servers.find(to.Server)
	if !g.hasIslands() && a != nil && b != nil && a.side != b.side {
		// One of them has an enclosure, because only one side can have more than half of the servers.
		route.length = cmp.Or(g.enclosureOf(a.id), g.enclosureOf(b.id)).crossing(&route, a.id)
		route.blocked = true
	}
	return route, true
}

// linesAround returns the rectangle where paths from one island to another end. Its edges are the partition lines,
// which run down the middle of the gaps. Gaps within the grid are half as wide as the one after the first island.
func linesAround(g *Geometry, from, to int) draw.Rect {
	if from == 0 || to == 0 {
		return g.regions[from].rect.Inset(-g.islandGap / 2)
	}
	return g.regions[from].rect.Inset(-g.islandGap / 4)
}

// addBends routes the path around servers between its ends, staying within bounds if possible. Once route.bends is
// full, the path runs straight through any remaining servers.
func (route *path) addBends(g *Geometry, from, to raft.ID, bounds draw.Rect) {
	clearance := g.Radius * 1.3 // measured from the server's centre
	n := 0
	for i := range g.servers {
		s := &g.servers[i]
		x := s.at.X - route.start.X
		y := s.at.Y - route.start.Y
		along := x*route.dir.X + y*route.dir.Y // the server's distance along the straight line
		right := y*route.dir.X - x*route.dir.Y // and its distance to the right of that line
		inTheWay := along > 0 && along < route.length && max(right, -right) < clearance
		if !inTheWay || s.id == from || s.id == to {
			continue
		}

		// Take the shorter way around the server, unless only the longer way stays within bounds.
		offset := float32(math.Copysign(float64(clearance), float64(-right)))
		shorterLeaves := !bounds.Inset(g.Radius * 0.2).Contains(draw.Shifted(s.at, route.dir, 0, offset))
		longerStays := bounds.Contains(draw.Shifted(s.at, route.dir, 0, -offset))
		if shorterLeaves && longerStays {
			offset = -offset
		}

		right += offset
		route.bends[n] = bend{from: max(along-2*clearance, 0), at: along, to: min(along+2*clearance, route.length), right: right}
		n++
		if n == len(route.bends) {
			return
		}
	}
}

// at returns the point at distance s along the path.
func (route *path) at(s float32) draw.Point {
	var right float32
	for _, b := range route.bends {
		if s > b.from && s < b.to {
			// x is 0 at the peak of the bend, and 1 at its ends.
			x := max((b.at-s)/(b.at-b.from), (s-b.at)/(b.to-b.at))
			right += b.right * (1 - x*x) * (1 - x*x)
		}
	}
	return draw.Shifted(route.start, route.dir, s, right)
}

// sample fills line with evenly spaced points on the given stretch of the path, and returns it.
func (route *path) sample(line []draw.Point, from, length float32) []draw.Point {
	for i := range line {
		line[i] = route.at(from + length*float32(i)/float32(len(line)-1))
	}
	return line
}

// travelled returns the fraction of the path that m has covered. A lost message stays where it was lost.
func (route *path) travelled(m *cluster.MessageView, now netsim.Time) float32 {
	if m.Lost {
		now = m.LostAt
	}
	endsAtLine := route.blocked && m.Why == "cut" // even if the link was cut mid-flight
	if m.Due <= m.Sent || endsAtLine {
		return 1
	}

	t := float32(float64(now-m.Sent) / float64(m.Due-m.Sent))
	if route.blocked { // a cut link drops a message halfway through its delay, so it must reach the line by then
		t *= 2
	}
	return min(max(t, 0), 1)
}
