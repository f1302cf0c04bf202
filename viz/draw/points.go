package draw

import "math"

// This file provides the 2D geometry helpers that views and panels share. The y axis points down.

// InPolygon reports whether p is inside polygon. It casts a ray to the right and checks for an odd number of edge
// crossings.
func InPolygon(p Point, polygon []Point) bool {
	in := false
	for i, a := range polygon {
		b := polygon[(i+1)%len(polygon)]
		spansY := (a.Y > p.Y) != (b.Y > p.Y)
		if spansY && p.X < a.X+(p.Y-a.Y)*(b.X-a.X)/(b.Y-a.Y) {
			in = !in
		}
	}
	return in
}

// SegmentsCross reports whether the segments ab and cd cross. If they only touch, the result can go either way.
func SegmentsCross(a, b, c, d Point) bool {
	return onOppositeSides(c, d, a, b) && onOppositeSides(a, b, c, d)
}

// onOppositeSides reports whether the line through a and b separates p from q.
func onOppositeSides(a, b, p, q Point) bool {
	return (crossProduct(a, b, p) > 0) != (crossProduct(a, b, q) > 0)
}

// crossProduct returns a positive number if c is to the right of the line from a to b, as seen on the screen when
// looking from a to b.
func crossProduct(a, b, c Point) float32 {
	return (b.X-a.X)*(c.Y-a.Y) - (b.Y-a.Y)*(c.X-a.X)
}

// Distance returns the distance between two points.
func Distance(a, b Point) float32 {
	x := b.X - a.X
	y := b.Y - a.Y
	return float32(math.Sqrt(float64(x*x + y*y)))
}

// Direction returns the unit vector from a to b. If the points are equal, it points to the right.
func Direction(a, b Point) Point {
	l := Distance(a, b)
	if l == 0 {
		return Point{X: 1}
	}
	return Point{X: (b.X - a.X) / l, Y: (b.Y - a.Y) / l}
}

// Toward returns a, moved by distance in the direction of b.
func Toward(a, b Point, distance float32) Point {
	d := Direction(a, b)
	return Point{X: a.X + d.X*distance, Y: a.Y + d.Y*distance}
}

// Mix interpolates linearly between a (t = 0) and b (t = 1).
func Mix(a, b Point, t float32) Point {
	return Point{X: a.X + (b.X-a.X)*t, Y: a.Y + (b.Y-a.Y)*t}
}

// Shifted returns p moved by two offsets: along, in the direction of the unit vector d, and right, 90° clockwise from d
// on the screen.
func Shifted(p, d Point, along, right float32) Point {
	return Point{X: p.X + d.X*along - d.Y*right, Y: p.Y + d.Y*along + d.X*right}
}

// Polar returns the point at distance r from p. turn is the angle as a fraction of a full circle, clockwise from 12
// o'clock.
func Polar(p Point, r float32, turn float64) Point {
	sin, cos := math.Sincos(2 * math.Pi * turn)
	return Point{X: p.X + r*float32(sin), Y: p.Y - r*float32(cos)}
}

// ExitDistance returns how far a ray from p travels along the unit vector d before it leaves r.
func ExitDistance(p, d Point, r Rect) float32 {
	far := float32(math.MaxFloat32)
	if d.X != 0 {
		far = max((r.X-p.X)/d.X, (r.X+r.W-p.X)/d.X)
	}
	if d.Y != 0 {
		far = min(far, max((r.Y-p.Y)/d.Y, (r.Y+r.H-p.Y)/d.Y))
	}
	return far
}
