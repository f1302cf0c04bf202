package stage

import (
	"cmp"
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// A partition moves the servers as little as it can, so that the eye can follow them. This file chooses their
// places on an island.

// rounding is the difference below which two coordinates or ways of a formation count as equal, so that all
// machines choose the same places.
const rounding = 1e-4

// placesOnIsland is placesOn for a side of a partition. It turns the formation upside down if that shortens the
// ways from the ring.
func (g *Geometry) placesOnIsland(side int) [raft.MaxServers]draw.Point {
	upright, uprightWays := g.placesInOrder(side, 1)
	turned, turnedWays := g.placesInOrder(side, -1)
	if turnedWays < uprightWays-rounding {
		return turned
	}
	return upright
}

// placesInOrder gives the servers of a side the order from left to right that they have on the ring. The
// formation's y coordinates are multiplied by flip. ways is the sum of the squared distances from the ring.
func (g *Geometry) placesInOrder(side int, flip float32) (places [raft.MaxServers]draw.Point, ways float32) {
	d := &g.sides[side]
	ring := formations[len(g.servers)][asRing]
	servers := make([]int, 0, raft.MaxServers) // their positions in g.servers
	for i := range g.servers {
		if g.servers[i].side == side {
			servers = append(servers, i)
		}
	}
	island := make([]draw.Point, 0, raft.MaxServers)
	for _, p := range formations[d.servers][d.formation] {
		island = append(island, draw.Point{X: p.X, Y: p.Y * flip})
	}
	slices.SortFunc(servers, func(a, b int) int { return fromLeft(ring[a], ring[b]) })
	slices.SortFunc(island, fromLeft)

	// Two servers that stand above each other, before or afterwards, keep their order from the top.
	for i := 1; i < len(servers); i++ {
		first, second := ring[servers[i-1]], ring[servers[i]]
		inColumn := aboveEachOther(first, second) || aboveEachOther(island[i-1], island[i])
		reversed := (first.Y-second.Y)*(island[i-1].Y-island[i].Y) < -rounding
		if inColumn && reversed {
			servers[i-1], servers[i] = servers[i], servers[i-1]
		}
	}

	for i, server := range servers {
		places[server] = island[i]
		way := plane.Distance(ring[server], island[i])
		ways += way * way
	}
	return places, ways
}

func aboveEachOther(a, b draw.Point) bool { return max(a.X-b.X, b.X-a.X) < rounding }

// fromLeft orders points from left to right, and then from the top.
func fromLeft(a, b draw.Point) int {
	if aboveEachOther(a, b) {
		return cmp.Compare(a.Y, b.Y)
	}
	return cmp.Compare(a.X, b.X)
}
