package paint

// strokeStyle describes a stroke, with lengths in device pixels. A stroke up to one pixel wide is just two fringes, and
// gets fainter instead of thinner.
type strokeStyle struct {
	color     color
	width     float32
	dash, gap float32 // the stroke is solid unless both are positive
	closed    bool    // the path's end joins its start
	round     bool    // round caps and joins
	snapped   bool    // the path is pixel-aligned, so straight parts need no fringe
}

// stroker strokes paths. It divides a path into dashes, and draws each one as a strip.
type stroker struct {
	points []pathPoint // scratch buffer for the current dash
}

// stroke strokes a path, with or without dashes.
func (st *stroker) stroke(m *mesh, path []pathPoint, s *strokeStyle) {
	if s.dash <= 0 || s.gap <= 0 {
		drawStrip(m, path, s)
		return
	}
	st.drawDashes(m, path, *s)
}

// maxDashes limits the dashes in a path. Paths with more aren't drawn, because they'd be a blur and crafted input could
// make them very slow.
const maxDashes = 4096

// drawDashes divides the path into dashes and strokes them. On a closed path, it stretches the pattern
// to a whole number of periods.
func (st *stroker) drawDashes(m *mesh, path []pathPoint, s strokeStyle) {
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
		stretch := total / k / period
		s.dash, period = s.dash*stretch, period*stretch
	}
	// Fast path for thin lines with flat caps. drawThinDashes skips dashes of a pixel or less, so those take the
	// general path below.
	isThinLine := n == 2 && s.width <= 1 && !s.snapped && !s.round
	if isThinLine && s.dash > 1 {
		drawThinDashes(m, path, total, period, &s)
		return
	}

	// Walk the path, collecting the current dash's points.
	s.closed = false // a single dash has two ends
	inDash := true
	remaining := s.dash // length left in the current dash or gap
	st.points = append(st.points[:0], path[0])
	for k := range sides {
		p, q := path[k], path[(k+1)%n]
		length := hypot(q.x-p.x, q.y-p.y)
		if length == 0 { // a repeated corner point with a different normal
			if inDash {
				st.points = append(st.points, q)
			}
			continue
		}
		// at is the distance along this side. Each iteration finishes one dash or gap.
		for at := float32(0); ; {
			if length-at < remaining {
				remaining -= length - at
				if inDash {
					st.points = append(st.points, q)
				}
				break
			}
			at += remaining
			cut := lerpPoint(p, q, at/length)
			if inDash {
				st.points = append(st.points, cut)
				drawStrip(m, st.points, &s)
				st.points = st.points[:0]
				remaining = period - s.dash
			} else {
				st.points = append(st.points[:0], cut)
				remaining = s.dash
			}
			inDash = !inDash
		}
	}
	if inDash && len(st.points) > 1 {
		drawStrip(m, st.points, &s)
	}
}

// lerpPoint interpolates position and normal between p (f = 0) and q (f = 1).
func lerpPoint(p, q pathPoint, f float32) pathPoint {
	return pathPoint{p.x + (q.x-p.x)*f, p.y + (q.y-p.y)*f, p.nx + (q.nx-p.nx)*f, p.ny + (q.ny-p.ny)*f}
}

// drawThinDashes draws the dashes of a thin two-point line of length total. It's a faster alternative to drawStrip,
// because the links between servers have hundreds of such dashes.
//
// Each dash has eight vertices, all transparent except 2 and 5:
//
//	   1 ----- 4
//	0  2 ----- 5  7
//	   3 ----- 6
func drawThinDashes(m *mesh, line []pathPoint, total, period float32, s *strokeStyle) {
	p, q := &line[0], &line[1]
	dx, dy := (q.x-p.x)/total, (q.y-p.y)/total
	nx, ny := p.nx, p.ny
	c := s.color.fade(s.width)
	for at := float32(0); at < total; at += period {
		end := min(at+s.dash, total)
		if end-at <= 1 {
			break
		}
		n := m.addVertices(8)
		v := m.vertices[n : n+8 : n+8]
		for k := range v {
			v[k].SrcX, v[k].SrcY = whiteUV, whiteUV
			setColor(&v[k], 0, 0, 0, 0)
		}

		// Inset each end by a third of a pixel, because the tip adds a third of a pixel's coverage.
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
		m.indices = append(m.indices, f, f+1, f+2, f, f+2, f+3,
			f+1, f+2, f+4, f+4, f+2, f+5, f+2, f+3, f+5, f+5, f+3, f+6,
			f+4, f+5, f+7, f+5, f+6, f+7)
	}
}

// fringeEdges returns the distances from the stroke's centre line to the fringe's inner and outer edges.
func (s *strokeStyle) fringeEdges() (in, out float32) {
	if s.width <= 1 {
		return 0, 1
	}
	return s.width/2 - 0.5, s.width/2 + 0.5
}

// segment is a solid straight line with flat caps, as used in message symbols, hatching and links. There are hundreds,
// so they get a fast path that avoids drawStrip.
type segment struct {
	from, to pixelPoint
	dx, dy   float32 // unit direction vector
}

// newSegment returns false for a line shorter than a pixel, which drawStrip must draw.
func newSegment(from, to pixelPoint) (segment, bool) {
	dx, dy := direction(from.x, from.y, to.x, to.y)
	length := (to.x-from.x)*dx + (to.y-from.y)*dy
	if length < 1 {
		return segment{}, false
	}
	return segment{from, to, dx, dy}, true
}

// draw draws a solid quadrilateral that is half a pixel smaller than the line on all sides, with a fringe around it.
func (l *segment) draw(m *mesh, s *strokeStyle) {
	x0, y0 := l.from.x, l.from.y
	x1, y1 := l.to.x, l.to.y
	in, out := s.fringeEdges()
	c := s.color
	if s.width <= 1 {
		c = c.fade(s.width)
	}

	// Vertices 0 to 3 are the solid part's corners, and 4 to 7 are the fringe's.
	at := m.addVertices(8)
	v := m.vertices[at : at+8 : at+8]
	ix, iy := l.dy*in, -l.dx*in   // perpendicular offset to the fringe's inner edge
	ox, oy := l.dy*out, -l.dx*out // perpendicular offset to its outer edge
	ex, ey := l.dx/2, l.dy/2      // half a pixel along the line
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
		m.indices = append(m.indices, f, f+1, f+2, f, f+2, f+3)
	}
	m.indices = append(m.indices,
		f, f+4, f+1, f+1, f+4, f+5, f+1, f+5, f+2, f+2, f+5, f+6,
		f+2, f+6, f+3, f+3, f+6, f+7, f+3, f+7, f, f, f+7, f+4)
}
