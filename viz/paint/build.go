package paint

import (
	"math"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// builder converts a list to triangles. It needs no screen, and reuses its memory.
//
// It has a draw method for each kind of command, which converts points to pixels, skips the command if it is out of
// sight, and chooses the cheapest way to draw it. Each returns the command's bounds, or noBounds if it skipped the
// command. Bounds may be too large, but if they are too small, the command can escape clipping.
type builder struct {
	mesh    mesh // the result
	view    viewport
	clipper clipper
	tracer  tracer
	stroker stroker
	atlas   *atlas
}

// A builder starts with room for a crowded frame. Growing to that size would take a dozen steps in
// one frame, and in WebAssembly each step may enlarge the memory or start the garbage collector.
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
		if b.clipper.mayCut(bounds) {
			b.clipper.cut(&b.mesh, start)
		}
	}
}

// strokeOf returns the style of an arc or a line. Rectangles and circles get theirs in spriteCache.triangulate.
func strokeOf(c *draw.Cmd, scale float32) strokeStyle {
	return strokeStyle{color: premultiply(c.Stroke), width: c.Width * scale, dash: c.Dash * scale, gap: c.Gap * scale, round: c.Round}
}

// fillingOf returns the kind of c's filling, given the width of its outline in pixels. Only an opaque outline without
// dashes covers the filling's edge, and one of less than a pixel is drawn translucent.
func fillingOf(c *draw.Cmd, width float32) part {
	if isOpaque(c.Stroke) && width >= 1 && c.Dash <= 0 {
		return coveredFilling
	}
	return filling
}

// drawRect fills and outlines a rectangle, with its edges on the pixel grid so that they are sharp.
func (b *builder) drawRect(c *draw.Cmd) pixelRect {
	scale := b.view.scale
	stroked := !isInvisible(c.Stroke) && c.Width > 0
	w := float32(0)
	if stroked {
		w = wholeWidth(c.Width * scale)
	}
	exact := b.view.rect(c.Rect)
	bounds := exact.grow(w)
	if c.Rect.Empty() || b.clipper.hides(bounds) {
		return noBounds
	}

	d := pixelRect{snap(exact.x0, w), snap(exact.y0, w), snap(exact.x1, w), snap(exact.y1, w)}
	// Every shape is at least one pixel large.
	d.x1, d.y1 = max(d.x1, d.x0+1), max(d.y1, d.y0+1)
	radius := min(c.Radius*scale, (d.x1-d.x0)/2, (d.y1-d.y0)/2)
	// A corner of less than half a pixel counts as square, which allows the plain quads below.
	if radius < 0.5 {
		radius = 0
	}

	if !isInvisible(c.Fill) {
		fill := premultiply(c.Fill)
		if radius == 0 {
			b.mesh.drawQuad(d, fill)
		} else {
			s := shape{form: rectangle, part: fillingOf(c, w), box: d, radius: radius}
			b.atlas.sprites.draw(&b.mesh, &s, fill)
		}
	}
	if !stroked {
		return bounds
	}

	stroke := premultiply(c.Stroke)
	if radius == 0 && c.Dash <= 0 {
		// The top, bottom, left and right sides. They do not overlap, because the colour may be translucent.
		h := w / 2
		b.mesh.drawQuad(pixelRect{d.x0 - h, d.y0 - h, d.x1 + h, d.y0 + h}, stroke)
		b.mesh.drawQuad(pixelRect{d.x0 - h, d.y1 - h, d.x1 + h, d.y1 + h}, stroke)
		b.mesh.drawQuad(pixelRect{d.x0 - h, d.y0 + h, d.x0 + h, d.y1 - h}, stroke)
		b.mesh.drawQuad(pixelRect{d.x1 - h, d.y0 + h, d.x1 + h, d.y1 - h}, stroke)
		return bounds
	}
	s := shape{form: rectangle, part: outline, box: d, radius: radius, width: w, dash: c.Dash * scale, gap: c.Gap * scale}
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
		s := shape{form: circle, part: fillingOf(c, w), box: box, radius: r}
		b.atlas.sprites.draw(&b.mesh, &s, premultiply(c.Fill))
	}
	if !isInvisible(c.Stroke) && w > 0 {
		s := shape{form: circle, part: outline, box: box, radius: r, width: w, dash: c.Dash * scale, gap: c.Gap * scale}
		if w/2 >= r { // the outline is so wide that it leaves no hole
			s = shape{form: circle, part: filling, box: box, radius: r + w/2}
		}
		b.atlas.sprites.draw(&b.mesh, &s, premultiply(c.Stroke))
	}
	return bounds
}

