package paint

import (
	"math"
	"slices"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// This file converts each command of a draw.List to triangles. A list is in points, and everything here is
// in device pixels.
//
// Rectangles and horizontal or vertical lines are moved onto the pixel grid, so that their edges are sharp.
// Other shapes are drawn in two steps: a method such as circlePath (path.go) puts the outline into
// builder.path, and drawFill or drawStroke (stroke.go) makes its triangles. These have a fringe, which is a
// band of one pixel that fades to transparent and so smooths the edge. A small shape that recurs is drawn
// from a sprite, a mask of it in the atlas (sprite.go).
//
// A draw.Color is 0xRRGGBBAA, so c&0xff is its alpha.

// pixelRect is a rectangle in device pixels, given by two corners.
type pixelRect struct{ x0, y0, x1, y1 float32 }

// color is a premultiplied colour with channels from 0 to 1.
type color struct{ r, g, b, a float32 }

// opaque is white, the colour in which sprites are stored.
var opaque = color{1, 1, 1, 1}

func premultiply(c draw.Color) color {
	a := float32(c&0xff) / 255
	f := a / 255
	return color{float32(c>>24&0xff) * f, float32(c>>16&0xff) * f, float32(c>>8&0xff) * f, a}
}

// fade multiplies the opacity by f.
func (c color) fade(f float32) color { return color{c.r * f, c.g * f, c.b * f, c.a * f} }

// builder converts a list to triangles. It needs no screen, and reuses its memory.
type builder struct {
	vertices []ebiten.Vertex
	indices  []uint32 // three positions in vertices for each triangle

	scale   float32   // device pixels per point
	view    pixelRect // the visible rectangle
	clip    pixelRect // valid only while clipped is true
	clipped bool
	// commandBounds encloses the current command, without its fringe. cull sets it, and build reads it
	// to skip the clipping of a command that is well inside the clip rectangle.
	commandBounds pixelRect
	atlas         *atlas

	path           []pathPoint // the outline that drawFill and drawStroke draw
	scratchPath    []pathPoint // working memory of linePath and drawDashes
	scratchIndices []uint32    // working memory of clipFrom
}

// A builder starts with room for a crowded frame. Growing to that size would take a dozen steps in
// one frame, and in WebAssembly each step may enlarge the memory or start the garbage collector.
const (
	initialVertices = 48 << 10
	initialIndices  = 128 << 10
)

func newBuilder() builder {
	return builder{vertices: make([]ebiten.Vertex, 0, initialVertices), indices: make([]uint32, 0, initialIndices)}
}

// build replaces the triangles with those of l. The list's origin is the view's top left corner.
func (b *builder) build(l *draw.List, scale float32, view pixelRect, a *atlas) {
	b.vertices, b.indices = b.vertices[:0], b.indices[:0]
	b.scale = scale
	b.view = view
	b.clip = view
	b.clipped = false
	b.atlas = a

	for k := range l.Cmds {
		c := &l.Cmds[k]
		firstVertex, firstIndex := len(b.vertices), len(b.indices)
		b.commandBounds = everywhere
		switch c.Op {
		case draw.OpRect:
			b.drawRect(c)
		case draw.OpCircle:
			b.drawCircle(c)
		case draw.OpArc:
			b.drawArc(c)
		case draw.OpLine:
			b.drawLine(c, l.Points(c))
		case draw.OpPolygon:
			b.drawPolygon(c, l.Points(c))
		case draw.OpText:
			b.drawText(c)
		case draw.OpClip:
			b.setClip(c.Rect)
		}
		if b.clipped && len(b.indices) > firstIndex && !b.isInsideClip() {
			b.clipFrom(firstVertex, firstIndex)
		}
	}
}

// toPixels converts a position to device pixels.
func (b *builder) toPixels(p draw.Point) (x, y float32) {
	return b.view.x0 + p.X*b.scale, b.view.y0 + p.Y*b.scale
}

func round(v float32) float32 { return float32(math.Floor(float64(v) + 0.5)) }

// wholeWidth converts the width of a stroke along the pixel grid to whole pixels, at least one.
func (b *builder) wholeWidth(width float32) float32 { return max(round(width*b.scale), 1) }

// snap moves a coordinate so that a stroke of w pixels around it ends between pixels. For an edge,
// w is 0.
func snap(v, w float32) float32 { return round(v-w/2) + w/2 }

// setClip limits the following commands to r. An empty r ends the clipping.
func (b *builder) setClip(r draw.Rect) {
	b.clipped = !r.Empty()
	if !b.clipped {
		return
	}
	x0, y0 := b.toPixels(draw.Point{X: r.X, Y: r.Y})
	x1, y1 := b.toPixels(draw.Point{X: r.X + r.W, Y: r.Y + r.H})
	b.clip = pixelRect{max(round(x0), b.view.x0), max(round(y0), b.view.y0), min(round(x1), b.view.x1), min(round(y1), b.view.y1)}
}

// everywhere is the bounds of a command that was not measured.
var everywhere = pixelRect{-1e9, -1e9, 1e9, 1e9}

// noBounds is the value from which include starts: the first point replaces all four sides.
var noBounds = pixelRect{1e9, 1e9, -1e9, -1e9}

// include returns the smallest rectangle that contains d and a point.
func (d pixelRect) include(x, y float32) pixelRect {
	return pixelRect{min(d.x0, x), min(d.y0, y), max(d.x1, x), max(d.y1, y)}
}

// boundsFrom returns the bounds of the vertices from firstVertex to the last one.
func (b *builder) boundsFrom(firstVertex int) pixelRect {
	box := noBounds
	for k := firstVertex; k < len(b.vertices); k++ {
		box = box.include(b.vertices[k].DstX, b.vertices[k].DstY)
	}
	return box
}

// isInsideClip reports whether the bounds of the current command are inside the clip rectangle. It does
// not examine vertices.
func (b *builder) isInsideClip() bool {
	// commandBounds omits the fringe and the rounding to the pixel grid, so allow this many pixels for them.
	const fringe = 2
	r, c := &b.commandBounds, &b.clip
	return r.x0-fringe >= c.x0 && r.y0-fringe >= c.y0 && r.x1+fringe <= c.x1 && r.y1+fringe <= c.y1
}

// cull records d as the bounds of the current command. It reports whether they are outside the view or the
// clip rectangle, so that the caller need not draw the command.
func (b *builder) cull(d pixelRect) bool {
	b.commandBounds = d
	c := &b.view
	if b.clipped {
		c = &b.clip
	}
	return d.x1 < c.x0 || d.x0 > c.x1 || d.y1 < c.y0 || d.y0 > c.y1
}

// addVertices appends n vertices and returns the index of the first. The caller must write them in place,
// because a frame spends most of its time here. They contain the values of an earlier frame, except
// for the custom fields, which are never set.
func (b *builder) addVertices(n int) int {
	at := len(b.vertices)
	if at+n > cap(b.vertices) {
		b.vertices = slices.Grow(b.vertices, max(n, at)) // small steps would allocate five times the final size
	}
	b.vertices = b.vertices[:at+n]
	return at
}

// setVertex gives a vertex a position and a plain colour. The triangles multiply their colour with the
// atlas, so the vertex points at the white square there.
func setVertex(v *ebiten.Vertex, x, y, r, g, b, a float32) {
	v.DstX, v.DstY = x, y
	v.SrcX, v.SrcY = whiteUV, whiteUV
	setColor(v, r, g, b, a)
}

func setColor(v *ebiten.Vertex, r, g, b, a float32) {
	v.ColorR, v.ColorG = r, g
	v.ColorB, v.ColorA = b, a
}

// addVertex appends a vertex with the texture of the white square and returns its index.
func (b *builder) addVertex(x, y float32, c color) uint32 {
	n := b.addVertices(1)
	setVertex(&b.vertices[n], x, y, c.r, c.g, c.b, c.a)
	return uint32(n)
}

// drawQuad appends a rectangle without a fringe.
func (b *builder) drawQuad(d pixelRect, c color) {
	at := b.addVertices(4)
	v := b.vertices[at : at+4 : at+4]
	setVertex(&v[0], d.x0, d.y0, c.r, c.g, c.b, c.a)
	setVertex(&v[1], d.x1, d.y0, c.r, c.g, c.b, c.a)
	setVertex(&v[2], d.x1, d.y1, c.r, c.g, c.b, c.a)
	setVertex(&v[3], d.x0, d.y1, c.r, c.g, c.b, c.a)
	n := uint32(at)
	b.indices = append(b.indices, n, n+1, n+2, n, n+2, n+3)
}

// strokeCoversEdge reports whether c has an opaque outline without dashes. Such an outline covers the edge
// of the filling, which then needs no fringe.
func strokeCoversEdge(c *draw.Cmd) bool { return c.Stroke&0xff == 0xff && c.Width > 0 && c.Dash <= 0 }

// drawRect fills and outlines a rectangle, with its edges on the pixel grid.
func (b *builder) drawRect(c *draw.Cmd) {
	stroked := c.Stroke&0xff != 0 && c.Width > 0
	w := float32(0)
	if stroked {
		w = b.wholeWidth(c.Width)
	}
	x0, y0 := b.toPixels(draw.Point{X: c.Rect.X, Y: c.Rect.Y})
	x1, y1 := b.toPixels(draw.Point{X: c.Rect.X + c.Rect.W, Y: c.Rect.Y + c.Rect.H})
	if c.Rect.Empty() || b.cull(pixelRect{x0 - w, y0 - w, x1 + w, y1 + w}) {
		return
	}

	d := pixelRect{snap(x0, w), snap(y0, w), snap(x1, w), snap(y1, w)}
	// Every shape is at least one pixel large.
	d.x1, d.y1 = max(d.x1, d.x0+1), max(d.y1, d.y0+1)
	radius := min(c.Radius*b.scale, (d.x1-d.x0)/2, (d.y1-d.y0)/2)
	// A corner of less than half a pixel counts as square, which allows the plain quads below.
	if radius < 0.5 {
		radius = 0
	}

	if c.Fill&0xff != 0 {
		fill := premultiply(c.Fill)
		if radius == 0 {
			b.drawQuad(d, fill)
		} else {
			b.drawRectFill(d, radius, fill, strokeCoversEdge(c))
		}
	}
	if !stroked {
		return
	}

	stroke := premultiply(c.Stroke)
	if radius == 0 && c.Dash <= 0 {
		// The top, bottom, left and right sides. They do not overlap, because the colour may be translucent.
		h := w / 2
		b.drawQuad(pixelRect{d.x0 - h, d.y0 - h, d.x1 + h, d.y0 + h}, stroke)
		b.drawQuad(pixelRect{d.x0 - h, d.y1 - h, d.x1 + h, d.y1 + h}, stroke)
		b.drawQuad(pixelRect{d.x0 - h, d.y0 + h, d.x0 + h, d.y1 - h}, stroke)
		b.drawQuad(pixelRect{d.x1 - h, d.y0 + h, d.x1 + h, d.y1 - h}, stroke)
		return
	}
	b.drawRectStroke(d, radius, strokeStyle{color: stroke, width: w, dash: c.Dash * b.scale, gap: c.Gap * b.scale, closed: true, snapped: true})
}

// splitPixel splits a coordinate into whole pixels and a fraction.
func splitPixel(v float32) (pixels, rest float32) {
	pixels = float32(math.Floor(float64(v)))
	return pixels, v - pixels
}

// drawSprite draws a shape from its sprite, with its origin at the whole pixel (x, y). It returns false if
// the shape has no sprite, and the caller must then draw its triangles.
//
// To make the sprite, it calls build, which must draw the shape near (0, 0) in the colour opaque.
func (b *builder) drawSprite(key *spriteKey, x, y float32, c color, build func()) bool {
	s := b.atlas.sprite(key)
	if s == nil {
		return false
	}
	if !s.stored {
		firstVertex, firstIndex := len(b.vertices), len(b.indices)
		build()
		b.storeSprite(s, firstVertex, firstIndex)
	}
	if s.stored {
		b.drawMask(&s.glyph, x, y, c)
	}
	return s.stored
}

// drawRectFill fills a rectangle with round corners. noFringe omits the fringe, for a shape whose outline will cover
// the edge.
//
// Like drawRectStroke, drawDisc and drawRing, it tries a sprite first, and otherwise draws the triangles in place. The
// key must contain every value that build reads, or two different shapes would share a sprite.
func (b *builder) drawRectFill(d pixelRect, radius float32, c color, noFringe bool) {
	w, h := d.x1-d.x0, d.y1-d.y0
	x, fx := splitPixel(d.x0)
	y, fy := splitPixel(d.y0)
	key := spriteKey{kind: rectFill, noFringe: noFringe, fx: fx, fy: fy, w: w, h: h, r: radius}
	build := func() {
		b.rectPath(pixelRect{fx, fy, fx + w, fy + h}, radius)
		b.drawFill(opaque, noFringe)
	}
	if max(w, h) > maxSpriteSide || !b.drawSprite(&key, x, y, c, build) {
		b.rectPath(d, radius)
		b.drawFill(c, noFringe)
	}
}

// drawRectStroke outlines a rectangle that has round corners or dashes.
func (b *builder) drawRectStroke(d pixelRect, radius float32, st strokeStyle) {
	w, h := d.x1-d.x0, d.y1-d.y0
	x, fx := splitPixel(d.x0)
	y, fy := splitPixel(d.y0)
	key := spriteKey{kind: rectStroke, fx: fx, fy: fy, w: w, h: h, r: radius, stroke: st.width, dash: st.dash, gap: st.gap}
	build := func() {
		b.rectPath(pixelRect{fx, fy, fx + w, fy + h}, radius)
		b.drawStroke(st.forSprite())
	}
	if max(w, h) > maxSpriteSide || !b.drawSprite(&key, x, y, st.color, build) {
		b.rectPath(d, radius)
		b.drawStroke(st)
	}
}

// forSprite returns the style without its colour, which drawMask adds at each use of the sprite.
func (st strokeStyle) forSprite() strokeStyle {
	st.color = opaque
	return st
}

// drawCircle fills and outlines a circle.
func (b *builder) drawCircle(c *draw.Cmd) {
	x, y := b.toPixels(c.Center)
	r, w := c.Radius*b.scale, c.Width*b.scale
	reach := r + w/2 + 1
	if r <= 0 || b.cull(pixelRect{x - reach, y - reach, x + reach, y + reach}) {
		return
	}

	if c.Fill&0xff != 0 {
		// An outline of less than one pixel is drawn translucent, so it cannot cover the edge of the filling.
		b.drawDisc(x, y, r, premultiply(c.Fill), strokeCoversEdge(c) && w >= 1)
	}

	stroked := c.Stroke&0xff != 0 && w > 0
	if !stroked {
		return
	}
	if w/2 >= r { // the outline is so wide that it leaves no hole
		b.drawDisc(x, y, r+w/2, premultiply(c.Stroke), withFringe)
	} else {
		b.drawRing(x, y, r, strokeStyle{color: premultiply(c.Stroke), width: w, dash: c.Dash * b.scale, gap: c.Gap * b.scale, closed: true})
	}
}

// splitSubpixel is splitPixel after rounding v to one of subpixelSteps positions within a pixel. The
// difference is invisible, and a moving circle then needs only a few sprites.
func splitSubpixel(v float32) (pixels, rest float32) {
	return splitPixel(float32(math.Floor(float64(v)*subpixelSteps+0.5)) / subpixelSteps)
}

// drawDisc fills a circle. For noFringe, see drawFill.
func (b *builder) drawDisc(x, y, r float32, c color, noFringe bool) {
	px, fx := splitSubpixel(x)
	py, fy := splitSubpixel(y)
	key := spriteKey{kind: circleFill, noFringe: noFringe, fx: fx, fy: fy, r: r}
	build := func() {
		b.circlePath(fx, fy, r)
		b.drawFill(opaque, noFringe)
	}
	if 2*r > maxSpriteSide || !b.drawSprite(&key, px, py, c, build) {
		b.circlePath(x, y, r)
		b.drawFill(c, noFringe)
	}
}

// drawRing outlines a circle.
func (b *builder) drawRing(x, y, r float32, st strokeStyle) {
	px, fx := splitSubpixel(x)
	py, fy := splitSubpixel(y)
	key := spriteKey{kind: circleStroke, fx: fx, fy: fy, r: r, stroke: st.width, dash: st.dash, gap: st.gap}
	build := func() {
		b.circlePath(fx, fy, r)
		b.drawStroke(st.forSprite())
	}
	if 2*r+st.width > maxSpriteSide || !b.drawSprite(&key, px, py, st.color, build) {
		b.circlePath(x, y, r)
		b.drawStroke(st)
	}
}

// drawArc strokes a part of a circle. c.From and c.To are in turns, clockwise from 12 o'clock.
func (b *builder) drawArc(c *draw.Cmd) {
	x, y := b.toPixels(c.Center)
	r, w := c.Radius*b.scale, c.Width*b.scale
	reach := r + w/2 + 1
	isEmpty := r <= 0 || w <= 0 || c.To <= c.From || c.Stroke&0xff == 0
	if isEmpty || b.cull(pixelRect{x - reach, y - reach, x + reach, y + reach}) {
		return
	}

	s := strokeStyle{color: premultiply(c.Stroke), width: min(w, 2*r), dash: c.Dash * b.scale, gap: c.Gap * b.scale, round: c.Round}
	if c.To-c.From >= 1 { // a full turn
		s.closed = true
		b.circlePath(x, y, r)
	} else {
		b.arcPath(x, y, r, c.From, c.To)
	}
	b.drawStroke(s)
}

// drawLine strokes a line through the points.
func (b *builder) drawLine(c *draw.Cmd, points []draw.Point) {
	if len(points) < 2 || c.Width <= 0 || c.Stroke&0xff == 0 {
		return
	}
	s := strokeStyle{color: premultiply(c.Stroke), width: c.Width * b.scale, dash: c.Dash * b.scale, gap: c.Gap * b.scale, round: c.Round}

	// Most lines have two points and flat ends, and there are faster ways to draw those.
	if len(points) == 2 && !c.Round {
		p, q := points[0], points[1]
		if p.X == q.X || p.Y == q.Y {
			b.drawGridLine(p, q, s)
			return
		}
		if s.dash <= 0 && b.drawSegment(p, q, s) {
			return
		}
	}

	// A line that returns to its start is a closed outline, such as a triangle of four points. A closed path has each
	// corner only once, so drop the repeated point.
	s.closed = len(points) > 3 && points[0] == points[len(points)-1]
	if s.closed {
		points = points[:len(points)-1]
	}
	if b.linePath(points, s) {
		b.drawStroke(s)
	}
}

// drawGridLine strokes a horizontal or vertical line with sharp sides.
func (b *builder) drawGridLine(p, q draw.Point, s strokeStyle) {
	w := max(round(s.width), 1)
	x0, y0 := b.toPixels(p)
	x1, y1 := b.toPixels(q)

	// Put the sides of the line between two pixels, and also its ends if it has no dashes.
	if p.X == q.X {
		x0 = snap(x0, w)
		x1 = x0
		if s.dash <= 0 {
			y0, y1 = round(min(y0, y1)), round(max(y0, y1))
		}
	} else {
		y0 = snap(y0, w)
		y1 = y0
		if s.dash <= 0 {
			x0, x1 = round(min(x0, x1)), round(max(x0, x1))
		}
	}
	if b.cull(pixelRect{min(x0, x1) - w, min(y0, y1) - w, max(x0, x1) + w, max(y0, y1) + w}) {
		return
	}

	h := w / 2
	switch {
	case s.dash > 0:
		s.width, s.snapped = w, true
		b.path = b.path[:0]
		d := float32(math.Hypot(float64(x1-x0), float64(y1-y0)))
		if d == 0 {
			return
		}
		nx, ny := (y1-y0)/d, -(x1-x0)/d
		b.path = append(b.path, pathPoint{x: x0, y: y0, nx: nx, ny: ny}, pathPoint{x: x1, y: y1, nx: nx, ny: ny})
		b.drawStroke(s)
	case x0 == x1:
		// Here and below, max keeps a very short line at least one pixel long.
		b.drawQuad(pixelRect{x0 - h, y0, x0 + h, max(y1, y0+1)}, s.color)
	default:
		b.drawQuad(pixelRect{x0, y0 - h, max(x1, x0+1), y0 + h}, s.color)
	}
}

// drawPolygon fills a polygon. All of its edge must be visible from its middle, because drawFill uses a fan of
// triangles.
func (b *builder) drawPolygon(c *draw.Cmd, points []draw.Point) {
	if len(points) < 3 || c.Fill&0xff == 0 || !b.polygonPath(points) {
		return
	}
	b.drawFill(premultiply(c.Fill), withFringe)
}

// drawText draws a line of text, glyph by glyph. A line with letters that the embedded fonts lack is
// "foreign": the fonts of the system draw it as a whole, if they can.
func (b *builder) drawText(c *draw.Cmd) {
	px := c.Size * b.scale // the font size in pixels
	if c.Text == "" || px < 1 || c.Fill&0xff == 0 {
		return
	}
	x, y := b.toPixels(c.Center)
	// The width of the text is not known yet, so only its height can cull it. The loop at the end narrows
	// commandBounds to the real width.
	if b.cull(pixelRect{everywhere.x0, y - px, everywhere.x1, y + px}) {
		return
	}

	switch c.Align {
	case draw.Center:
		x -= face.Of(uint8(c.Font)).Width(c.Text) * px / 2
	case draw.Right:
		x -= face.Of(uint8(c.Font)).Width(c.Text) * px
	}
	col := premultiply(c.Fill)
	a := b.atlas
	g := a.face(c.Font, px)
	// The baseline is on the pixel grid, half the height of a capital below the middle.
	base := round(y + g.capHeight/2)

	if g.face.Foreign(c.Text) {
		if tiles := a.foreignTiles(g, c.Text); tiles != nil {
			b.commandBounds = everywhere
			for i := range tiles {
				b.drawMask(&tiles[i], round(x), base, col)
			}
			return
		}
	}

	b.commandBounds.x0 = x - px // no letter extends further to the left than its size
	for _, r := range c.Text {
		// The atlas has each glyph at subpixelSteps offsets within a pixel. Choose the one nearest to x.
		at := math.Floor(float64(x)*subpixelSteps+0.5) / subpixelSteps
		pixels := math.Floor(at)
		e := a.glyph(g, r, int((at-pixels)*subpixelSteps))
		x += g.face.Advance(r) * px
		if e.w == 0 { // a space, or a glyph for which the atlas had no room
			continue
		}
		b.drawMask(e, float32(pixels), base, col)
	}
	b.commandBounds.x1 = x + px
}
