package paint

import (
	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
)

// clipper keeps drawing inside the list's clip rectangle.
//
// A frame is a single batch, so the GPU can't clip individual commands. Instead we clip the triangles against each side
// of the rectangle in turn (the Sutherland-Hodgman algorithm).
type clipper struct {
	visible pixelRect // the part of the target image that commands may draw on
	active  bool      // false if there's no clip rectangle; the GPU clips to the image
	pending []uint32  // scratch buffer for clip
}

// set clips subsequent commands to r. An empty r turns clipping off.
func (c *clipper) set(view *viewport, r draw.Rect) {
	c.visible = view.area
	c.active = !r.Empty()
	if c.active {
		d, all := view.rect(r), view.area
		c.visible = pixelRect{max(round(d.x0), all.x0), max(round(d.y0), all.y0), min(round(d.x1), all.x1), min(round(d.y1), all.y1)}
	}
}

// hides reports whether bounds is entirely outside the visible area.
func (c *clipper) hides(bounds pixelRect) bool {
	d := &c.visible
	return bounds.x1 < d.x0 || bounds.x0 > d.x1 || bounds.y1 < d.y0 || bounds.y0 > d.y1
}

// boundsSlack is how many pixels a command's triangles may extend past its bounds, which ignore the fringe and pixel
// snapping.
const boundsSlack = 2

// mayClip reports whether a command with these bounds might cross the clip rectangle. It lets most commands skip the
// per-vertex checks.
func (c *clipper) mayClip(bounds pixelRect) bool {
	return c.active && !c.visible.contains(bounds.grow(boundsSlack))
}

// clip clips the triangles added to m since start.
func (c *clipper) clip(m *mesh, start mark) {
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

	// Remove the triangles, then add back the visible part of each.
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

// outcode returns a bitmask with bit 1<<side set for each side that v is outside.
func (c *clipper) outcode(v *ebiten.Vertex) (bits int) {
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

// addVisiblePart appends the part of a triangle that's inside the clip rectangle. p, q and r are indexes into
// m.vertices.
func (c *clipper) addVisiblePart(m *mesh, p, q, r uint32) {
	outsideP := c.outcode(&m.vertices[p])
	outsideQ := c.outcode(&m.vertices[q])
	outsideR := c.outcode(&m.vertices[r])
	crossedSides := outsideP | outsideQ | outsideR
	if crossedSides == 0 {
		m.indices = append(m.indices, p, q, r)
		return
	}
	if outsideP&outsideQ&outsideR != 0 { // all corners are outside the same side
		return
	}

	// Clip poly into next against each side, swapping buffers as we go. A triangle cut by four lines has at most seven
	// corners.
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

	// The remaining polygon is convex, so a triangle fan fills it.
	m.vertices = append(m.vertices, poly[:n]...)
	m.addFan(n)
}

// depth returns v's signed distance from the given side, positive on the inside.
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

// lerp interpolates position, texture coordinates and colour between a (f = 0) and z (f = 1).
func lerp(a, z *ebiten.Vertex, f float32) ebiten.Vertex {
	mix := func(x, y float32) float32 { return x + (y-x)*f }
	return ebiten.Vertex{
		DstX: mix(a.DstX, z.DstX), DstY: mix(a.DstY, z.DstY), SrcX: mix(a.SrcX, z.SrcX), SrcY: mix(a.SrcY, z.SrcY),
		ColorR: mix(a.ColorR, z.ColorR), ColorG: mix(a.ColorG, z.ColorG), ColorB: mix(a.ColorB, z.ColorB), ColorA: mix(a.ColorA, z.ColorA),
	}
}
