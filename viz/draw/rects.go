package draw

// Inside reports whether r is inside area.
func Inside(r, area Rect) bool {
	return r.X >= area.X && r.Y >= area.Y && r.X+r.W <= area.X+area.W && r.Y+r.H <= area.Y+area.H
}

// Overlap reports whether a and b have a non-empty intersection.
func Overlap(a, b Rect) bool { return !a.Intersect(b).Empty() }

// SquareWithin returns a square centred on p, moved if necessary to fit inside area.
func SquareWithin(p Point, side float32, area Rect) Rect {
	return CentredWithin(Rect{W: side, H: side}, p, area)
}

// Square returns a circle's bounding box.
func Square(centre Point, radius float32) Rect {
	return Rect{X: centre.X - radius, Y: centre.Y - radius, W: 2 * radius, H: 2 * radius}
}

// CentredWithin returns r centred on p, moved if necessary to fit inside area. If r is too large, it's aligned with
// area's left or top edge.
func CentredWithin(r Rect, p Point, area Rect) Rect {
	r.X = max(min(p.X-r.W/2, area.X+area.W-r.W), area.X)
	r.Y = max(min(p.Y-r.H/2, area.Y+area.H-r.H), area.Y)
	return r
}

// CutLeft cuts a strip of width w from the left of r and returns it.
func CutLeft(r *Rect, w float32) Rect {
	left := Rect{X: r.X, Y: r.Y, W: min(w, r.W), H: r.H}
	r.X += left.W
	r.W -= left.W
	return left
}

// Clamp limits x to the range [low, high]. If low > high, it returns high.
func Clamp(x, low, high float32) float32 { return min(max(x, low), high) }

// Truncate drops a length's fractional part, because edges that fall mid-pixel look blurry.
func Truncate(x float32) float32 { return float32(int(x)) }

// SegmentMeets reports whether the segment from a to b intersects r.
func SegmentMeets(a, b Point, r Rect) bool {
	if r.Contains(a) {
		return true
	}
	// A segment that enters r either crosses a diagonal or ends inside r.
	right, bottom := r.X+r.W, r.Y+r.H
	falling := SegmentsCross(a, b, Point{X: r.X, Y: r.Y}, Point{X: right, Y: bottom})
	rising := SegmentsCross(a, b, Point{X: r.X, Y: bottom}, Point{X: right, Y: r.Y})
	return falling || rising || r.Contains(b)
}
