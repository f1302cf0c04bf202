package paint

import (
	"math"

	"raftarium/viz/draw"
)

// This file turns shapes into outlines. Each method whose name ends in Path replaces builder.path, which
// drawFill or drawStroke then converts to triangles. Curves become polygons with so many corners that none
// is visible. A corner of a shape may appear several times in the path, with different normals: the stroke
// then turns around that point.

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

// circlePath sets the path to a circle.
func (b *builder) circlePath(x, y, r float32) {
	b.path = b.path[:0]
	n := quarterSteps(r)
	q := quarters[n]
	r *= areaCorrection[n]

	// Each loop adds the same quarter, turned by another right angle.
	for _, p := range q {
		b.path = append(b.path, pathPoint{x + p.X*r, y + p.Y*r, p.X, p.Y})
	}
	for _, p := range q {
		b.path = append(b.path, pathPoint{x - p.Y*r, y + p.X*r, -p.Y, p.X})
	}
	for _, p := range q {
		b.path = append(b.path, pathPoint{x - p.X*r, y - p.Y*r, -p.X, -p.Y})
	}
	for _, p := range q {
		b.path = append(b.path, pathPoint{x + p.Y*r, y - p.X*r, p.Y, -p.X})
	}
}

// arcPath sets the path to an arc. from and to are fractions of a circle, clockwise from 12
// o'clock.
func (b *builder) arcPath(x, y, r, from, to float32) {
	b.path = b.path[:0]
	n := max(int(math.Ceil(float64(to-from)*4*float64(quarterSteps(r)))), 1)
	s, c := math.Sincos(2 * math.Pi * float64(from))
	ds, dc := math.Sincos(2 * math.Pi * float64(to-from) / float64(n))
	for range n + 1 {
		nx, ny := float32(s), -float32(c)
		b.path = append(b.path, pathPoint{x + nx*r, y + ny*r, nx, ny})
		s, c = s*dc+c*ds, c*dc-s*ds // turn by one step, without another call of Sincos
	}
}

// rectPath sets the path to a rectangle with round corners, clockwise.
func (b *builder) rectPath(d pixelRect, r float32) {
	b.path = b.path[:0]
	if r == 0 {
		// Each corner has three points, so that dashes on the sides have square ends.
		b.path = append(b.path,
			pathPoint{d.x1, d.y0, 0, -1}, pathPoint{d.x1, d.y0, 1, -1}, pathPoint{d.x1, d.y0, 1, 0},
			pathPoint{d.x1, d.y1, 1, 0}, pathPoint{d.x1, d.y1, 1, 1}, pathPoint{d.x1, d.y1, 0, 1},
			pathPoint{d.x0, d.y1, 0, 1}, pathPoint{d.x0, d.y1, -1, 1}, pathPoint{d.x0, d.y1, -1, 0},
			pathPoint{d.x0, d.y0, -1, 0}, pathPoint{d.x0, d.y0, -1, -1}, pathPoint{d.x0, d.y0, 0, -1})
		return
	}

	// The corners are quarters of circles around these coordinates. The first is at the top right.
	x0, y0 := d.x0+r, d.y0+r
	x1, y1 := d.x1-r, d.y1-r
	q := quarters[quarterSteps(r)]
	for _, p := range q {
		b.path = append(b.path, pathPoint{x1 + p.X*r, y0 + p.Y*r, p.X, p.Y})
	}
	b.path = append(b.path, pathPoint{d.x1, y0, 1, 0})
	for _, p := range q {
		b.path = append(b.path, pathPoint{x1 - p.Y*r, y1 + p.X*r, -p.Y, p.X})
	}
	b.path = append(b.path, pathPoint{x1, d.y1, 0, 1})
	for _, p := range q {
		b.path = append(b.path, pathPoint{x0 - p.X*r, y1 - p.Y*r, -p.X, -p.Y})
	}
	b.path = append(b.path, pathPoint{d.x0, y1, -1, 0})
	for _, p := range q {
		b.path = append(b.path, pathPoint{x0 + p.Y*r, y0 - p.X*r, p.Y, -p.X})
	}
	b.path = append(b.path, pathPoint{x0, d.y0, 0, -1})
}

