package paint

import (
	"math"

	"raftarium/viz/draw"
)

// This file makes the triangles that fill or stroke builder.path. All lengths are in device pixels, and
// (nx, ny) is the normal of a point of the path.
//
// An edge is smoothed by a fringe: two rows of vertices, half a pixel inside and half a pixel outside the
// edge. The inner row has the colour of the shape, and the outer row is transparent, which is written as 0,
// 0, 0, 0 or color{}. A stroke of at most one pixel consists only of its two fringes, and is fainter
// instead of thinner.

// withFringe is the value of the parameter noFringe for a shape whose edge is visible.
const withFringe = false

// drawFill fills the path with a fan of triangles, so all of the path must be visible from its middle.
// noFringe omits the fringe, for a shape whose outline will cover the edge.
func (b *builder) drawFill(c color, noFringe bool) {
	n := len(b.path)
	if n < 3 {
		return
	}
	if noFringe {
		first := uint32(len(b.vertices))
		for k := range b.path {
			b.addVertex(b.path[k].x, b.path[k].y, c)
		}
		for k := uint32(2); k < uint32(n); k++ {
			b.indices = append(b.indices, first, first+k-1, first+k)
		}
		return
	}

	// The vertices are two for each corner, inside and outside the edge, and the middle.
	at := b.addVertices(2*n + 1)
	v := b.vertices[at : at+2*n+1 : at+2*n+1]
	var mx, my float32
	for k := range b.path {
		p := &b.path[k]
		mx, my = mx+p.x, my+p.y
		setVertex(&v[2*k], p.x-p.nx/2, p.y-p.ny/2, c.r, c.g, c.b, c.a)
		setVertex(&v[2*k+1], p.x+p.nx/2, p.y+p.ny/2, 0, 0, 0, 0)
	}
	setVertex(&v[2*n], mx/float32(n), my/float32(n), c.r, c.g, c.b, c.a)

	// Each side has one triangle to the middle, and two for its fringe.
	first, center := uint32(at), uint32(at+2*n)
	prev := first + uint32(2*(n-1))
	for k := range uint32(n) {
		at := first + 2*k
		b.indices = append(b.indices, center, prev, at, prev, prev+1, at, prev+1, at+1, at)
		prev = at
	}
}

// strokeStyle describes a stroke. Lengths are in device pixels.
type strokeStyle struct {
	color     color
	width     float32
	dash, gap float32 // the stroke is solid unless both are positive
	closed    bool    // the end of the path is connected to its start
	round     bool    // the ends are round
	snapped   bool    // the caller has aligned the path with the pixel grid, so straight parts need no fringe
}

// drawStroke strokes the path.
func (b *builder) drawStroke(s strokeStyle) {
	if s.dash <= 0 || s.gap <= 0 {
		b.drawStrip(b.path, s)
		return
	}
	b.drawDashes(s)
}

// maxDashes is the number of dashes above which a path is not drawn. More would be a blur, and a crafted
// picture could take very long.
const maxDashes = 4096

// drawDashes divides the path into dashes and strokes them. On a closed path, it stretches the pattern
// to a whole number of periods.
func (b *builder) drawDashes(s strokeStyle) {
	path := b.path
	n := len(path)
	sides := n - 1
	if s.closed {
		sides = n
	}
	total := float32(0)
	for k := range sides {
		p, q := &path[k], &path[(k+1)%n]
		total += hypot(q.x-p.x, q.y-p.y)
	}

	period := s.dash + s.gap
	if total <= 0 || total/period > maxDashes {
		return
	}
	if s.closed {
		k := max(round(total/period), 1)
		f := total / k / period
		s.dash, period = s.dash*f, period*f
	}
	// drawThinDashes draws only the three-vertex cross-section of a thin stroke, with flat ends. It skips a dash of at
	// most one pixel, so such short dashes take the general way below.
	isThinLine := n == 2 && s.width <= 1 && !s.snapped && !s.round
	if isThinLine && s.dash > 1 {
		b.drawThinDashes(&path[0], &path[1], total, period, &s)
		return
	}

	// Walk along the path, and collect the points of the current dash in scratchPath.
	s.closed = false // a single dash has two ends
	inDash := true
	remaining := s.dash // the length that the current dash or gap still needs
	b.scratchPath = append(b.scratchPath[:0], path[0])
	for k := range sides {
		p, q := path[k], path[(k+1)%n]
		length := hypot(q.x-p.x, q.y-p.y)
		if length == 0 { // a corner that repeats its point with another normal
			if inDash {
				b.scratchPath = append(b.scratchPath, q)
			}
			continue
		}
		// at is the distance along this side. Each round ends one dash or gap, until the side is used up.
		for at := float32(0); ; {
			if length-at < remaining {
				remaining -= length - at
				if inDash {
					b.scratchPath = append(b.scratchPath, q)
				}
				break
			}
			at += remaining
			m := between(p, q, at/length)
			if inDash {
				b.scratchPath = append(b.scratchPath, m)
				b.drawStrip(b.scratchPath, s)
				b.scratchPath = b.scratchPath[:0]
				remaining = period - s.dash
			} else {
				b.scratchPath = append(b.scratchPath[:0], m)
				remaining = s.dash
			}
			inDash = !inDash
		}
	}
	if inDash && len(b.scratchPath) > 1 {
		b.drawStrip(b.scratchPath, s)
	}
}

