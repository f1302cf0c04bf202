package plane

import "raftarium/viz/draw"

// Inside reports whether r is inside area.
func Inside(r, area draw.Rect) bool {
	return r.X >= area.X && r.Y >= area.Y && r.X+r.W <= area.X+area.W && r.Y+r.H <= area.Y+area.H
}

// Overlap reports whether two rectangles have a common area.
func Overlap(a, b draw.Rect) bool { return !a.Intersect(b).Empty() }

// Around returns a square with its middle at p. It moves the square into area.
func Around(p draw.Point, side float32, area draw.Rect) draw.Rect {
	return Centred(draw.Rect{W: side, H: side}, p, area)
}

// Square returns the square around a circle.
func Square(middle draw.Point, radius float32) draw.Rect {
	return draw.Rect{X: middle.X - radius, Y: middle.Y - radius, W: 2 * radius, H: 2 * radius}
}

// Centred returns r with its middle at p. If r then sticks out of area, it is moved back in. An r that is larger
// than area begins at its left or top edge.
func Centred(r draw.Rect, p draw.Point, area draw.Rect) draw.Rect {
	r.X = max(min(p.X-r.W/2, area.X+area.W-r.W), area.X)
	r.Y = max(min(p.Y-r.H/2, area.Y+area.H-r.H), area.Y)
	return r
}

// CutLeft cuts a strip of width w from the left of r and returns it.
func CutLeft(r *draw.Rect, w float32) draw.Rect {
	left := draw.Rect{X: r.X, Y: r.Y, W: min(w, r.W), H: r.H}
	r.X += left.W
	r.W -= left.W
	return left
}

// Clamp limits x to a range. If the range is empty, high wins.
func Clamp(x, low, high float32) float32 { return min(max(x, low), high) }

// Whole drops the fraction of a length, because an edge between two pixels is blurred.
func Whole(x float32) float32 { return float32(int(x)) }

// Meets reports whether the segment from a to b has a point in r.
func Meets(a, b draw.Point, r draw.Rect) bool {
	if r.Contains(a) {
		return true
	}
	// A segment from outside crosses a diagonal, unless it ends in r.
	right, bottom := r.X+r.W, r.Y+r.H
	falling := Cross(a, b, draw.Point{X: r.X, Y: r.Y}, draw.Point{X: right, Y: bottom})
	rising := Cross(a, b, draw.Point{X: r.X, Y: bottom}, draw.Point{X: right, Y: r.Y})
	return falling || rising || r.Contains(b)
}
