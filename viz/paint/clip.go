package paint

import (
	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
)

// clipper keeps drawing inside the list's clip rectangle.
//
// A frame is one batch of triangles, so the graphics card cannot clip a single command. The clipper cuts the
// triangles themselves, at one side of the rectangle after the other (the algorithm of Sutherland and Hodgman).
type clipper struct {
	visible pixelRect // the part of the target image that commands may draw on
	active  bool      // false without a clip rectangle, because the graphics card clips at the image's edges
	pending []uint32  // working memory of cut
}

// set limits the following commands to r. An empty r ends the clipping.
func (c *clipper) set(view *viewport, r draw.Rect) {
	c.visible = view.area
	c.active = !r.Empty()
	if c.active {
		d, all := view.rect(r), view.area
		c.visible = pixelRect{max(round(d.x0), all.x0), max(round(d.y0), all.y0), min(round(d.x1), all.x1), min(round(d.y1), all.y1)}
	}
}

// hides reports whether a command with these bounds is out of sight.
func (c *clipper) hides(bounds pixelRect) bool {
	d := &c.visible
	return bounds.x1 < d.x0 || bounds.x0 > d.x1 || bounds.y1 < d.y0 || bounds.y0 > d.y1
}

// boundsSlack is the number of pixels by which a command's triangles may exceed its bounds, which omit the fringe and
// the rounding to the pixel grid.
const boundsSlack = 2

// mayCut reports whether a command with these bounds may cross the clip rectangle. It saves examining the vertices of
// most commands.
func (c *clipper) mayCut(bounds pixelRect) bool {
	return c.active && !c.visible.contains(bounds.grow(boundsSlack))
}

// cut clips the triangles of m from start on.
func (c *clipper) cut(m *mesh, start mark) {
	d := &c.visible
	box := m.boundsFrom(start)
	if d.contains(box) {
		return
	}
	allOutside := box.x1 <= d.x0 || box.y1 <= d.y0 || box.x0 >= d.x1 || box.y0 >= d.y1
	if allOutside {
		m.truncate(start)
		return
	}

	// Take the triangles out of the frame. Then append the visible part of each one again.
	c.pending = append(c.pending[:0], m.indices[start.index:]...)
	m.indices = m.indices[:start.index]
	for k := 0; k < len(c.pending); k += 3 {
		c.addVisiblePart(m, c.pending[k], c.pending[k+1], c.pending[k+2])
	}
}

// The sides of a rectangle.
const (
	leftSide = iota
	rightSide
	topSide
	bottomSide
	sideCount
)

// outside returns the set of the sides that the vertex is beyond, with the bit 1<<side for each.
func (c *clipper) outside(v *ebiten.Vertex) (bits int) {
	if v.DstX < c.visible.x0 {
		bits |= 1 << leftSide
	}
	if v.DstX > c.visible.x1 {
		bits |= 1 << rightSide
	}
	if v.DstY < c.visible.y0 {
		bits |= 1 << topSide
	}
	if v.DstY > c.visible.y1 {
		bits |= 1 << bottomSide
	}
	return bits
}

// addVisiblePart appends the part of a triangle that is inside the clip rectangle. p, q and r are the
// positions of its corners in m.vertices.
func (c *clipper) addVisiblePart(m *mesh, p, q, r uint32) {
	outsideP := c.outside(&m.vertices[p])
	outsideQ := c.outside(&m.vertices[q])
	outsideR := c.outside(&m.vertices[r])
	crossedSides := outsideP | outsideQ | outsideR
	if crossedSides == 0 {
		m.indices = append(m.indices, p, q, r)
		return
	}
	if outsideP&outsideQ&outsideR != 0 { // all corners are beyond the same side
		return
	}

	// Each side turns the n corners of poly into the kept corners of next. A triangle cut by four lines has
	// at most seven corners.
	var buf [2][8]ebiten.Vertex
	buf[0] = [8]ebiten.Vertex{m.vertices[p], m.vertices[q], m.vertices[r]}
	poly, next := &buf[0], &buf[1]
	n := 3
	for side := range sideCount {
		if crossedSides&(1<<side) == 0 {
			continue
		}
		kept := 0
		for k := range n {
			from, to := &poly[k], &poly[(k+1)%n]
			fromDepth, toDepth := c.depth(side, from), c.depth(side, to)
			if fromDepth >= 0 {
				next[kept] = *from
				kept++
			}
			if (fromDepth >= 0) != (toDepth >= 0) { // this edge crosses the side
				next[kept] = lerp(from, to, fromDepth/(fromDepth-toDepth))
				kept++
			}
		}
		poly, next = next, poly
		n = kept
		if n < 3 {
			return
		}
	}

	// The remaining polygon is convex, so a fan of triangles fills it.
	m.vertices = append(m.vertices, poly[:n]...)
	m.addFan(n)
}

// depth returns the distance of a vertex from a side of the rectangle, positive inside.
func (c *clipper) depth(side int, v *ebiten.Vertex) float32 {
	switch side {
	case leftSide:
		return v.DstX - c.visible.x0
	case rightSide:
		return c.visible.x1 - v.DstX
	case topSide:
		return v.DstY - c.visible.y0
	}
	return c.visible.y1 - v.DstY
}

// lerp returns the vertex at the fraction f of the way from a to z, with its texture position and colour.
func lerp(a, z *ebiten.Vertex, f float32) ebiten.Vertex {
	mix := func(x, y float32) float32 { return x + (y-x)*f }
	return ebiten.Vertex{
		DstX: mix(a.DstX, z.DstX), DstY: mix(a.DstY, z.DstY), SrcX: mix(a.SrcX, z.SrcX), SrcY: mix(a.SrcY, z.SrcY),
		ColorR: mix(a.ColorR, z.ColorR), ColorG: mix(a.ColorG, z.ColorG), ColorB: mix(a.ColorB, z.ColorB), ColorA: mix(a.ColorA, z.ColorA),
	}
}
