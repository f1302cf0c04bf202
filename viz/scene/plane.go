package scene

import (
	"math"
	"slices"

	"raftarium/viz/draw"
)

// within reports whether p is inside a polygon. It counts the edges to the right of p.
func within(p draw.Point, polygon []draw.Point) bool {
	in := false
	for i, a := range polygon {
		b := polygon[(i+1)%len(polygon)]
		if (a.Y > p.Y) != (b.Y > p.Y) && p.X < a.X+(p.Y-a.Y)*(b.X-a.X)/(b.Y-a.Y) {
			in = !in
		}
	}
	return in
}

// cross reports whether the segments ab and cd cross. An end of ab on cd does not count.
func cross(a, b, c, d draw.Point) bool {
	o1, o2 := turns(c, d, a), turns(c, d, b)
	o3, o4 := turns(a, b, c), turns(a, b, d)
	return (o1 > 0) != (o2 > 0) && (o3 > 0) != (o4 > 0)
}

// turns returns a positive number if c is to the right of the line from a to b on the screen.
func turns(a, b, c draw.Point) float32 {
	return (b.X-a.X)*(c.Y-a.Y) - (b.Y-a.Y)*(c.X-a.X)
}

func distance(a, b draw.Point) float32 {
	x, y := b.X-a.X, b.Y-a.Y
	return float32(math.Sqrt(float64(x*x + y*y)))
}

// direction returns the unit vector from a to b. If the points are equal, it points to the right.
func direction(a, b draw.Point) draw.Point {
	l := distance(a, b)
	if l == 0 {
		return draw.Point{X: 1}
	}
	return draw.Point{X: (b.X - a.X) / l, Y: (b.Y - a.Y) / l}
}

// toward returns the point at the distance by from a in the direction of b.
func toward(a, b draw.Point, by float32) draw.Point {
	d := direction(a, b)
	return draw.Point{X: a.X + d.X*by, Y: a.Y + d.Y*by}
}

func mix(a, b draw.Point, t float32) draw.Point {
	return draw.Point{X: a.X + (b.X-a.X)*t, Y: a.Y + (b.Y-a.Y)*t}
}

// hull appends the convex hull of points to dst, clockwise on the screen. It sorts points.
func hull(dst, points []draw.Point) []draw.Point {
	slices.SortFunc(points, func(a, b draw.Point) int {
		if a.X != b.X {
			return int(math.Copysign(1, float64(a.X-b.X)))
		}
		return int(math.Copysign(1, float64(a.Y-b.Y)))
	})
	first := len(dst)
	half := func(p draw.Point, from int) {
		for len(dst)-from >= 2 && turns(dst[len(dst)-2], dst[len(dst)-1], p) <= 0 {
			dst = dst[:len(dst)-1]
		}
		dst = append(dst, p)
	}
	for _, p := range points {
		half(p, first)
	}
	back := len(dst) - 1
	for i := len(points) - 2; i >= 0; i-- {
		half(points[i], back)
	}
	if len(dst)-first > 1 {
		dst = dst[:len(dst)-1] // the last point repeats the first
	}
	return dst
}

// offLine reports whether a line does not run through r.
func offLine(r draw.Rect, line []draw.Point) bool {
	for i := 1; i < len(line); i++ {
		if touches(r, line[i-1], line[i]) {
			return false
		}
	}
	return true
}

// touches reports whether the segment from a to b has a part in r.
func touches(r draw.Rect, a, b draw.Point) bool {
	// Clip the segment to r's edges (Liang and Barsky).
	from, to := float32(0), float32(1)
	for _, e := range [4][2]float32{
		{a.X - b.X, a.X - r.X}, {b.X - a.X, r.X + r.W - a.X},
		{a.Y - b.Y, a.Y - r.Y}, {b.Y - a.Y, r.Y + r.H - a.Y},
	} {
		switch p, q := e[0], e[1]; {
		case p == 0 && q < 0:
			return false
		case p < 0:
			from = max(from, q/p)
		case p > 0:
			to = min(to, q/p)
		}
	}
	return from <= to
}

// outside reports whether r lies outside a closed outline that is larger than r.
func outside(r draw.Rect, outline []draw.Point) bool {
	return !within(r.Center(), outline) && offLine(r, outline)
}
