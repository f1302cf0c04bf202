// Package plane has the geometry of points, lines and rectangles that the views and the panels share. The y axis points down.
package plane

import (
	"math"

	"raftarium/viz/draw"
)

// Within reports whether p is inside a polygon. That is so if a ray from p to the right crosses an odd number of
// edges.
func Within(p draw.Point, polygon []draw.Point) bool {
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

// Cross reports whether the segments ab and cd cross. An end of ab on cd does not count.
func Cross(a, b, c, d draw.Point) bool {
	return onOppositeSides(c, d, a, b) && onOppositeSides(a, b, c, d)
}

// onOppositeSides reports whether the line through a and b separates p from q.
func onOppositeSides(a, b, p, q draw.Point) bool {
	return (crossProduct(a, b, p) > 0) != (crossProduct(a, b, q) > 0)
}

// crossProduct returns a positive number if c is to the right of the line from a to b, as seen on the screen when
// looking from a to b.
func crossProduct(a, b, c draw.Point) float32 {
	return (b.X-a.X)*(c.Y-a.Y) - (b.Y-a.Y)*(c.X-a.X)
}

// Distance returns the distance between two points.
func Distance(a, b draw.Point) float32 {
	x := b.X - a.X
	y := b.Y - a.Y
	return float32(math.Sqrt(float64(x*x + y*y)))
}

// Direction returns the unit vector from a to b. If the points are equal, it points to the right.
func Direction(a, b draw.Point) draw.Point {
	l := Distance(a, b)
	if l == 0 {
		return draw.Point{X: 1}
	}
	return draw.Point{X: (b.X - a.X) / l, Y: (b.Y - a.Y) / l}
}

// Toward returns the point at the distance by from a in the direction of b.
func Toward(a, b draw.Point, by float32) draw.Point {
	d := Direction(a, b)
	return draw.Point{X: a.X + d.X*by, Y: a.Y + d.Y*by}
}

// Mix returns the point at the fraction t of the way from a to b.
func Mix(a, b draw.Point, t float32) draw.Point {
	return draw.Point{X: a.X + (b.X-a.X)*t, Y: a.Y + (b.Y-a.Y)*t}
}

// Shifted moves p by the distance along in the direction of the unit vector d, and by the distance right at a
// right angle to it, clockwise on the screen.
func Shifted(p, d draw.Point, along, right float32) draw.Point {
	return draw.Point{X: p.X + d.X*along - d.Y*right, Y: p.Y + d.Y*along + d.X*right}
}

// Polar returns the point at the distance r from p. turn is a fraction of a circle, clockwise from
// 12 o'clock.
func Polar(p draw.Point, r float32, turn float64) draw.Point {
	sin, cos := math.Sincos(2 * math.Pi * turn)
	return draw.Point{X: p.X + r*float32(sin), Y: p.Y - r*float32(cos)}
}

// Exit returns the distance after which the ray from p along the unit vector d leaves r.
func Exit(p, d draw.Point, r draw.Rect) float32 {
	far := float32(math.MaxFloat32)
	if d.X != 0 {
		far = max((r.X-p.X)/d.X, (r.X+r.W-p.X)/d.X)
	}
	if d.Y != 0 {
		far = min(far, max((r.Y-p.Y)/d.Y, (r.Y+r.H-p.Y)/d.Y))
	}
	return far
}