// drawThinDashes strokes the dashes of a thin straight line from p to q, whose length is total. The links
// between the servers have hundreds of such dashes, so this is a faster way than drawStrip.
//
// Each dash has eight vertices. Only 2 and 5 have the colour, and the others are transparent:
//
//	   1 ----- 4
//	0  2 ----- 5  7
//	   3 ----- 6
func (b *builder) drawThinDashes(p, q *pathPoint, total, period float32, s *strokeStyle) {
	dx, dy := (q.x-p.x)/total, (q.y-p.y)/total
	nx, ny := p.nx, p.ny
	c := s.color.fade(s.width)
	for at := float32(0); at < total; at += period {
		end := min(at+s.dash, total)
		if end-at <= 1 {
			break
		}
		n := b.addVertices(8)
		v := b.vertices[n : n+8 : n+8]
		for k := range v {
			v[k].SrcX, v[k].SrcY = whiteUV, whiteUV
			setColor(&v[k], 0, 0, 0, 0)
		}

		// The tip begins after a third of a pixel, because it has a third of the ink of a full
		// pixel.
		x0, y0 := p.x+dx*(at+1.0/3), p.y+dy*(at+1.0/3)
		x1, y1 := p.x+dx*(end-1.0/3), p.y+dy*(end-1.0/3)
		v[0].DstX, v[0].DstY = x0-dx, y0-dy
		v[1].DstX, v[1].DstY = x0+nx, y0+ny
		v[2].DstX, v[2].DstY = x0, y0
		v[3].DstX, v[3].DstY = x0-nx, y0-ny
		v[4].DstX, v[4].DstY = x1+nx, y1+ny
		v[5].DstX, v[5].DstY = x1, y1
		v[6].DstX, v[6].DstY = x1-nx, y1-ny
		v[7].DstX, v[7].DstY = x1+dx, y1+dy
		for _, k := range [2]int{2, 5} {
			setColor(&v[k], c.r, c.g, c.b, c.a)
		}
		f := uint32(n)
		b.indices = append(b.indices, f, f+1, f+2, f, f+2, f+3,
			f+1, f+2, f+4, f+4, f+2, f+5, f+2, f+3, f+5, f+5, f+3, f+6,
			f+4, f+5, f+7, f+5, f+6, f+7)
	}
}

