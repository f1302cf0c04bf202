package paint

import (
	"math"

	"raftarium/viz/draw"
)

// tracer turns shapes into paths, which mesh.fill and stroker.stroke convert to triangles. A path is valid until the
// tracer makes the next one, because they share their memory.
//
// Curves become polygons with so many corners that none is visible. A corner of a shape may appear several times in
// the path, with different normals: the stroke then turns around that point.
type tracer struct {
	path   []pathPoint
	points []pixelPoint // the memory for the result of corners
}

// pathPoint is a point of an outline in device pixels, with its normal. The normal points outwards,
// or to the left of a line. It is longer than one at corners, so that moving each point along its
// normal moves all sides by the same distance.
type pathPoint struct {
	x, y, nx, ny float32
}

// quarters[n] contains n points of a quarter of the unit circle, clockwise from 12 o'clock, without
// its end.
var quarters = func() (q [maxQuarterSteps + 1][]draw.Point) {
	for n := 1; n <= maxQuarterSteps; n++ {
		q[n] = make([]draw.Point, n)
		for i := range n {
			s, c := math.Sincos(math.Pi / 2 * float64(i) / float64(n))
			q[n][i] = draw.Point{X: float32(s), Y: -float32(c)}
		}
	}
	return q
}()

// maxQuarterSteps is the largest number of straight pieces in a quarter of a circle.
const maxQuarterSteps = 48

// areaCorrection[n] is the factor by which a polygon with 4n corners must exceed its circle to have the same
// area. Without it, small dots would look thin.
var areaCorrection = func() (s [maxQuarterSteps + 1]float32) {
	for n := 1; n <= maxQuarterSteps; n++ {
		a := math.Pi / 2 / float64(n)
		s[n] = float32(math.Sqrt(a / math.Sin(a)))
	}
	return s
}()

// stepsFor[r] is the number of steps for a quarter of a circle with a radius of r pixels at which
// no corner is visible.
var stepsFor = func() (steps [256]int) {
	for r := range steps {
		const deviation = 0.08 // the distance, in pixels, by which a straight piece may miss the circle
		n := math.Pi / 4 / math.Acos(1-deviation/math.Max(float64(r), 1))
		steps[r] = min(max(int(math.Round(n)), 2), maxQuarterSteps)
	}
	return steps
}()

// quarterSteps returns the number of straight pieces for a quarter of a circle with a radius of r pixels.
func quarterSteps(r float32) int { return stepsFor[min(max(int(r+0.5), 0), len(stepsFor)-1)] }

// circle returns the path of a circle.
func (t *tracer) circle(x, y, r float32) []pathPoint {
	t.path = t.path[:0]
	n := quarterSteps(r)
	q := quarters[n]
	r *= areaCorrection[n]

	// Each loop adds the same quarter, turned by another right angle.
	for _, p := range q {
		t.path = append(t.path, pathPoint{x + p.X*r, y + p.Y*r, p.X, p.Y})
	}
	for _, p := range q {
		t.path = append(t.path, pathPoint{x - p.Y*r, y + p.X*r, -p.Y, p.X})
	}
	for _, p := range q {
		t.path = append(t.path, pathPoint{x - p.X*r, y - p.Y*r, -p.X, -p.Y})
	}
	for _, p := range q {
		t.path = append(t.path, pathPoint{x + p.Y*r, y - p.X*r, p.Y, -p.X})
	}
	return t.path
}

// arc returns the path of an arc. from and to are fractions of a circle, clockwise from 12
// o'clock.
func (t *tracer) arc(x, y, r, from, to float32) []pathPoint {
	t.path = t.path[:0]
	n := max(int(math.Ceil(float64(to-from)*4*float64(quarterSteps(r)))), 1)
	s, c := math.Sincos(2 * math.Pi * float64(from))
	ds, dc := math.Sincos(2 * math.Pi * float64(to-from) / float64(n))
	for range n + 1 {
		nx, ny := float32(s), -float32(c)
		t.path = append(t.path, pathPoint{x + nx*r, y + ny*r, nx, ny})
		s, c = s*dc+c*ds, c*dc-s*ds // turn by one step, without another call of Sincos
	}
	return t.path
}

// rect returns the path of a rectangle with round corners, clockwise.
func (t *tracer) rect(d pixelRect, r float32) []pathPoint {
	t.path = t.path[:0]
	if r == 0 {
		// Each corner has three points, so that dashes on the sides have square ends.
		t.path = append(t.path,
			pathPoint{d.x1, d.y0, 0, -1}, pathPoint{d.x1, d.y0, 1, -1}, pathPoint{d.x1, d.y0, 1, 0},
			pathPoint{d.x1, d.y1, 1, 0}, pathPoint{d.x1, d.y1, 1, 1}, pathPoint{d.x1, d.y1, 0, 1},
			pathPoint{d.x0, d.y1, 0, 1}, pathPoint{d.x0, d.y1, -1, 1}, pathPoint{d.x0, d.y1, -1, 0},
			pathPoint{d.x0, d.y0, -1, 0}, pathPoint{d.x0, d.y0, -1, -1}, pathPoint{d.x0, d.y0, 0, -1})
		return t.path
	}

	// The corners are quarters of circles around these coordinates. The first is at the top right.
	x0, y0 := d.x0+r, d.y0+r
	x1, y1 := d.x1-r, d.y1-r
	q := quarters[quarterSteps(r)]
	for _, p := range q {
		t.path = append(t.path, pathPoint{x1 + p.X*r, y0 + p.Y*r, p.X, p.Y})
	}
	t.path = append(t.path, pathPoint{d.x1, y0, 1, 0})
	for _, p := range q {
		t.path = append(t.path, pathPoint{x1 - p.Y*r, y1 + p.X*r, -p.Y, p.X})
	}
	t.path = append(t.path, pathPoint{x1, d.y1, 0, 1})
	for _, p := range q {
		t.path = append(t.path, pathPoint{x0 - p.X*r, y1 - p.Y*r, -p.X, -p.Y})
	}
	t.path = append(t.path, pathPoint{d.x0, y1, -1, 0})
	for _, p := range q {
		t.path = append(t.path, pathPoint{x0 + p.Y*r, y0 - p.X*r, p.Y, -p.X})
	}
	t.path = append(t.path, pathPoint{x0, d.y0, 0, -1})
	return t.path
}

