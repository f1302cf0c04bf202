package stage

import (
	"math"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// Gestures find their targets with the methods in this file.

// ThingAt returns the server or the client at a point, or the zero Thing. Unlike the tree, it ignores
// the messages that pass above them.
func (g *Geometry) ThingAt(p draw.Point) thing.Thing {
	for _, s := range g.servers {
		if plane.Distance(p, s.at) <= g.outlineRadius() {
			return thing.OfServer(s.id)
		}
	}
	for _, c := range g.clients {
		if c.rect.Contains(p) && !c.counted {
			return thing.OfClient(c.id)
		}
	}
	return thing.Thing{}
}

// OutsideRing reports whether a server that is dropped at a point gets its own island. The point may be
// outside the stage, because a phone has little room around the ring. A partition has no ring.
func (g *Geometry) OutsideRing(p draw.Point) bool {
	if !g.hasRing() {
		return false
	}
	ring := g.outline(g.sides[0].set, g.outlineRadius())
	return !plane.Within(p, ring[:])
}

func (g *Geometry) hasRing() bool { return len(g.sides) == 1 && len(g.servers) > 1 }

// outlineRadius returns the distance from the middle of a server to the outline around it.
func (g *Geometry) outlineRadius() float32 { return g.Radius + max(g.Radius*0.16, 6) }

// outlineCorners is the number of points of an outline.
const outlineCorners = 60

// outline returns the line of a rubber band around the resting places of a set of servers, at a distance
// from their middles.
func (g *Geometry) outline(set serverSet, radius float32) (line [outlineCorners]draw.Point) {
	for i := range line {
		turn := float64(i) / outlineCorners
		way := plane.Polar(draw.Point{}, 1, turn)
		farthest := float32(-math.MaxFloat32)
		for _, s := range g.servers {
			if along := s.home.X*way.X + s.home.Y*way.Y; set.has(s.id) && along > farthest {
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
		for _, t := range g.servers[i+1:] {
			for k := 1; k < len(line) && s.side == t.side; k++ {
				if plane.Cross(s.at, t.at, line[k-1], line[k]) {
					links = append(links, [2]raft.ID{s.id, t.id})
					break
				}
			}
		}
	}
	return links
}

// Enclosed returns the servers whose middles are inside a closed line.
func (g *Geometry) Enclosed(polygon []draw.Point) []raft.ID {
	var out []raft.ID
	for _, s := range g.servers {
		if plane.Within(s.at, polygon) {
			out = append(out, s.id)
		}
	}
	return out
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

// SideAt returns the position in Sides of the island at a point, or -1.
func (g *Geometry) SideAt(p draw.Point) int {
	for i := range g.sides {
		if g.partitioned() && g.sides[i].rect.Contains(p) {
			return i
		}
	}
	return noSide
}