// drawSegment strokes a straight line, such as a sign on a message, hatching or a link. There are
// hundreds, so this is a faster way than drawStrip. It draws a solid quadrilateral that is half a pixel
// smaller than the line on all sides, with a fringe around it. It returns false for a line shorter
// than a pixel, which drawStrip must draw.
func (b *builder) drawSegment(from, to draw.Point, s strokeStyle) bool {
	x0, y0 := b.toPixels(from)
	x1, y1 := b.toPixels(to)
	dx, dy, ok := direction(x0, y0, x1, y1)
	// (dx, dy) is a unit vector along the line, so this product is the length of the line.
	if !ok || (x1-x0)*dx+(y1-y0)*dy < 1 {
		return false
	}

	// in and out are the distances of the fringe's two edges from the middle of the line.
	in, out := s.width/2-0.5, s.width/2+0.5
	c := s.color
	if s.width <= 1 {
		in, out = 0, 1
		c = c.fade(s.width)
	}
	if b.cull(pixelRect{min(x0, x1) - out, min(y0, y1) - out, max(x0, x1) + out, max(y0, y1) + out}) {
		return true
	}

	// The vertices 0 to 3 are the corners of the solid part, and 4 to 7 are those of the fringe.
	at := b.addVertices(8)
	v := b.vertices[at : at+8 : at+8]
	ix, iy := dy*in, -dx*in   // across the line, to the inner edge of the fringe
	ox, oy := dy*out, -dx*out // across the line, to the outer edge
	ex, ey := dx/2, dy/2      // half a pixel along the line
	setVertex(&v[0], x0+ex+ix, y0+ey+iy, c.r, c.g, c.b, c.a)
	setVertex(&v[1], x1-ex+ix, y1-ey+iy, c.r, c.g, c.b, c.a)
	setVertex(&v[2], x1-ex-ix, y1-ey-iy, c.r, c.g, c.b, c.a)
	setVertex(&v[3], x0+ex-ix, y0+ey-iy, c.r, c.g, c.b, c.a)
	setVertex(&v[4], x0-ex+ox, y0-ey+oy, 0, 0, 0, 0)
	setVertex(&v[5], x1+ex+ox, y1+ey+oy, 0, 0, 0, 0)
	setVertex(&v[6], x1+ex-ox, y1+ey-oy, 0, 0, 0, 0)
	setVertex(&v[7], x0-ex-ox, y0-ey-oy, 0, 0, 0, 0)

	f := uint32(at)
	if in > 0 { // a thin line has no solid part
		b.indices = append(b.indices, f, f+1, f+2, f, f+2, f+3)
	}
	b.indices = append(b.indices,
		f, f+4, f+1, f+1, f+4, f+5, f+1, f+5, f+2, f+2, f+5, f+6,
		f+2, f+6, f+3, f+3, f+6, f+7, f+3, f+7, f, f, f+7, f+4)
	return true
}

func hypot(x, y float32) float32 { return float32(math.Sqrt(float64(x*x + y*y))) }

// between returns the point between p and q at the fraction f of the distance.
func between(p, q pathPoint, f float32) pathPoint {
	return pathPoint{p.x + (q.x-p.x)*f, p.y + (q.y-p.y)*f, p.nx + (q.nx-p.nx)*f, p.ny + (q.ny-p.ny)*f}
}

// profile is the cross-section of a stroke: the distances of its vertices from the middle and their
// opacities.
type profile struct {
	n      int // the number of vertices: 2, 3 or 4
	offset [4]float32
	alpha  [4]float32
}

// profile returns the cross-section of the stroke along a path.
func (s *strokeStyle) profile(path []pathPoint) profile {
	h := s.width / 2
	switch {
	case s.snapped && isAlongGrid(path): // sharp sides without a fringe
		return profile{n: 2, offset: [4]float32{h, -h}, alpha: [4]float32{1, 1}}
	case s.width <= 1: // two fringes that meet in the middle
		return profile{n: 3, offset: [4]float32{1, 0, -1}, alpha: [4]float32{0, s.width, 0}}
	}
	return profile{n: 4, offset: [4]float32{h + 0.5, h - 0.5, 0.5 - h, -h - 0.5}, alpha: [4]float32{0, 1, 1, 0}}
}

// isAlongGrid reports whether the path is a straight line along the pixel grid.
func isAlongGrid(path []pathPoint) bool {
	a := &path[0]
	slanted := a.nx != 0 && a.ny != 0
	if len(path) < 2 || slanted {
		return false
	}
	for k := range path[1:] {
		if p := &path[k+1]; p.nx != a.nx || p.ny != a.ny {
			return false
		}
	}
	return true
}

