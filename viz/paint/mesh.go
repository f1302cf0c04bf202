package paint

import (
	"slices"

	"github.com/hajimehoshi/ebiten/v2"
)

// mesh is a batch of triangles. Its zero value is empty.
type mesh struct {
	vertices []ebiten.Vertex
	indices  []uint32 // three indexes into vertices per triangle
}

// mark is a position in a mesh between two shapes. The zero mark is the start.
type mark struct{ vertex, index int }

// end returns the position at which the next shape will begin.
func (m *mesh) end() mark { return mark{len(m.vertices), len(m.indices)} }

// truncate discards everything after the given mark, keeping the capacity.
func (m *mesh) truncate(at mark) {
	m.vertices = m.vertices[:at.vertex]
	m.indices = m.indices[:at.index]
}

// boundsFrom returns the bounding box of the vertices added since start.
func (m *mesh) boundsFrom(start mark) pixelRect {
	box := noBounds
	for k := start.vertex; k < len(m.vertices); k++ {
		box = box.include(m.vertices[k].DstX, m.vertices[k].DstY)
	}
	return box
}

// addVertices appends n vertices and returns the index of the first. This is the hot path, so they aren't cleared: the
// caller must overwrite the stale values in place. The custom fields can be ignored, since they're never set.
func (m *mesh) addVertices(n int) int {
	at := len(m.vertices)
	if at+n > cap(m.vertices) {
		m.vertices = slices.Grow(m.vertices, max(n, at)) // growing in small steps would allocate five times the final size
	}
	m.vertices = m.vertices[:at+n]
	return at
}

// setVertex sets v's position and a solid colour. Vertex colours are multiplied by the atlas, so v samples its white
// square.
func setVertex(v *ebiten.Vertex, x, y, r, g, b, a float32) {
	v.DstX, v.DstY = x, y
	v.SrcX, v.SrcY = whiteUV, whiteUV
	setColor(v, r, g, b, a)
}

func setColor(v *ebiten.Vertex, r, g, b, a float32) {
	v.ColorR, v.ColorG = r, g
	v.ColorB, v.ColorA = b, a
}

// addVertex appends a solid-colour vertex and returns its index.
func (m *mesh) addVertex(x, y float32, c color) uint32 {
	n := m.addVertices(1)
	setVertex(&m.vertices[n], x, y, c.r, c.g, c.b, c.a)
	return uint32(n)
}

// addFan fills the convex polygon whose corners are the last n vertices.
func (m *mesh) addFan(n int) {
	first := uint32(len(m.vertices) - n)
	for k := uint32(2); k < uint32(n); k++ {
		m.indices = append(m.indices, first, first+k-1, first+k)
	}
}

// drawQuad appends a rectangle without a fringe.
func (m *mesh) drawQuad(d pixelRect, c color) {
	at := m.addVertices(4)
	v := m.vertices[at : at+4 : at+4]
	setVertex(&v[0], d.x0, d.y0, c.r, c.g, c.b, c.a)
	setVertex(&v[1], d.x1, d.y0, c.r, c.g, c.b, c.a)
	setVertex(&v[2], d.x1, d.y1, c.r, c.g, c.b, c.a)
	setVertex(&v[3], d.x0, d.y1, c.r, c.g, c.b, c.a)
	n := uint32(at)
	m.indices = append(m.indices, n, n+1, n+2, n, n+2, n+3)
}

// drawMask draws a glyph or sprite in colour c. The origin (x, y) must be pixel-aligned.
func (m *mesh) drawMask(e *mask, x, y float32, c color) {
	n := m.addVertices(4)
	v := m.vertices[n : n+4 : n+4]
	for k := range v {
		setColor(&v[k], c.r, c.g, c.b, c.a)
	}

	// The corners on the screen, clockwise from the top left.
	x0, y0 := x+e.left, y+e.top
	x1, y1 := x0+e.w, y0+e.h
	v[0].DstX, v[0].DstY = x0, y0
	v[1].DstX, v[1].DstY = x1, y0
	v[2].DstX, v[2].DstY = x1, y1
	v[3].DstX, v[3].DstY = x0, y1

	// The same corners in the atlas.
	u1, v1 := e.u+e.w, e.v+e.h
	v[0].SrcX, v[0].SrcY = e.u, e.v
	v[1].SrcX, v[1].SrcY = u1, e.v
	v[2].SrcX, v[2].SrcY = u1, v1
	v[3].SrcX, v[3].SrcY = e.u, v1

	f := uint32(n)
	m.indices = append(m.indices, f, f+1, f+2, f, f+2, f+3)
}

// fillSharp fills a convex path without a fringe.
func (m *mesh) fillSharp(path []pathPoint, c color) {
	for k := range path {
		m.addVertex(path[k].x, path[k].y, c)
	}
	m.addFan(len(path))
}

// fill fills path, with a fringe. It uses a triangle fan, so path must be star-shaped around its centre.
func (m *mesh) fill(path []pathPoint, c color) {
	n := len(path)
	if n < 3 {
		return
	}

	// An inner and an outer vertex for each corner, plus the centre.
	at := m.addVertices(2*n + 1)
	v := m.vertices[at : at+2*n+1 : at+2*n+1]
	var mx, my float32
	for k := range path {
		p := &path[k]
		mx, my = mx+p.x, my+p.y
		setVertex(&v[2*k], p.x-p.nx/2, p.y-p.ny/2, c.r, c.g, c.b, c.a)
		setVertex(&v[2*k+1], p.x+p.nx/2, p.y+p.ny/2, 0, 0, 0, 0)
	}
	setVertex(&v[2*n], mx/float32(n), my/float32(n), c.r, c.g, c.b, c.a)

	// Each side needs one triangle to the centre and two for the fringe.
	first, center := uint32(at), uint32(at+2*n)
	prev := first + uint32(2*(n-1))
	for k := range uint32(n) {
		at := first + 2*k
		m.indices = append(m.indices, center, prev, at, prev, prev+1, at, prev+1, at+1, at)
		prev = at
	}
}