// drawArc strokes a part of a circle. c.From and c.To are in turns, clockwise from 12 o'clock.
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

	// Most lines have two points and flat ends, and there are faster ways to draw those.
	if len(points) == 2 && !c.Round {
		p, q := points[0], points[1]
		if p.X == q.X || p.Y == q.Y {
			return b.drawGridLine(p, q, s)
		}
		if s.dash <= 0 {
			if line, ok := newSegment(b.view.point(p), b.view.point(q)); ok {
				return b.drawSegment(&line, &s)
			}
		}
	}

	// A line that returns to its start is a closed outline, such as a triangle of four points. A closed path has each
	// corner only once, so drop the repeated point.
	s.closed = len(points) > 3 && points[0] == points[len(points)-1]
	if s.closed {
		points = points[:len(points)-1]
	}

	// A corner extends up to lineMiterLimit times half the width, which is s.width. The margin is at least 8 points.
	corners, box := b.tracer.corners(&b.view, points)
	bounds := box.grow(max(8*b.view.scale, s.width))
	if len(corners) < 2 || b.clipper.hides(bounds) {
		return noBounds
	}
	b.stroker.stroke(&b.mesh, b.tracer.line(corners, &s), &s)
	return bounds
}

// drawSegment strokes a slanted line without dashes.
func (b *builder) drawSegment(line *segment, s *strokeStyle) pixelRect {
	_, reach := s.fringeEdges()
	bounds := spanning(line.from, line.to).grow(reach)
	if b.clipper.hides(bounds) {
		return noBounds
	}
	line.draw(&b.mesh, s)
	return bounds
}

// drawGridLine strokes a horizontal or vertical line with sharp sides.
func (b *builder) drawGridLine(from, to draw.Point, s strokeStyle) pixelRect {
	w := wholeWidth(s.width)
	p, q := b.view.point(from), b.view.point(to)

	// Put the sides of the line between two pixels, and also its ends if it has no dashes.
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

// drawPolygon fills a polygon. All of its edge must be visible from its middle, because mesh.fill uses a fan of
// triangles.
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

// drawText draws a line of text, glyph by glyph. A line with letters that the embedded fonts lack is
// "foreign": the fonts of the system draw it as a whole, if they can.
func (b *builder) drawText(c *draw.Cmd) pixelRect {
	px := c.Size * b.view.scale // the font size in pixels
	if c.Text == "" || px < 1 || isInvisible(c.Fill) {
		return noBounds
	}
	p := b.view.point(c.Center)
	x, y := p.x, p.y
	// The width of the text is not known yet, so only its height can show that it is out of sight.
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
	// The baseline is on the pixel grid, half the height of a capital below the middle.
	base := round(y + g.capHeight/2)

	if g.face.Foreign(c.Text) {
		if tiles := glyphs.foreignTiles(g, c.Text); tiles != nil {
			for i := range tiles {
				b.mesh.drawMask(&tiles[i], round(x), base, col)
			}
			return everywhere
		}
	}

	left := x - px // no letter extends further to the left than its size
	for _, r := range c.Text {
		// The atlas has each glyph at subpixelSteps offsets within a pixel. Choose the one nearest to x.
		at := math.Floor(float64(x)*subpixelSteps+0.5) / subpixelSteps
		pixels := math.Floor(at)
		e := glyphs.glyph(g, r, int((at-pixels)*subpixelSteps))
		x += g.face.Advance(r) * px
		if e.w == 0 { // a space, or a glyph for which the atlas had no room
			continue
		}
		b.mesh.drawMask(e, float32(pixels), base, col)
	}
	return pixelRect{left, y - px, x + px, y + px}
}
