package stage

import (
	"math"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// The methods in this file tell the caller what a gesture of the user refers to: the server that a drag starts on,
// the links that a line crosses, the servers inside a loop, or the island on which a server is dropped. An island
// is the rectangle of one side of a partition.

// ThingAt returns the server or the client at a point, or the zero Thing. Unlike a search in the tree of controls,
// it ignores the messages that pass above them.
func (g *Geometry) ThingAt(p draw.Point) thing.Thing {
	for _, s := range g.servers {
		if plane.Distance(p, s.at) <= g.outlineRadius() {
			return thing.OfServer(s.id)
		}
	}
	for _, c := range g.clients {
		if c.rect.Contains(p) && !c.overflows {
			return thing.OfClient(c.id)
		}
	}
	return thing.Thing{}
}

// OutsideRing reports whether a server that is dropped at a point gets its own island. The point may be outside the
// stage, because a phone has little room around the ring. It is false while the servers are on islands.
func (g *Geometry) OutsideRing(p draw.Point) bool {
	if !g.hasRing() {
		return false
	}
	ring := g.outline(g.sides[0].set, g.outlineRadius())
	return !plane.InPolygon(p, ring[:])
}

// hasRing reports whether several servers stand together on a ring, and not on islands.
func (g *Geometry) hasRing() bool { return len(g.sides) == 1 && len(g.servers) > 1 }

// outlineRadius returns the distance from the middle of a server to the outline around it.
func (g *Geometry) outlineRadius() float32 { return g.Radius + max(g.Radius*0.16, 6) }

// outlineCorners is the number of points of an outline.
const outlineCorners = 60

// outline returns the line of a rubber band around the resting places of a set of servers, at a distance from their
// middles. Point i lies at i/outlineCorners of a turn, clockwise from 12 o'clock. The last point does not repeat the
// first.
func (g *Geometry) outline(set serverSet, radius float32) (line [outlineCorners]draw.Point) {
	for i := range line {
		turn := float64(i) / outlineCorners
		outwards := plane.Polar(draw.Point{}, 1, turn)

		// In each direction, the band touches the server that lies farthest out.
		farthest := float32(-math.MaxFloat32)
		for _, s := range g.servers {
			// along is the dot product: how far the server lies in this direction.
			if along := s.home.X*outwards.X + s.home.Y*outwards.Y; set.has(s.id) && along > farthest {
				farthest = along
				line[i] = plane.Polar(s.home, radius, turn)
			}
		}
	}
	return line
}

// CrossedLinks returns the links between servers of one side that a line crosses, in order of servers.
func (g *Geometry) CrossedLinks(line []draw.Point) (links [][2]raft.ID) {
	for i, s := range g.servers {
		for _, other := range g.servers[i+1:] {
			for k := 1; k < len(line) && s.side == other.side; k++ {
				if plane.SegmentsCross(s.at, other.at, line[k-1], line[k]) {
					links = append(links, [2]raft.ID{s.id, other.id})
					break
				}
			}
		}
	}
	return links
}

// Enclosed returns the servers whose middles are inside a closed line.
func (g *Geometry) Enclosed(polygon []draw.Point) []raft.ID {
	var inside []raft.ID
	for _, s := range g.servers {
		if plane.InPolygon(s.at, polygon) {
			inside = append(inside, s.id)
		}
	}
	return inside
}

// Sides returns the servers and then the clients of each island, or nil without a partition.
func (g *Geometry) Sides() [][]script.Endpoint {
	if !g.partitioned() {
		return nil
	}
	sides := make([][]script.Endpoint, len(g.sides))
	for _, s := range g.servers {
		sides[s.side] = append(sides[s.side], script.Endpoint{Server: s.id})
	}
	for _, c := range g.clients {
		if c.side != noSide {
			sides[c.side] = append(sides[c.side], script.Endpoint{Client: c.id})
		}
	}
	return sides
}

// SideAt returns the position in Sides of the island at a point, or -1 (noSide).
func (g *Geometry) SideAt(p draw.Point) int {
	for i := range g.sides {
		if g.partitioned() && g.sides[i].rect.Contains(p) {
			return i
		}
	}
	return noSide
}