// direction returns the unit vector from (x0,y0) to (x1,y1). ok is false if the points are equal.
func direction(x0, y0, x1, y1 float32) (dx, dy float32, ok bool) {
	dx, dy = x1-x0, y1-y0
	n := float32(math.Sqrt(float64(dx*dx + dy*dy)))
	if n < 1e-4 {
		return 0, 0, false
	}
	return dx / n, dy / n, true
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

// polygonPath sets the path to a polygon with outward normals. It reports whether the polygon is
// visible.
func (b *builder) polygonPath(points []draw.Point) bool {
	// Convert the points to pixels, and drop each that repeats its neighbour.
	b.path = b.path[:0]
	area := float32(0) // twice the area, negative if the points run anticlockwise
	box := noBounds
	for _, p := range points {
		x, y := b.toPixels(p)
		if n := len(b.path); n > 0 {
			if _, _, ok := direction(b.path[n-1].x, b.path[n-1].y, x, y); !ok {
				continue
			}
			area += b.path[n-1].x*y - x*b.path[n-1].y
		}
		b.path = append(b.path, pathPoint{x: x, y: y})
		box = box.include(x, y)
	}
	n := len(b.path)
	// The path is closed anyway, so also drop a last point that repeats the first.
	if n > 1 {
		if _, _, ok := direction(b.path[n-1].x, b.path[n-1].y, b.path[0].x, b.path[0].y); !ok {
			n--
			b.path = b.path[:n]
		}
	}
	if n < 3 || b.cull(box) {
		return false
	}

	// The sign of the area tells which side of the outline is outside.
	area += b.path[n-1].x*b.path[0].y - b.path[0].x*b.path[n-1].y
	sign := float32(1)
	if area < 0 {
		sign = -1
	}

	// At first, each point gets the normal of the following side, and then that of its corner.
	for i := range n {
		p, q := &b.path[i], &b.path[(i+1)%n]
		dx, dy, _ := direction(p.x, p.y, q.x, q.y)
		p.nx, p.ny = dy*sign, -dx*sign
	}
	mx, my := b.path[n-1].nx, b.path[n-1].ny
	for i := range n {
		p := &b.path[i]
		nx, ny := p.nx, p.ny
		p.nx, p.ny = miter(mx, my, nx, ny, polygonMiterLimit)
		mx, my = nx, ny
	}
	return true
}

// linePath sets the path to a line through the points with normals to its left. It rounds a sharp
// corner if s.round is set, and cuts it off otherwise. It reports whether the line is visible.
func (b *builder) linePath(points []draw.Point, s strokeStyle) bool {
	// Convert the points to pixels, and drop each that repeats the one before it.
	b.path, b.scratchPath = b.path[:0], b.scratchPath[:0]
	box := noBounds
	for _, p := range points {
		x, y := b.toPixels(p)
		if n := len(b.scratchPath); n > 0 {
			if _, _, ok := direction(b.scratchPath[n-1].x, b.scratchPath[n-1].y, x, y); !ok {
				continue
			}
		}
		b.scratchPath = append(b.scratchPath, pathPoint{x: x, y: y})
		box = box.include(x, y)
	}
	n := len(b.scratchPath)
	// reach is the margin around the points for culling. A corner extends up to lineMiterLimit times half the width,
	// which is s.width. The margin is at least 8 points.
	reach := max(8*b.scale, s.width) // a corner extends up to twice half the width
	if n < 2 || b.cull(pixelRect{box.x0 - reach, box.y0 - reach, box.x1 + reach, box.y1 + reach}) {
		return false
	}

	// Give each point the normal of the following side.
	for i := range n {
		p, q := &b.scratchPath[i], &b.scratchPath[(i+1)%n]
		dx, dy, _ := direction(p.x, p.y, q.x, q.y)
		p.nx, p.ny = dy, -dx
	}
	if !s.closed {
		b.scratchPath[n-1].nx, b.scratchPath[n-1].ny = b.scratchPath[n-2].nx, b.scratchPath[n-2].ny
	}

	// Copy the points to the path, with the normals of their corners.
	for i := range n {
		p := b.scratchPath[i]
		prev := b.scratchPath[(i+n-1)%n]
		cos := prev.nx*p.nx + prev.ny*p.ny // of the angle by which the line turns: 1 is straight on
		switch {
		case !s.closed && (i == 0 || i == n-1): // an end has no corner
			b.path = append(b.path, p)
		case s.round && cos < 0.9: // a turn of more than about 26 degrees
			b.addRoundCorner(p, prev.nx, prev.ny)
		case cos < -0.1: // a turn of clearly more than a right angle is cut off
			b.path = append(b.path, pathPoint{p.x, p.y, prev.nx, prev.ny}, p)
		case s.dash > 0 && cos < 0.95: // a turn of more than about 18 degrees
			// The corner appears three times, so that each side keeps its own normal and its dashes have square ends.
			x, y := miter(prev.nx, prev.ny, p.nx, p.ny, lineMiterLimit)
			b.path = append(b.path, pathPoint{p.x, p.y, prev.nx, prev.ny}, pathPoint{p.x, p.y, x, y}, p)
		default:
			p.nx, p.ny = miter(prev.nx, prev.ny, p.nx, p.ny, lineMiterLimit)
			b.path = append(b.path, p)
		}
	}
	return true
}

// addRoundCorner repeats the point p, with normals that turn from (mx, my) to that of p in steps of at most
// 0.4 radians.
func (b *builder) addRoundCorner(p pathPoint, mx, my float32) {
	angle := math.Atan2(float64(mx*p.ny-my*p.nx), float64(mx*p.nx+my*p.ny))
	n := max(int(math.Ceil(math.Abs(angle)/0.4)), 1)
	for i := range n + 1 {
		s, c := math.Sincos(angle * float64(i) / float64(n))
		nx, ny := mx*float32(c)-my*float32(s), mx*float32(s)+my*float32(c)
		b.path = append(b.path, pathPoint{p.x, p.y, nx, ny})
	}
}
