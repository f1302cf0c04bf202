package stage

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// A formation arranges a region's servers in a ring or in two staggered rows, with one point per slot in a unit square.
// Its span is the size that the square is stretched to, measured between the centres of the outermost servers.

// formationKind is a formation's shape. Slots run clockwise in both.
type formationKind uint8

const (
	asRing formationKind = iota
	asRows               // two staggered rows, for flat islands
)

// formations holds server positions in a unit square centred on the origin, indexed by count and kind:
// formations[5][asRing] is five servers on a ring. As a special case, two servers form a row for asRing and a column
// for asRows.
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
		points[i] = draw.Polar(draw.Point{}, 1, float64(i)/float64(n))
		right = max(right, points[i].X)
		bottom = max(bottom, points[i].Y)
	}
	for i, p := range points {
		// The first point is at the top, where y is -1. Map the extremes to -0.5 and 0.5.
		points[i] = draw.Point{X: p.X / right / 2, Y: (p.Y+1)/(bottom+1) - 0.5}
	}
	return points
}

// staggeredRows places n points in n columns. The upper row runs rightwards along the even columns, and the lower row
// comes back along the odd ones.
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

// spanOf returns the span for n servers of radius r in box. It's capped so that they stay close together in a large
// box.
func spanOf(n int, box draw.Rect, r float32) draw.Point {
	const maxAspect = 0.85                     // maximum height, as a fraction of the maximum width
	const baseWidth, widthPerServer = 1.4, 1.7 // in radii
	widest := r * (baseWidth + widthPerServer*float32(n))
	return draw.Point{X: draw.Clamp(box.W-2*r, 0, widest), Y: draw.Clamp(box.H-2*r, 0, widest*maxAspect)}
}

// keepsDistance reports whether a formation's points are at least distance apart when stretched to span.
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

// unitPoints holds each server's formation point, indexed like Geometry.servers. Entries for servers in other regions
// are zero.
type unitPoints [raft.MaxServers]draw.Point

// pointsOnRing assigns slots when all servers share one formation. A figure or lesson may pin a server to a slot, and
// any other server takes the slot after its predecessor's.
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
// the same layout.
const tolerance = 1e-4

// pointsOnIsland assigns the slots in an island's formation. When a partition starts, servers should move as little as
// possible and not cross, so that they're easy to follow. The formation is flipped upside down if that shortens their
// moves from the ring.
func pointsOnIsland(all serverPlaces, side script.ServerSet, formation []draw.Point) unitPoints {
	const keepY, flipY = 1, -1
	unflipped, unflippedTravel := pointsInOrder(all, side, formation, keepY)
	flipped, flippedTravel := pointsInOrder(all, side, formation, flipY)
	if flippedTravel < unflippedTravel-tolerance {
		return flipped
	}
	return unflipped
}

// pointsInOrder assigns slots so that a side's servers keep their left-to-right order from the ring. The formation's y
// coordinates are multiplied by flip. travel is the sum of the squared distances moved.
func pointsInOrder(all serverPlaces, side script.ServerSet, formation []draw.Point, flip float32) (points unitPoints, travel float32) {
	ring := formations[len(all)][asRing]
	servers := make([]int, 0, raft.MaxServers) // indexes into all
	for i := range all {
		if side.Has(all[i].id) {
			servers = append(servers, i)
		}
	}

	island := make([]draw.Point, 0, raft.MaxServers)
	for _, p := range formation {
		island = append(island, draw.Point{X: p.X, Y: p.Y * flip})
	}
	// After both sorts, servers[i] goes to island[i].
	slices.SortFunc(servers, func(a, b int) int { return compareLeftToRight(ring[a], ring[b]) })
	slices.SortFunc(island, compareLeftToRight)

	// Servers that share a column, before or after the move, keep their vertical order.
	for i := 1; i < len(servers); i++ {
		first, second := ring[servers[i-1]], ring[servers[i]]
		inColumn := sameColumn(first, second) || sameColumn(island[i-1], island[i])
		reversed := (first.Y-second.Y)*(island[i-1].Y-island[i].Y) < -tolerance
		if inColumn && reversed {
			servers[i-1], servers[i] = servers[i], servers[i-1]
		}
	}

	for i, server := range servers {
		points[server] = island[i]
		distance := draw.Distance(ring[server], island[i])
		travel += distance * distance
	}
	return points, travel
}

// sameColumn reports whether a and b have the same x coordinate, within tolerance.
func sameColumn(a, b draw.Point) bool { return max(a.X-b.X, b.X-a.X) < tolerance }

// compareLeftToRight orders points from left to right, then top to bottom.
func compareLeftToRight(a, b draw.Point) int {
	if sameColumn(a, b) {
		return cmp.Compare(a.Y, b.Y)
	}
	return cmp.Compare(a.X, b.X)
}
