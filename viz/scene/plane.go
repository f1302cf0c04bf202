package scene

import (
	"math"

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

// shifted moves p along the unit vector d, and to the right of it.
func shifted(p, d draw.Point, along, right float32) draw.Point {
	return draw.Point{X: p.X + d.X*along - d.Y*right, Y: p.Y + d.Y*along + d.X*right}
}

// polar returns the point at the distance r from p. turn is a fraction of a circle, clockwise from
// 12 o'clock.
func polar(p draw.Point, r float32, turn float64) draw.Point {
	sin, cos := math.Sincos(2 * math.Pi * turn)
	return draw.Point{X: p.X + r*float32(sin), Y: p.Y - r*float32(cos)}
}

// exit returns the distance after which the ray from p along the unit vector d leaves r.
func exit(p, d draw.Point, r draw.Rect) float32 {
	far := float32(math.MaxFloat32)
	if d.X != 0 {
		far = max((r.X-p.X)/d.X, (r.X+r.W-p.X)/d.X)
	}
	if d.Y != 0 {
		far = min(far, max((r.Y-p.Y)/d.Y, (r.Y+r.H-p.Y)/d.Y))
	}
	return far
}
