package paint

import "github.com/hajimehoshi/ebiten/v2"

// A frame is one batch of triangles, so the graphics card cannot clip a single command. This file cuts the
// triangles themselves, at one side of the clip rectangle after the other (the algorithm of Sutherland and
// Hodgman).

// clipFrom clips the latest command to the clip rectangle. Its triangles begin at firstIndex, and their
// vertices at firstVertex.
func (b *builder) clipFrom(firstVertex, firstIndex int) {
	d := &b.clip
	box := b.boundsFrom(firstVertex)
	allInside := box.x0 >= d.x0 && box.y0 >= d.y0 && box.x1 <= d.x1 && box.y1 <= d.y1
	if allInside {
		return
	}
	allOutside := box.x1 <= d.x0 || box.y1 <= d.y0 || box.x0 >= d.x1 || box.y0 >= d.y1
	if allOutside {
		b.vertices, b.indices = b.vertices[:firstVertex], b.indices[:firstIndex]
		return
	}

	// Take the triangles out of the frame. clipTriangle appends the visible part of each one again.
	b.scratchIndices = append(b.scratchIndices[:0], b.indices[firstIndex:]...)
	b.indices = b.indices[:firstIndex]
	for k := 0; k < len(b.scratchIndices); k += 3 {
		b.clipTriangle(b.scratchIndices[k], b.scratchIndices[k+1], b.scratchIndices[k+2])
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
func (d *pixelRect) outside(v *ebiten.Vertex) (bits int) {
	if v.DstX < d.x0 {
		bits |= 1 << leftSide
	}
	if v.DstX > d.x1 {
		bits |= 1 << rightSide
	}
	if v.DstY < d.y0 {
		bits |= 1 << topSide
	}
	if v.DstY > d.y1 {
		bits |= 1 << bottomSide
	}
	return bits
}

// clipTriangle appends the part of a triangle that is inside the clip rectangle. p, q and r are the
// positions of its corners in b.vertices.
func (b *builder) clipTriangle(p, q, r uint32) {
	d := &b.clip
	outsideP := d.outside(&b.vertices[p])
	outsideQ := d.outside(&b.vertices[q])
	outsideR := d.outside(&b.vertices[r])
	crossedSides := outsideP | outsideQ | outsideR
	if crossedSides == 0 {
		b.indices = append(b.indices, p, q, r)
		return
	}
	if outsideP&outsideQ&outsideR != 0 { // all corners are beyond the same side
		return
	}

	// Each side turns the n corners of poly into the m corners of next. A triangle cut by four lines has
	// at most seven corners.
	var buf [2][8]ebiten.Vertex
	buf[0] = [8]ebiten.Vertex{b.vertices[p], b.vertices[q], b.vertices[r]}
	poly, next := &buf[0], &buf[1]
	n := 3
	for side := range sideCount {
		if crossedSides&(1<<side) == 0 {
			continue
		}
		m := 0
		for k := range n {
			from, to := &poly[k], &poly[(k+1)%n]
			fromDepth, toDepth := d.depth(side, from), d.depth(side, to)
			if fromDepth >= 0 {
				next[m] = *from
				m++
			}
			if (fromDepth >= 0) != (toDepth >= 0) { // this edge crosses the side
				next[m] = lerp(from, to, fromDepth/(fromDepth-toDepth))
				m++
			}
		}
		poly, next = next, poly
		n = m
		if n < 3 {
			return
		}
	}

	// The remaining polygon is convex, so a fan of triangles fills it.
	first := uint32(len(b.vertices))
	b.vertices = append(b.vertices, poly[:n]...)
	for k := uint32(2); k < uint32(n); k++ {
		b.indices = append(b.indices, first, first+k-1, first+k)
	}
}

// depth returns the distance of a vertex from a side of the rectangle, positive inside.
func (d *pixelRect) depth(side int, v *ebiten.Vertex) float32 {
	switch side {
	case leftSide:
		return v.DstX - d.x0
	case rightSide:
		return d.x1 - v.DstX
	case topSide:
		return v.DstY - d.y0
	}
	return d.y1 - v.DstY
}

// lerp returns the vertex at the fraction f of the way from a to z, with its texture position and colour.
func lerp(a, z *ebiten.Vertex, f float32) ebiten.Vertex {
	mix := func(x, y float32) float32 { return x + (y-x)*f }
	return ebiten.Vertex{
		DstX: mix(a.DstX, z.DstX), DstY: mix(a.DstY, z.DstY), SrcX: mix(a.SrcX, z.SrcX), SrcY: mix(a.SrcY, z.SrcY),
		ColorR: mix(a.ColorR, z.ColorR), ColorG: mix(a.ColorG, z.ColorG), ColorB: mix(a.ColorB, z.ColorB), ColorA: mix(a.ColorA, z.ColorA),
	}
}
