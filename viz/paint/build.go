package paint

import (
	"math"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// builder converts a draw list to triangles. It needs no display and reuses its buffers.
//
// Each kind of command has a draw method that converts points to pixels, culls the command if it isn't visible, and
// picks the cheapest way to draw it. These methods return the command's bounds, or noBounds if they skipped it.
// Overestimating the bounds is safe, but underestimating them can let a command escape clipping.
type builder struct {
	mesh    mesh // the result
	view    viewport
	clipper clipper
	tracer  tracer
	stroker stroker
	atlas   *atlas
}

// Preallocate enough for a busy frame. Growing to this size would take a dozen reallocations in one frame, and in
// WebAssembly each may grow the memory or trigger a garbage collection.
const (
	initialVertices = 48 << 10
	initialIndices  = 128 << 10
)

func newBuilder() builder {
	return builder{mesh: mesh{vertices: make([]ebiten.Vertex, 0, initialVertices), indices: make([]uint32, 0, initialIndices)}}
}

// build replaces the mesh with the triangles of l. The list's origin is the top left corner of area.
func (b *builder) build(l *draw.List, scale float32, area pixelRect, a *atlas) {
	b.mesh.truncate(mark{})
	b.view = viewport{area, scale}
	b.clipper.set(&b.view, draw.Rect{})
	b.atlas = a

	for k := range l.Cmds {
		c := &l.Cmds[k]
		start := b.mesh.end()
		bounds := everywhere
		switch c.Op {
		case draw.OpRect:
			bounds = b.drawRect(c)
		case draw.OpCircle:
			bounds = b.drawCircle(c)
		case draw.OpArc:
			bounds = b.drawArc(c)
		case draw.OpLine:
			bounds = b.drawLine(c, l.Points(c))
		case draw.OpPolygon:
			bounds = b.drawPolygon(c, l.Points(c))
		case draw.OpText:
			bounds = b.drawText(c)
		case draw.OpClip:
			b.clipper.set(&b.view, c.Rect)
		}
		if b.clipper.mayClip(bounds) {
			b.clipper.clip(&b.mesh, start)
		}
	}
}

// strokeOf returns the style of an arc or a line. Rectangles and circles get theirs in spriteCache.triangulate.
func strokeOf(c *draw.Cmd, scale float32) strokeStyle {
	return strokeStyle{color: premultiply(c.Stroke), width: c.Width * scale, dash: c.Dash * scale, gap: c.Gap * scale, round: c.Round}
}

// fillModeOf returns how to fill c, given its outline width in pixels. Only a solid, opaque outline hides the fill's
// edge, and outlines under a pixel wide are drawn translucent.
func fillModeOf(c *draw.Cmd, width float32) paintMode {
	if isOpaque(c.Stroke) && width >= 1 && c.Dash <= 0 {
		return coveredFill
	}
	return smoothFill
}

// drawRect fills and outlines a rectangle, snapping its edges to the pixel grid to keep them sharp.
func (b *builder) drawRect(c *draw.Cmd) pixelRect {
	scale := b.view.scale
	stroked := !isInvisible(c.Stroke) && c.Width > 0
	w := float32(0)
	if stroked {
		w = roundWidth(c.Width * scale)
	}
	exact := b.view.rect(c.Rect)
	bounds := exact.grow(w)
	if c.Rect.Empty() || b.clipper.hides(bounds) {
		return noBounds
	}

	d := pixelRect{snap(exact.x0, w), snap(exact.y0, w), snap(exact.x1, w), snap(exact.y1, w)}
	// Make it at least one pixel in each direction.
	d.x1, d.y1 = max(d.x1, d.x0+1), max(d.y1, d.y0+1)
	radius := min(c.Radius*scale, (d.x1-d.x0)/2, (d.y1-d.y0)/2)
	// Treat a radius under half a pixel as square, so that we can use plain quads.
	if radius < 0.5 {
		radius = 0
	}

	if !isInvisible(c.Fill) {
		fill := premultiply(c.Fill)
		if radius == 0 {
			b.mesh.drawQuad(d, fill)
		} else {
			s := shape{kind: rectangle, mode: fillModeOf(c, w), box: d, radius: radius}
			b.atlas.sprites.draw(&b.mesh, &s, fill)
		}
	}
	if !stroked {
		return bounds
	}

	stroke := premultiply(c.Stroke)
	if radius == 0 && c.Dash <= 0 {
		// The top, bottom, left and right sides. They mustn't overlap, because the colour may be translucent.
		h := w / 2
		b.mesh.drawQuad(pixelRect{d.x0 - h, d.y0 - h, d.x1 + h, d.y0 + h}, stroke)
		b.mesh.drawQuad(pixelRect{d.x0 - h, d.y1 - h, d.x1 + h, d.y1 + h}, stroke)
		b.mesh.drawQuad(pixelRect{d.x0 - h, d.y0 + h, d.x0 + h, d.y1 - h}, stroke)
		b.mesh.drawQuad(pixelRect{d.x1 - h, d.y0 + h, d.x1 + h, d.y1 - h}, stroke)
		return bounds
	}
	s := shape{kind: rectangle, mode: outline, box: d, radius: radius, width: w, dash: c.Dash * scale, gap: c.Gap * scale}
	b.atlas.sprites.draw(&b.mesh, &s, stroke)
	return bounds
}

// drawCircle fills and outlines a circle.
func (b *builder) drawCircle(c *draw.Cmd) pixelRect {
	scale := b.view.scale
	center := b.view.point(c.Center)
	r, w := c.Radius*scale, c.Width*scale
	bounds := center.around(r + w/2 + 1)
	if r <= 0 || b.clipper.hides(bounds) {
		return noBounds
	}

	box := center.around(0)
	if !isInvisible(c.Fill) {
		s := shape{kind: circle, mode: fillModeOf(c, w), box: box, radius: r}
		b.atlas.sprites.draw(&b.mesh, &s, premultiply(c.Fill))
	}
	if !isInvisible(c.Stroke) && w > 0 {
		s := shape{kind: circle, mode: outline, box: box, radius: r, width: w, dash: c.Dash * scale, gap: c.Gap * scale}
		if w/2 >= r { // the outline is so wide that it leaves no hole
			s = shape{kind: circle, mode: smoothFill, box: box, radius: r + w/2}
		}
		b.atlas.sprites.draw(&b.mesh, &s, premultiply(c.Stroke))
	}
	return bounds
}

// drawArc strokes part of a circle. c.From and c.To are in turns, clockwise from 12 o'clock.
func (b *builder) drawArc(c *draw.Cmd) pixelRect {
	center := b.view.point(c.Center)
	r, w := c.Radius*b.view.scale, c.Width*b.view.scale
	bounds := center.around(r + w/2 + 1)
	isEmpty := r <= 0 || w <= 0 || c.To <= c.From || isInvisible(c.Stroke)
	if isEmpty || b.clipper.hides(bounds) {
		return noBounds
	}

	s := strokeOf(c, b.view.scale)
	s.width = min(w, 2*r)
	s.closed = c.To-c.From >= 1 // a full turn
	if s.closed {
		b.stroker.stroke(&b.mesh, b.tracer.circle(center.x, center.y, r), &s)
	} else {
		b.stroker.stroke(&b.mesh, b.tracer.arc(center.x, center.y, r, c.From, c.To), &s)
	}
	return bounds
}

// drawLine strokes a line through the points.
func (b *builder) drawLine(c *draw.Cmd, points []draw.Point) pixelRect {
	if len(points) < 2 || c.Width <= 0 || isInvisible(c.Stroke) {
		return noBounds
	}
	s := strokeOf(c, b.view.scale)

	// Fast paths for the common case of two points and flat caps.
	if len(points) == 2 && !c.Round {
		p, q := points[0], points[1]
		if p.X == q.X || p.Y == q.Y {
			return b.drawAxisAlignedLine(p, q, s)
		}
		if s.dash <= 0 {
			if line, ok := newSegment(b.view.point(p), b.view.point(q)); ok {
				return b.drawSegment(&line, &s)
			}
		}
	}

	// A line that returns to its start is closed, so a triangle has four points. Closed paths list each corner once, so
	// drop the duplicate.
	s.closed = len(points) > 3 && points[0] == points[len(points)-1]
	if s.closed {
		points = points[:len(points)-1]
	}

	// A mitre extends by up to lineMiterLimit half-widths, which comes to s.width. Allow at least 8 points.
	corners, box := b.tracer.corners(&b.view, points)
	bounds := box.grow(max(8*b.view.scale, s.width))
	if len(corners) < 2 || b.clipper.hides(bounds) {
		return noBounds
	}
	b.stroker.stroke(&b.mesh, b.tracer.line(corners, &s), &s)
	return bounds
}

// drawSegment strokes a solid diagonal line.
func (b *builder) drawSegment(line *segment, s *strokeStyle) pixelRect {
	_, reach := s.fringeEdges()
	bounds := spanning(line.from, line.to).grow(reach)
	if b.clipper.hides(bounds) {
		return noBounds
	}
	line.draw(&b.mesh, s)
	return bounds
}

// drawAxisAlignedLine strokes a horizontal or vertical line with sharp edges.
func (b *builder) drawAxisAlignedLine(from, to draw.Point, s strokeStyle) pixelRect {
	w := roundWidth(s.width)
	p, q := b.view.point(from), b.view.point(to)

	// Snap the line's sides to pixel boundaries, and its ends too if it's solid.
	if from.X == to.X {
		p.x = snap(p.x, w)
		q.x = p.x
		if s.dash <= 0 {
			p.y, q.y = round(min(p.y, q.y)), round(max(p.y, q.y))
		}
	} else {
		p.y = snap(p.y, w)
		q.y = p.y
		if s.dash <= 0 {
			p.x, q.x = round(min(p.x, q.x)), round(max(p.x, q.x))
		}
	}
	bounds := spanning(p, q).grow(w)
	if b.clipper.hides(bounds) {
		return noBounds
	}

	h := w / 2
	switch {
	case s.dash > 0:
		s.width = w
		s.snapped = true
		d := float32(math.Hypot(float64(q.x-p.x), float64(q.y-p.y)))
		if d == 0 {
			return noBounds
		}
		nx, ny := (q.y-p.y)/d, -(q.x-p.x)/d
		b.stroker.stroke(&b.mesh, []pathPoint{{p.x, p.y, nx, ny}, {q.x, q.y, nx, ny}}, &s)
	case p.x == q.x:
		// Here and below, max keeps a very short line at least one pixel long.
		b.mesh.drawQuad(pixelRect{p.x - h, p.y, p.x + h, max(q.y, p.y+1)}, s.color)
	default:
		b.mesh.drawQuad(pixelRect{p.x, p.y - h, max(q.x, p.x+1), p.y + h}, s.color)
	}
	return bounds
}

// drawPolygon fills a polygon. It must be star-shaped around its centre, because mesh.fill uses a triangle fan.
func (b *builder) drawPolygon(c *draw.Cmd, points []draw.Point) pixelRect {
	if isInvisible(c.Fill) {
		return noBounds
	}
	corners, bounds := b.tracer.corners(&b.view, points)
	if len(corners) < 3 || b.clipper.hides(bounds) {
		return noBounds
	}
	b.mesh.fill(b.tracer.polygon(corners), premultiply(c.Fill))
	return bounds
}

// drawText draws a line of text glyph by glyph. A "foreign" line, one with letters missing from the embedded fonts, is
// instead drawn whole with the system fonts if possible.
func (b *builder) drawText(c *draw.Cmd) pixelRect {
	px := c.Size * b.view.scale // the font size in pixels
	if c.Text == "" || px < 1 || isInvisible(c.Fill) {
		return noBounds
	}
	p := b.view.point(c.Center)
	x, y := p.x, p.y
	// We haven't measured the text yet, so only cull it vertically.
	if b.clipper.hides(pixelRect{everywhere.x0, y - px, everywhere.x1, y + px}) {
		return noBounds
	}

	switch c.Align {
	case draw.Center:
		x -= face.Of(uint8(c.Font)).Width(c.Text) * px / 2
	case draw.Right:
		x -= face.Of(uint8(c.Font)).Width(c.Text) * px
	}
	col := premultiply(c.Fill)
	glyphs := &b.atlas.glyphs
	g := glyphs.font(c.Font, px)
	// Put the baseline half the cap height below the anchor, snapped to the pixel grid.
	base := round(y + g.capHeight/2)

	if g.face.Foreign(c.Text) {
		if tiles := glyphs.foreignTiles(g, c.Text); tiles != nil {
			for i := range tiles {
				b.mesh.drawMask(&tiles[i], round(x), base, col)
			}
			return everywhere
		}
	}

	left := x - px // no glyph overhangs by more than the font size
	for _, r := range c.Text {
		// Glyphs are cached at subpixelSteps offsets within a pixel. Pick the one nearest to x.
		at := math.Floor(float64(x)*subpixelSteps+0.5) / subpixelSteps
		pixels := math.Floor(at)
		e := glyphs.glyph(g, r, int((at-pixels)*subpixelSteps))
		x += g.face.Advance(r) * px
		if e.w == 0 { // a space, or a glyph that didn't fit in the atlas
			continue
		}
		b.mesh.drawMask(e, float32(pixels), base, col)
	}
	return pixelRect{left, y - px, x + px, y + px}
}
