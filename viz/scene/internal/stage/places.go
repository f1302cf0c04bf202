package stage

import (
	"cmp"
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// In a figure, in a task in turns and in most lessons, each server keeps its place on the ring. A reader can then
// compare the pictures of a series, and a button stays under the pointer. So a partition cannot move the servers to
// islands. Instead, a dashed line, the enclosure, runs around each side that has at most half of the servers.
//
// The geometry then has a single side with all servers, and each server's field group has its real side.

// places returns the fixed places of a figure or of a lesson. Without them, servers stand in the order of their IDs. A
// place is a position on the ring, counted from 0.
func (in *In) places() map[raft.ID]int {
	if in.isFigure() {
		return in.Places
	}
	return in.Focus.Places
}

// keepsPlaces reports whether a partition moves no server. That holds with fixed places, in a task that the user solves
// move by move (InTurns), and when the servers have buttons below them (ButtonRoom).
func (in *In) keepsPlaces() bool { return len(in.places()) > 0 || in.InTurns || in.ButtonRoom > 0 }

// fixPlaces joins the sides to one ring that has all places. Each server remembers its side as its group. stage.arrange
// calls it after findSides, whose sides it replaces, and before it computes any position.
func (g *Geometry) fixPlaces(places map[raft.ID]int) {
	ring := side{servers: len(g.servers)}
	for i := range g.servers {
		p := &g.servers[i]
		p.group = g.sides[p.side].set
		p.side = 0
		ring.set |= p.group
	}
	for i := range g.clients {
		g.clients[i].side = noSide
	}
	// The ring also has room for the places of servers that are not in this picture.
	for _, place := range places {
		ring.servers = max(ring.servers, place+1)
	}
	g.sides = append(g.sides[:0], ring)
}

// enclosure is the line of a partition around some servers.
type enclosure struct {
	side    serverSet // the servers of its side of the partition
	inside  serverSet // the servers inside the line: the whole side, or one of its servers
	line    [outlineCorners]draw.Point
	preview bool // the partition would result from a drop of the held server
}

// findEnclosures finds the line around each group that has at most half of the servers. If that line would run through
// another server, each server of the group gets its own.
func (st *stage) findEnclosures(g *Geometry) {
	g.enclosures = g.enclosures[:0]
	radius := st.enclosureRadius(g)
	for _, first := range g.servers {
		group := first.group
		// Each group is handled once, at its lowest ID. Without fixPlaces all groups are empty, and none has a first.
		isFirstOfGroup := group.first() == first.id
		if !isFirstOfGroup || 2*group.size() > len(g.servers) {
			continue
		}

		withMargin := g.outline(group, radius+g.Radius/2)
		isInTheWay := func(s serverPlace) bool { return !group.has(s.id) && plane.InPolygon(s.home, withMargin[:]) }
		if !slices.ContainsFunc(g.servers, isInTheWay) {
			g.enclosures = append(g.enclosures, enclosure{side: group, inside: group, line: g.outline(group, radius)})
			continue
		}
		for _, s := range g.servers {
			if own := setOf(s.id); group.has(s.id) {
				g.enclosures = append(g.enclosures, enclosure{side: group, inside: own, line: g.outline(own, radius)})
			}
		}
	}
}

// enclosureRadius returns the distance from the middle of a server to its enclosure. It leaves room for the ring that
// the server gets when the caption is about it.
func (st *stage) enclosureRadius(g *Geometry) float32 {
	return g.Radius + st.subjectGap(g.Radius) + max(g.Radius*0.13, 4)
}

// enclosureOf returns the enclosure around a server, or nil.
func (g *Geometry) enclosureOf(id raft.ID) *enclosure {
	for i := range g.enclosures {
		if g.enclosures[i].inside.has(id) {
			return &g.enclosures[i]
		}
	}
	return nil
}

// enclosureCrossing returns the distance after which a path between two servers meets the line of a partition. ok is
// false if they are on the same side, or if an end is a client.
func (g *Geometry) enclosureCrossing(route *path, from, to raft.ID) (distance float32, ok bool) {
	const bisections = 10
	a, b := g.server(from), g.server(to)
	if a == nil || b == nil || a.group == b.group {
		return 0, false
	}

	// e is not nil, because only one of two groups can have more than half of the servers.
	e := cmp.Or(g.enclosureOf(from), g.enclosureOf(to))

	// Find the crossing by bisection. The path is on the sender's side of the line at before, and past it at after.
	before, after := float32(0), route.length
	for range bisections {
		middle := (before + after) / 2
		if plane.InPolygon(route.at(middle), e.line[:]) == e.inside.has(from) {
			before = middle
		} else {
			after = middle
		}
	}

	return after, true
}

// drawEnclosures fills each enclosure with the tint of its side, and draws its line.
func (st *stage) drawEnclosures(g *Geometry) {
	if len(g.enclosures) == 0 {
		return
	}
	st.List.Clip(draw.Rect{}) // the line of the highest server is above the stage
	for i := range g.enclosures {
		e := &g.enclosures[i]
		_, tint := st.islandColors(st.majorityOf(&side{set: e.side}, e.preview).canCommit)
		st.List.Polygon(tint.Fade(groundOpacity), e.line[:]...)
		st.drawPartitionLine(1, append(e.line[:], e.line[0])...)
	}
	st.List.Clip(g.Area)
}

// addEnclosureHeadings gives each enclosure its heading, and each enclosed side its node.
func (st *stage) addEnclosureHeadings(g *Geometry) {
	for i := range g.enclosures {
		e := &g.enclosures[i]
		part := side{set: e.side}
		verdict := st.majorityOf(&part, e.preview)
		// A side may have an enclosure for each server. Only that of its first server adds the node for a screen
		// reader.
		if first := g.server(e.side.first()); e.inside.has(first.id) {
			st.addSideNode(g, &part, st.spokenHeading(verdict), plane.SquareWithin(first.at, 2*st.enclosureRadius(g), g.Area))
		}
		if st.showsMajorities() {
			st.addEnclosureHeading(g, e, verdict)
		} else if st.in.Asking {
			st.addEnclosureHeading(g, e, cutOff)
		}
	}
}

// addEnclosureHeading writes a heading beside an enclosure: in one line, or else in two, or else only its count.
func (st *stage) addEnclosureHeading(g *Geometry, e *enclosure, verdict majority) {
	h := heading{size: st.discFontSize(g.Radius), patchColor: st.Theme.Background}
	h.color, _ = st.islandColors(verdict.canCommit)
	for _, lines := range [...][2]string{{verdict.heading}, {verdict.title, verdict.count}, {verdict.count}} {
		h.lines = lines
		h.rect = st.placeBeside(g, e, st.headingSize(&h))
		if !h.rect.Empty() {
			st.addHeading(g, h)
			return
		}
	}
}

// placeBeside returns a free rectangle of a size at the line of an enclosure, or an empty one. It is as far as
// possible from the other servers, so that it does not seem to belong to them.
func (st *stage) placeBeside(g *Geometry, e *enclosure, size draw.Rect) (best draw.Rect) {
	var bestDistance float32
	for i, corner := range e.line {
		// The i-th point of an outline lies in this direction. The rectangle moves outwards by half of its size and 2
		// points. The factor 3 makes that the full shift on both axes, unless the direction is close to one axis.
		outwards := plane.Polar(draw.Point{}, 1, float64(i)/outlineCorners)
		at := draw.Point{
			X: corner.X + plane.Clamp(3*outwards.X, -1, 1)*(size.W/2+2),
			Y: corner.Y + plane.Clamp(3*outwards.Y, -1, 1)*(size.H/2+2),
		}
		r := plane.CentredWithin(size, at, g.Area)

		distance := g.Area.W + g.Area.H
		for _, s := range g.servers {
			if !e.inside.has(s.id) {
				distance = min(distance, plane.Distance(r.Center(), s.at))
			}
		}
		if distance > bestDistance && st.hasRoomForHeading(g, r) {
			best, bestDistance = r, distance
		}
	}
	return best
}

// hasRoomForHeading reports whether r is clear of servers, buttons, texts and enclosures.
func (st *stage) hasRoomForHeading(g *Geometry, r draw.Rect) bool {
	onButtons := slices.ContainsFunc(g.servers, func(s serverPlace) bool { return plane.Overlap(s.buttons, r) })
	onServer := g.coversServer(r.Inset(-st.subjectGap(g.Radius)), raft.None)
	return !onButtons && !onServer && st.IsFree(r.Inset(-headingPadding)) && !g.meetsEnclosure(r)
}

// meetsEnclosure reports whether the line or the inside of an enclosure has a point in r.
func (g *Geometry) meetsEnclosure(r draw.Rect) bool {
	for i := range g.enclosures {
		line := g.enclosures[i].line[:]
		for k, p := range line {
			if plane.SegmentMeets(p, line[(k+1)%len(line)], r) {
				return true
			}
		}
		if plane.InPolygon(r.Center(), line) {
			return true
		}
	}
	return false
}
