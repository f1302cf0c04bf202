package stage

import (
	"cmp"
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// When a partition begins, the servers of each side move from the ring to a rectangle of their own, called an island.
// They should move as little as possible, and not cross each other, so that the eye can follow them. This file chooses
// their places on an island. All coordinates are those of a formation, a pattern of places that fills a unit square.

// tolerance is the difference below which two coordinates or distances count as equal, so that all processors choose
// the same places.
const tolerance = 1e-4

// placesOnIsland returns the places of the servers of one side of a partition, in the order of Geometry.servers. It
// turns the island's formation upside down if the servers then have less far to move.
func (g *Geometry) placesOnIsland(side int) [raft.MaxServers]draw.Point {
	const keepY, flipY = 1, -1
	unflipped, unflippedTravel := g.placesInOrder(side, keepY)
	flipped, flippedTravel := g.placesInOrder(side, flipY)
	if flippedTravel < unflippedTravel-tolerance {
		return flipped
	}
	return unflipped
}

// placesInOrder gives the servers of a side the order from left to right that they have on the ring. The
// formation's y coordinates are multiplied by flip. travel is the sum of the squared distances that they move.
func (g *Geometry) placesInOrder(side int, flip float32) (places [raft.MaxServers]draw.Point, travel float32) {
	own := &g.sides[side]
	ring := formations[len(g.servers)][asRing]
	servers := make([]int, 0, raft.MaxServers) // their positions in g.servers
	for i := range g.servers {
		if g.servers[i].side == side {
			servers = append(servers, i)
		}
	}

	island := make([]draw.Point, 0, raft.MaxServers)
	for _, p := range formations[own.servers][own.formation] {
		island = append(island, draw.Point{X: p.X, Y: p.Y * flip})
	}
	// After both sorts, servers[i] gets the place island[i].
	slices.SortFunc(servers, func(a, b int) int { return fromLeft(ring[a], ring[b]) })
	slices.SortFunc(island, fromLeft)

	// Two servers that stand above each other, before or afterwards, keep their order from the top.
	for i := 1; i < len(servers); i++ {
		first, second := ring[servers[i-1]], ring[servers[i]]
		inColumn := aboveEachOther(first, second) || aboveEachOther(island[i-1], island[i])
		reversed := (first.Y-second.Y)*(island[i-1].Y-island[i].Y) < -tolerance
		if inColumn && reversed {
			servers[i-1], servers[i] = servers[i], servers[i-1]
		}
	}

	for i, server := range servers {
		places[server] = island[i]
		distance := plane.Distance(ring[server], island[i])
		travel += distance * distance
	}
	return places, travel
}

// aboveEachOther reports whether two points have the same x coordinate.
func aboveEachOther(a, b draw.Point) bool { return max(a.X-b.X, b.X-a.X) < tolerance }

// fromLeft orders points from left to right, and then from the top.
func fromLeft(a, b draw.Point) int {
	if aboveEachOther(a, b) {
		return cmp.Compare(a.Y, b.Y)
	}
	return cmp.Compare(a.X, b.X)
}
