package paint

import (
	"math"

	"raftarium/viz/draw"
)

// tracer turns shapes into paths, which mesh.fill and stroker.stroke convert to triangles. It reuses one buffer, so a
// path is only valid until the next is traced.
//
// Curves are flattened into enough segments to look smooth. A corner may appear in a path several times with different
// normals, which makes the stroke pivot around it.
type tracer struct {
	path   []pathPoint
	points []pixelPoint // backs the result of corners
}

// pathPoint is a point of an outline in device pixels, with its normal. The normal points outwards,
// or to the left of a line. It is longer than one at corners, so that moving each point along its
// normal moves all sides by the same distance.
type pathPoint struct {
	x, y, nx, ny float32
}

// quarters[n] holds n points on a quarter of the unit circle, clockwise from 12 o'clock, excluding the endpoint.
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

// maxQuarterSteps is the maximum number of segments in a quarter circle.
const maxQuarterSteps = 48

// areaCorrection[n] scales the radius of a 4n-sided polygon so that its area matches the circle's. Without it, small
// dots would look thin.
var areaCorrection = func() (s [maxQuarterSteps + 1]float32) {
	for n := 1; n <= maxQuarterSteps; n++ {
		a := math.Pi / 2 / float64(n)
		s[n] = float32(math.Sqrt(a / math.Sin(a)))
	}
	return s
}()

// stepsFor[r] is how many segments a quarter circle of radius r pixels needs to look smooth.
var stepsFor = func() (steps [256]int) {
	for r := range steps {
		const deviation = 0.08 // how far a segment may stray from the circle, in pixels
		n := math.Pi / 4 / math.Acos(1-deviation/math.Max(float64(r), 1))
		steps[r] = min(max(int(math.Round(n)), 2), maxQuarterSteps)
	}
	return steps
}()

// quarterSteps looks up r in stepsFor, rounding and clamping it.
func quarterSteps(r float32) int { return stepsFor[min(max(int(r+0.5), 0), len(stepsFor)-1)] }

func (t *tracer) circle(x, y, r float32) []pathPoint {
	t.path = t.path[:0]
	n := quarterSteps(r)
	q := quarters[n]
	r *= areaCorrection[n]

	// Each loop adds the same quarter, rotated a further 90 degrees.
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

// arc returns the path of an arc. from and to are in turns, clockwise from 12 o'clock.
func (t *tracer) arc(x, y, r, from, to float32) []pathPoint {
	t.path = t.path[:0]
	n := max(int(math.Ceil(float64(to-from)*4*float64(quarterSteps(r)))), 1)
	s, c := math.Sincos(2 * math.Pi * float64(from))
	ds, dc := math.Sincos(2 * math.Pi * float64(to-from) / float64(n))
	for range n + 1 {
		nx, ny := float32(s), -float32(c)
		t.path = append(t.path, pathPoint{x + nx*r, y + ny*r, nx, ny})
		s, c = s*dc+c*ds, c*dc-s*ds // rotate by one step without calling Sincos again
	}
	return t.path
}

// rect returns the clockwise path of a rectangle with corner radius r.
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

	// These are the centres of the corner arcs. We start at the top right.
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

// miter returns the normal at the corner between sides with normals m and n. The sharper the corner, the longer it
// gets, up to limit.
func miter(mx, my, nx, ny, limit float32) (float32, float32) {
	x, y := mx+nx, my+ny
	// |m+n|² = 2+2cos; the miter is (m+n)/(1+cos).
	k := (x*x + y*y) / 2
	if k < 1e-3 { // the path doubles back
		return nx, ny
	}
	x, y = x/k, y/k
	if l := x*x + y*y; l > limit*limit {
		f := limit / float32(math.Sqrt(float64(l)))
		x, y = x*f, y*f
	}
	return x, y
}

// polygonMiterLimit and lineMiterLimit cap a corner normal's length, so that sharp corners don't become long spikes.
const polygonMiterLimit, lineMiterLimit = 3, 2

// leftNormal returns the unit vector that points to the left of the line from p to q.
func leftNormal(p, q pixelPoint) (nx, ny float32) {
	dx, dy := direction(p.x, p.y, q.x, q.y)
	return dy, -dx
}

// corners converts points to pixels, dropping consecutive duplicates. The result is valid until the next call.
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

	// (mx, my) and (nx, ny) are the normals of the sides before and after each corner.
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

// line returns the path through corners (at least two), with normals pointing left. Sharp joins are rounded if s.round
// is set, and bevelled otherwise.
func (t *tracer) line(corners []pixelPoint, s *strokeStyle) []pathPoint {
	t.path = t.path[:0]
	n := len(corners)

	// (mx, my) and (nx, ny) are the normals of the sides before and after each corner.
	mx, my := leftNormal(corners[n-1], corners[0])
	for i, p := range corners {
		nx, ny := leftNormal(p, corners[(i+1)%n])
		before := pathPoint{p.x, p.y, mx, my}
		after := pathPoint{p.x, p.y, nx, ny}
		cos := mx*nx + my*ny // cosine of the turning angle; 1 means straight ahead
		switch {
		case !s.closed && i == 0: // an endpoint has only one side
			t.path = append(t.path, after)
		case !s.closed && i == n-1:
			t.path = append(t.path, before)
		case s.round && cos < 0.9: // a turn of more than about 26 degrees
			t.addRoundCorner(after, mx, my)
		case cos < -0.1: // bevel turns clearly sharper than a right angle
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

// addRoundCorner adds copies of p whose normals sweep from (mx, my) to p's own, in steps of at most 0.4 radians.
func (t *tracer) addRoundCorner(p pathPoint, mx, my float32) {
	angle := math.Atan2(float64(mx*p.ny-my*p.nx), float64(mx*p.nx+my*p.ny))
	n := max(int(math.Ceil(math.Abs(angle)/0.4)), 1)
	for i := range n + 1 {
		s, c := math.Sincos(angle * float64(i) / float64(n))
		nx, ny := mx*float32(c)-my*float32(s), mx*float32(s)+my*float32(c)
		t.path = append(t.path, pathPoint{p.x, p.y, nx, ny})
	}
}