// drawStrip strokes a path without dashes. It puts a cross-section at each point, and fills the band
// between each two of them.
func (b *builder) drawStrip(path []pathPoint, s strokeStyle) {
	n := len(path)
	if n < 2 {
		return
	}
	section := s.profile(path)
	if s.closed {
		first := b.addCrossSection(&path[0], 0, 0, &section, s.color, 1)
		prev := first
		for k := 1; k < n; k++ {
			at := b.addCrossSection(&path[k], 0, 0, &section, s.color, 1)
			b.drawBand(prev, at, &section)
			prev = at
		}
		b.drawBand(prev, first, &section)
		return
	}

	// (sx, sy) and (ex, ey) are the directions of the path at its start and at its end. If two points
	// coincide there, the normal gives the direction.
	p, q := &path[0], &path[n-1]
	sx, sy, _ := direction(p.x, p.y, path[1].x, path[1].y)
	ex, ey, _ := direction(path[n-2].x, path[n-2].y, q.x, q.y)
	if sx == 0 && sy == 0 {
		sx, sy = -p.ny, p.nx
	}
	if ex == 0 && ey == 0 {
		ex, ey = -q.ny, q.nx
	}

	// The ends are smoothed from half a pixel outside to half a pixel inside. A dash that is
	// shorter than that is proportionally fainter.
	inset, endOpacity := float32(0.5), float32(1)
	if n == 2 {
		if d := hypot(q.x-p.x, q.y-p.y); d < 1 {
			inset, endOpacity = d/2, d
		}
	}
	if s.round {
		inset = 0
	}

	prev := uint32(0)
	if !s.round {
		prev = b.addCrossSection(p, sx*inset, sy*inset, &section, s.color, endOpacity)
		b.drawFlatEnd(p, -sx, -sy, prev, &section)
	} else {
		b.drawRoundEnd(p, -sx, -sy, s)
		prev = b.addCrossSection(p, 0, 0, &section, s.color, 1)
	}
	for k := 1; k < n-1; k++ {
		at := b.addCrossSection(&path[k], 0, 0, &section, s.color, 1)
		b.drawBand(prev, at, &section)
		prev = at
	}
	at := b.addCrossSection(q, -ex*inset, -ey*inset, &section, s.color, endOpacity)
	b.drawBand(prev, at, &section)
	if s.round {
		b.drawRoundEnd(q, ex, ey, s)
		return
	}
	b.drawFlatEnd(q, ex, ey, at, &section)
}

// drawFlatEnd smooths the end of a stroke, up to half a pixel beyond p in the direction (dx, dy). It omits the corners
// of the fringe. base is the first vertex of the cross-section at this end.
//
// The cross-section has 2 vertices for a stroke with sharp sides, 3 for a thin stroke, and 4 for any other.
func (b *builder) drawFlatEnd(p *pathPoint, dx, dy float32, base uint32, section *profile) {
	x, y := p.x+dx/2, p.y+dy/2
	if section.n == 3 {
		tip := b.addVertex(x, y, color{})
		b.indices = append(b.indices, base, base+1, tip, base+1, base+2, tip)
		return
	}

	// The outermost opaque vertices.
	first, last := uint32(0), uint32(1)
	if section.n == 4 {
		first, last = 1, 2
	}
	left, right := section.offset[first], section.offset[last]
	e := b.addVertex(x+p.nx*left, y+p.ny*left, color{})
	f := b.addVertex(x+p.nx*right, y+p.ny*right, color{})
	b.indices = append(b.indices, base+first, base+last, e, e, base+last, f)
	if section.n == 4 {
		b.indices = append(b.indices, base, base+1, e, base+2, base+3, f)
	}
}

// addCrossSection appends the vertices of the cross-section at p, moved by (dx, dy), and returns the index of
// the first.
func (b *builder) addCrossSection(p *pathPoint, dx, dy float32, section *profile, c color, opacity float32) uint32 {
	at := uint32(len(b.vertices))
	for k := range section.n {
		o := section.offset[k]
		b.addVertex(p.x+p.nx*o+dx, p.y+p.ny*o+dy, c.fade(section.alpha[k]*opacity))
	}
	return at
}

// drawBand fills the area between two cross-sections, whose first vertices are p and q.
func (b *builder) drawBand(p, q uint32, section *profile) {
	for k := range uint32(section.n - 1) {
		b.indices = append(b.indices, p+k, p+k+1, q+k, q+k, p+k+1, q+k+1)
	}
}

// drawRoundEnd ends a stroke at p with half a disc in the direction (dx, dy).
func (b *builder) drawRoundEnd(p *pathPoint, dx, dy float32, s strokeStyle) {
	h, alpha := s.width/2, float32(1)
	// A stroke of less than one pixel is drawn one pixel wide, and fainter.
	if h < 0.5 {
		h, alpha = 0.5, s.width
	}
	c := s.color.fade(alpha)
	steps := 2 * quarterSteps(h)
	center := b.addVertex(p.x, p.y, c)
	// Turn from the normal through the end's direction to the other side.
	for k := range steps + 1 {
		sin, cos := math.Sincos(math.Pi * float64(k) / float64(steps))
		x, y := p.nx*float32(cos)+dx*float32(sin), p.ny*float32(cos)+dy*float32(sin)
		at := b.addVertex(p.x+x*(h-0.5), p.y+y*(h-0.5), c)
		b.addVertex(p.x+x*(h+0.5), p.y+y*(h+0.5), color{})
		if k > 0 {
			// at and at+1 are the inner and the outer vertex of this step. at-2 and at-1 are those of the previous
			// one.
			b.indices = append(b.indices, center, at-2, at, at-2, at-1, at, at-1, at+1, at)
		}
	}
}
