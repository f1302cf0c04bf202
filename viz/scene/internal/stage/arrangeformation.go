package stage

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// A formation is the pattern in which the servers of one side of the network stand: a ring, or two staggered rows.
// It gives their places in a unit square, which is then stretched over the available box. The servers are as large
// as they can be while messages still have room between them.
//
// A side is one group of a partition, or the whole cluster if there is none. The span is the size to which the unit
// square is stretched, so it is measured between the middles of the outermost servers.

// The kinds of formations. In both, the places run clockwise.
const (
	asRing = iota
	asRows // two staggered rows, for flat islands
)

// formations has the places of the servers in a square of side 1 around the origin. formations[5][asRing] are those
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

// largestRadius returns the largest radius of the servers, up to maxRadius, at which a formation in box leaves room for
// messages between neighbours.
func (a *arranger) largestRadius(formation []draw.Point, box draw.Rect, maxRadius float32) float32 {
	const bisections = 8
	fits := func(r float32) bool {
		return keepsDistance(formation, spanOf(len(formation), box, r), a.minDistance(r))
	}
	low := float32(1)
	high := max(min(maxRadius, box.W/2, box.H/2), 1)
	if fits(high) {
		return high
	}

	for range bisections {
		if r := (low + high) / 2; fits(r) {
			low = r
		} else {
			high = r
		}
	}
	return low
}

// minDistance returns the least distance between the middles of servers of radius r. Small and numerous servers
// are closer together, so that their names stay legible.
func (a *arranger) minDistance(r float32) float32 {
	const touching, maxGap = 2.1, 1.1 // in radii; discs at a distance of 2 would touch
	// The gap is maxGap for up to five servers, and shrinks with more. A figure may have places for absent servers,
	// which count too. sizeFactor shrinks it further for a radius below about 45 at scale 1.
	gapInRadii := min(5.5/float32(max(len(a.servers), len(a.in.Places))), maxGap)
	sizeFactor := min(0.3+r/a.Pt(64), 1)
	return r * (touching + gapInRadii*sizeFactor)
}

// keepsDistance reports whether the places of a formation keep a distance when they spread over a span.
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
