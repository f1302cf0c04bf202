package paint

import "math"

// strip holds the state for drawing one unbroken stroke: a solid line or a single dash.
type strip struct {
	mesh  *mesh
	color color
	width float32

	// The cross-section has n vertices, each with an offset from the centre line and an opacity.
	n      int
	offset [4]float32
	alpha  [4]float32
}

// The number of vertices in each kind of cross-section.
const (
	sharpSection = 2 // sharp sides without a fringe
	thinSection  = 3 // two fringes that meet in the middle
	wideSection  = 4 // a solid band between two fringes
)

// newStrip chooses the cross-section for a stroke along a path.
func newStrip(m *mesh, path []pathPoint, s *strokeStyle) strip {
	st := strip{mesh: m, color: s.color, width: s.width}
	h := s.width / 2
	switch {
	case s.snapped && isAxisAligned(path):
		st.n = sharpSection
		st.offset = [4]float32{h, -h}
		st.alpha = [4]float32{1, 1}
	case s.width <= 1:
		st.n = thinSection
		st.offset = [4]float32{1, 0, -1}
		st.alpha = [4]float32{0, s.width, 0}
	default:
		st.n = wideSection
		st.offset = [4]float32{h + 0.5, h - 0.5, 0.5 - h, -h - 0.5}
		st.alpha = [4]float32{0, 1, 1, 0}
	}
	return st
}

// isAxisAligned reports whether path is a straight horizontal or vertical line.
func isAxisAligned(path []pathPoint) bool {
	a := &path[0]
	slanted := a.nx != 0 && a.ny != 0
	if slanted {
		return false
	}
	for k := range path[1:] {
		if p := &path[k+1]; p.nx != a.nx || p.ny != a.ny {
			return false
		}
	}
	return true
}

// drawStrip draws a solid stroke by placing a cross-section at each point of path and filling the bands between them.
func drawStrip(m *mesh, path []pathPoint, s *strokeStyle) {
	n := len(path)
	if n < 2 {
		return
	}
	st := newStrip(m, path, s)
	if s.closed {
		first := st.addCrossSection(&path[0], 0, 0, 1)
		prev := first
		for k := 1; k < n; k++ {
			at := st.addCrossSection(&path[k], 0, 0, 1)
			st.drawBand(prev, at)
			prev = at
		}
		st.drawBand(prev, first)
		return
	}

	// (sx, sy) and (ex, ey) are the tangents at the start and end. If the points there coincide, derive the tangent
	// from the normal.
	p, q := &path[0], &path[n-1]
	sx, sy := direction(p.x, p.y, path[1].x, path[1].y)
	ex, ey := direction(path[n-2].x, path[n-2].y, q.x, q.y)
	if sx == 0 && sy == 0 {
		sx, sy = -p.ny, p.nx
	}
	if ex == 0 && ey == 0 {
		ex, ey = -q.ny, q.nx
	}

	// The ends fade from half a pixel inside to half a pixel outside. A dash shorter than a pixel is drawn
	// proportionally fainter.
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
		prev = st.addCrossSection(p, sx*inset, sy*inset, endOpacity)
		st.drawFlatCap(p, -sx, -sy, prev)
	} else {
		st.drawRoundCap(p, -sx, -sy)
		prev = st.addCrossSection(p, 0, 0, 1)
	}
	for k := 1; k < n-1; k++ {
		at := st.addCrossSection(&path[k], 0, 0, 1)
		st.drawBand(prev, at)
		prev = at
	}
	at := st.addCrossSection(q, -ex*inset, -ey*inset, endOpacity)
	st.drawBand(prev, at)
	if s.round {
		st.drawRoundCap(q, ex, ey)
		return
	}
	st.drawFlatCap(q, ex, ey, at)
}

// drawFlatCap anti-aliases a stroke's end, out to half a pixel beyond p in direction (dx, dy). It omits the fringe's
// corners. base is the first vertex of this end's cross-section.
func (st *strip) drawFlatCap(p *pathPoint, dx, dy float32, base uint32) {
	x, y := p.x+dx/2, p.y+dy/2
	if st.n == thinSection {
		tip := st.mesh.addVertex(x, y, color{})
		st.mesh.indices = append(st.mesh.indices, base, base+1, tip, base+1, base+2, tip)
		return
	}

	// The outermost opaque vertices.
	first, last := uint32(0), uint32(1)
	if st.n == wideSection {
		first, last = 1, 2
	}
	left, right := st.offset[first], st.offset[last]
	e := st.mesh.addVertex(x+p.nx*left, y+p.ny*left, color{})
	f := st.mesh.addVertex(x+p.nx*right, y+p.ny*right, color{})
	st.mesh.indices = append(st.mesh.indices, base+first, base+last, e, e, base+last, f)
	if st.n == wideSection {
		st.mesh.indices = append(st.mesh.indices, base, base+1, e, base+2, base+3, f)
	}
}

// addCrossSection appends the vertices of the cross-section at p, offset by (dx, dy), and returns the index of the
// first.
func (st *strip) addCrossSection(p *pathPoint, dx, dy float32, opacity float32) uint32 {
	at := uint32(len(st.mesh.vertices))
	for k := range st.n {
		o := st.offset[k]
		st.mesh.addVertex(p.x+p.nx*o+dx, p.y+p.ny*o+dy, st.color.fade(st.alpha[k]*opacity))
	}
	return at
}

// drawBand fills the area between two cross-sections, whose first vertices are p and q.
func (st *strip) drawBand(p, q uint32) {
	for k := range uint32(st.n - 1) {
		st.mesh.indices = append(st.mesh.indices, p+k, p+k+1, q+k, q+k, p+k+1, q+k+1)
	}
}

// drawRoundCap draws a half disc at p, facing in direction (dx, dy).
func (st *strip) drawRoundCap(p *pathPoint, dx, dy float32) {
	h, alpha := st.width/2, float32(1)
	// Strokes thinner than a pixel are drawn one pixel wide, but fainter.
	if h < 0.5 {
		h, alpha = 0.5, st.width
	}
	c := st.color.fade(alpha)
	steps := 2 * quarterSteps(h)
	center := st.mesh.addVertex(p.x, p.y, c)
	// Sweep from the normal, through (dx, dy), to the opposite side.
	for k := range steps + 1 {
		sin, cos := math.Sincos(math.Pi * float64(k) / float64(steps))
		x, y := p.nx*float32(cos)+dx*float32(sin), p.ny*float32(cos)+dy*float32(sin)
		at := st.mesh.addVertex(p.x+x*(h-0.5), p.y+y*(h-0.5), c)
		st.mesh.addVertex(p.x+x*(h+0.5), p.y+y*(h+0.5), color{})
		if k > 0 {
			// at and at+1 are this step's inner and outer vertices, and at-2 and at-1 the previous step's.
			st.mesh.indices = append(st.mesh.indices, center, at-2, at, at-2, at-1, at, at-1, at+1, at)
		}
	}
}
