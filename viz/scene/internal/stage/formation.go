package stage

import (
	"cmp"
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// A formation is the pattern in which the servers of a region stand: a ring, or two staggered rows. It has a point in a
// unit square for each slot. The span is the size to which that square is stretched, so it is measured between the
// middles of the outermost servers.

// formationKind is the pattern of a formation. In both kinds, the slots run clockwise.
type formationKind uint8

const (
	asRing formationKind = iota
	asRows               // two staggered rows, for flat islands
)

// formations has the points of the servers in a square of side 1 around the origin. formations[5][asRing] are those
// of five servers on a ring. Two servers form a row for asRing, and a column for asRows.
var formations = func() (all [raft.MaxServers + 1][2][]draw.Point) {
	all[1] = [2][]draw.Point{asRing: {{}}, asRows: {{}}}
	all[2] = [2][]draw.Point{asRing: {{X: -0.5}, {X: 0.5}}, asRows: {{Y: -0.5}, {Y: 0.5}}}
	for n := 3; n < len(all); n++ {
		all[n][asRing] = ring(n)
		all[n][asRows] = staggeredRows(n)
	}
	return all
}()

// ring places n points on a circle, and stretches them to fill the square.
func ring(n int) []draw.Point {
	points := make([]draw.Point, n)
	var right, bottom float32
	for i := range points {
		points[i] = plane.Polar(draw.Point{}, 1, float64(i)/float64(n))
		right = max(right, points[i].X)
		bottom = max(bottom, points[i].Y)
	}
	for i, p := range points {
		// The first point is at the top, where y is -1. Map the extremes to -0.5 and 0.5.
		points[i] = draw.Point{X: p.X / right / 2, Y: (p.Y+1)/(bottom+1) - 0.5}
	}
	return points
}

// staggeredRows places n points in n columns. The upper row has the even columns, and the lower row returns on
// the odd ones.
func staggeredRows(n int) []draw.Point {
	points := make([]draw.Point, n)
	for i := range points {
		column := 2 * i
		if column >= n {
			column = 2*(n-i) - 1
		}
		points[i] = draw.Point{X: float32(column)/float32(n-1) - 0.5, Y: float32(column%2) - 0.5}
	}
	return points
}

// spanOf returns the width and the height over which the middles of n servers of radius r spread. In a large
// box, they stay near each other.
func spanOf(n int, box draw.Rect, r float32) draw.Point {
	const maxAspect = 0.85                     // the height is at most this share of the largest width
	const baseWidth, widthPerServer = 1.4, 1.7 // in radii
	widest := r * (baseWidth + widthPerServer*float32(n))
	return draw.Point{X: plane.Clamp(box.W-2*r, 0, widest), Y: plane.Clamp(box.H-2*r, 0, widest*maxAspect)}
}

// keepsDistance reports whether the points of a formation keep a distance when they spread over a span.
func keepsDistance(formation []draw.Point, span draw.Point, distance float32) bool {
	n := len(formation)
	for i, p := range formation {
		// The nearest servers are the next two, and the one opposite in the other row.
		for _, k := range [...]int{i + 1, i + 2, n - 1 - i, n - i} {
			if k <= i || k >= n {
				continue
			}
			x := (p.X - formation[k].X) * span.X
			y := (p.Y - formation[k].Y) * span.Y
			if x*x+y*y < distance*distance {
				return false
			}
		}
	}
	return true
}

// unitPoints has a point of a formation for each server, in the order of Geometry.servers. The elements for the servers
// of other regions are zero.
type unitPoints [raft.MaxServers]draw.Point

// pointsOnRing gives out the slots of a formation that has all servers. A figure or a lesson may fix a server's slot.
// Any other server follows its predecessor.
func pointsOnRing(servers serverPlaces, fixed map[raft.ID]int, formation []draw.Point) (points unitPoints) {
	next := 0
	for i := range servers {
		if slot, ok := fixed[servers[i].id]; ok {
			next = slot
		}
		points[i] = formation[next%len(formation)]
		next++
	}
	return points
}

// tolerance is the difference below which two coordinates or distances count as equal, so that all processors choose
// the same places.
const tolerance = 1e-4

// pointsOnIsland gives out the slots of an island's formation. When a partition begins, the servers of its side should
// move as little as possible, and not cross each other, so that the eye can follow them. So it turns the formation
// upside down if they then have less far to move from the ring.
func pointsOnIsland(all serverPlaces, side serverSet, formation []draw.Point) unitPoints {
	const keepY, flipY = 1, -1
	unflipped, unflippedTravel := pointsInOrder(all, side, formation, keepY)
	flipped, flippedTravel := pointsInOrder(all, side, formation, flipY)
	if flippedTravel < unflippedTravel-tolerance {
		return flipped
	}
	return unflipped
}

// pointsInOrder gives the servers of a side the order from left to right that they have on the ring. The
// formation's y coordinates are multiplied by flip. travel is the sum of the squared distances that they move.
func pointsInOrder(all serverPlaces, side serverSet, formation []draw.Point, flip float32) (points unitPoints, travel float32) {
	ring := formations[len(all)][asRing]
	servers := make([]int, 0, raft.MaxServers) // their positions in all
	for i := range all {
		if side.has(all[i].id) {
			servers = append(servers, i)
		}
	}

	island := make([]draw.Point, 0, raft.MaxServers)
	for _, p := range formation {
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
		points[server] = island[i]
		distance := plane.Distance(ring[server], island[i])
		travel += distance * distance
	}
	return points, travel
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