// miter returns the normal at a corner between two sides with the normals m and n. A sharper corner has a
// longer normal, up to the length limit.
func miter(mx, my, nx, ny, limit float32) (float32, float32) {
	x, y := mx+nx, my+ny
	// |m+n|² = 2+2cos; the miter is (m+n)/(1+cos).
	k := (x*x + y*y) / 2
	if k < 1e-3 { // the path turns back on itself
		return nx, ny
	}
	x, y = x/k, y/k
	if l := x*x + y*y; l > limit*limit {
		f := limit / float32(math.Sqrt(float64(l)))
		x, y = x*f, y*f
	}
	return x, y
}

// The longest normals at corners. Without a limit, a sharp corner would become a long spike.
const polygonMiterLimit, lineMiterLimit = 3, 2

// leftNormal returns the unit vector that points to the left of the line from p to q.
func leftNormal(p, q pixelPoint) (nx, ny float32) {
	dx, dy := direction(p.x, p.y, q.x, q.y)
	return dy, -dx
}

// corners converts the points of a line or polygon to pixels, and drops each that repeats the one before it. The slice
// is valid until the next call.
func (t *tracer) corners(view *viewport, points []draw.Point) (corners []pixelPoint, bounds pixelRect) {
	t.points = t.points[:0]
	bounds = noBounds
	for _, point := range points {
		p := view.point(point)
		if n := len(t.points); n == 0 || !t.points[n-1].coincides(p) {
			t.points = append(t.points, p)
			bounds = bounds.include(p.x, p.y)
		}
	}
	return t.points, bounds
}

// polygon returns the path of a polygon with at least two corners. Its normals point outwards.
func (t *tracer) polygon(corners []pixelPoint) []pathPoint {
	n := len(corners)
	// The path is closed anyway, so drop a last corner that repeats the first.
	if corners[n-1].coincides(corners[0]) {
		n--
	}

	// The sign of the area tells which side of the outline is outside.
	area := float32(0) // twice the area, negative if the corners run anticlockwise
	for i, p := range corners[:n] {
		q := corners[(i+1)%n]
		area += p.x*q.y - q.x*p.y
	}
	sign := float32(1)
	if area < 0 {
		sign = -1
	}

	// (mx, my) is the normal of the side before a corner, and (nx, ny) that of the side after it.
	t.path = t.path[:0]
	mx, my := leftNormal(corners[n-1], corners[0])
	for i, p := range corners[:n] {
		nx, ny := leftNormal(p, corners[(i+1)%n])
		x, y := miter(mx*sign, my*sign, nx*sign, ny*sign, polygonMiterLimit)
		t.path = append(t.path, pathPoint{p.x, p.y, x, y})
		mx, my = nx, ny
	}
	return t.path
}

// line returns the path of a line through at least two corners, with normals to its left. It rounds a sharp corner if
// s.round is set, and cuts it off otherwise.
func (t *tracer) line(corners []pixelPoint, s *strokeStyle) []pathPoint {
	t.path = t.path[:0]
	n := len(corners)

	// (mx, my) is the normal of the side before a corner, and (nx, ny) that of the side after it.
	mx, my := leftNormal(corners[n-1], corners[0])
	for i, p := range corners {
		nx, ny := leftNormal(p, corners[(i+1)%n])
		before := pathPoint{p.x, p.y, mx, my}
		after := pathPoint{p.x, p.y, nx, ny}
		cos := mx*nx + my*ny // of the angle by which the line turns: 1 is straight on
		switch {
		case !s.closed && i == 0: // an end has only one side
			t.path = append(t.path, after)
		case !s.closed && i == n-1:
			t.path = append(t.path, before)
		case s.round && cos < 0.9: // a turn of more than about 26 degrees
			t.addRoundCorner(after, mx, my)
		case cos < -0.1: // a turn of clearly more than a right angle is cut off
			t.path = append(t.path, before, after)
		case s.dash > 0 && cos < 0.95: // a turn of more than about 18 degrees
			// The corner appears three times, so that each side keeps its own normal and its dashes have square ends.
			x, y := miter(mx, my, nx, ny, lineMiterLimit)
			t.path = append(t.path, before, pathPoint{p.x, p.y, x, y}, after)
		default:
			x, y := miter(mx, my, nx, ny, lineMiterLimit)
			t.path = append(t.path, pathPoint{p.x, p.y, x, y})
		}
		mx, my = nx, ny
	}
	return t.path
}

// addRoundCorner repeats the point p, with normals that turn from (mx, my) to that of p in steps of at most
// 0.4 radians.
func (t *tracer) addRoundCorner(p pathPoint, mx, my float32) {
	angle := math.Atan2(float64(mx*p.ny-my*p.nx), float64(mx*p.nx+my*p.ny))
	n := max(int(math.Ceil(math.Abs(angle)/0.4)), 1)
	for i := range n + 1 {
		s, c := math.Sincos(angle * float64(i) / float64(n))
		nx, ny := mx*float32(c)-my*float32(s), mx*float32(s)+my*float32(c)
		t.path = append(t.path, pathPoint{p.x, p.y, nx, ny})
	}
}
