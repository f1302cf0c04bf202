package paint

import (
	"image"
	"maps"
	"math"
)

const (
	maxSpriteSize     = 96   // in pixels; larger shapes are never cached
	usesBeforeCaching = 16   // number of uses before a shape is cached
	maxSprites        = 1024 // limit on entries, including those not yet stored
)

// shape is the fill or outline of a rectangle or circle, minus its colour. It fully determines the triangles, so equal
// shapes can share a sprite.
type shape struct {
	kind             shapeKind
	mode             paintMode
	box              pixelRect // a rectangle's edges; for a circle, both corners are its centre
	radius           float32   // circle radius or corner radius
	width, dash, gap float32   // outlines only
}

type shapeKind uint16

const (
	rectangle shapeKind = iota // its box is on the pixel grid
	circle
)

type paintMode uint16

const (
	smoothFill  paintMode = iota
	coveredFill           // an outline will cover its edge, so it needs no fringe
	outline
)

// shapeKey holds a shape's raw bits, which a map can hash as one block, unlike floats. If you add a field to shape, add
// it to key too. TestShapeKeyHasRoomForEveryField keeps the two types in sync.
type shapeKey [9]uint32

func (s *shape) key() shapeKey {
	f := math.Float32bits
	kind := uint32(s.kind)<<16 | uint32(s.mode)
	return shapeKey{kind, f(s.box.x0), f(s.box.y0), f(s.box.x1), f(s.box.y1), f(s.radius), f(s.width), f(s.dash), f(s.gap)}
}

// tooLargeForSprite reports whether s exceeds maxSpriteSize, ignoring a rectangle's outline width.
func (s *shape) tooLargeForSprite() bool {
	if s.kind == circle {
		return 2*s.radius+s.width > maxSpriteSize
	}
	return max(s.box.x1-s.box.x0, s.box.y1-s.box.y0) > maxSpriteSize
}

// split divides the shape's position into a whole pixel and a box relative to that pixel. For example, a circle at
// (40.27, 7) becomes the pixel (40, 7) and a circle at (0.25, 0), so it shares its sprite with one at (90.23, 12).
func (s *shape) split() (origin pixelPoint, box pixelRect) {
	if s.kind == circle {
		x, fx := splitSubpixel(s.box.x0)
		y, fy := splitSubpixel(s.box.y0)
		return pixelPoint{x, y}, pixelRect{fx, fy, fx, fy}
	}
	x, fx := splitPixel(s.box.x0)
	y, fy := splitPixel(s.box.y0)
	w, h := s.box.x1-s.box.x0, s.box.y1-s.box.y0
	return pixelPoint{x, y}, pixelRect{fx, fy, fx + w, fy + h}
}

// spriteCache draws shapes, and caches the small ones that recur, such as log cells, key caps and messages. A cached
// shape is a sprite: a mask that is rasterised from the shape's triangles. It needs four vertices instead of a hundred.
type spriteCache struct {
	packer  *packer
	entries map[shapeKey]*sprite
	area    int // atlas pixels used by sprites

	lastShape shape
	last      *sprite // lastShape's entry, which avoids most lookups

	// Scratch space.
	tracer    tracer
	stroker   stroker
	triangles mesh // the shape being stored
	raster    rasterizer
}

// sprite is a shape's cache entry. Until the mask is stored, it just counts uses.
type sprite struct {
	mask
	uses int
}

// draw adds s to m, as a sprite if it's cached and as triangles otherwise.
func (c *spriteCache) draw(m *mesh, s *shape, col color) {
	if !s.tooLargeForSprite() {
		origin, box := s.split()
		atOrigin := *s
		atOrigin.box = box
		if e := c.use(&atOrigin); e != nil && e.stored {
			m.drawMask(&e.mask, origin.x, origin.y, col)
			return
		}
	}
	c.triangulate(m, s, col)
}

func (c *spriteCache) triangulate(m *mesh, s *shape, col color) {
	var path []pathPoint
	switch s.kind {
	case rectangle:
		path = c.tracer.rect(s.box, s.radius)
	case circle:
		path = c.tracer.circle(s.box.x0, s.box.y0, s.radius)
	}

	switch s.mode {
	case smoothFill:
		m.fill(path, col)
	case coveredFill:
		m.fillSharp(path, col)
	case outline:
		style := strokeStyle{color: col, width: s.width, dash: s.dash, gap: s.gap, closed: true, snapped: s.kind == rectangle}
		c.stroker.stroke(m, path, &style)
	}
}

// use counts a use of s, and stores its mask once it has been used often enough. It returns the entry, or nil if the
// cache is full.
func (c *spriteCache) use(s *shape) *sprite {
	if c.last == nil || c.lastShape != *s {
		c.lastShape = *s
		c.last = c.entry(s)
	}
	e := c.last
	if e == nil || e.stored {
		return e
	}

	e.uses++
	maxArea := c.packer.size * c.packer.size / 2 // the other half of the atlas is for glyphs
	if e.uses > usesBeforeCaching && c.area <= maxArea {
		e.mask = c.store(s)
	}
	return e
}

// entry finds or adds the entry for s. It returns nil if maxSprites other shapes are stored.
func (c *spriteCache) entry(s *shape) *sprite {
	key := s.key()
	if e := c.entries[key]; e != nil {
		return e
	}
	if len(c.entries) >= maxSprites {
		// Evict entries that were never stored, such as those left by a shape that keeps changing size.
		maps.DeleteFunc(c.entries, func(_ shapeKey, e *sprite) bool { return !e.stored })
		if len(c.entries) >= maxSprites {
			return nil
		}
	}
	e := &sprite{}
	c.entries[key] = e
	return e
}

// store rasterizes s into the atlas. It returns the zero mask if the shape is empty or doesn't fit.
func (c *spriteCache) store(s *shape) mask {
	c.triangles.truncate(mark{})
	c.triangulate(&c.triangles, s, opaqueWhite)

	box := c.triangles.boundsFrom(mark{})
	left, top := math.Floor(float64(box.x0)), math.Floor(float64(box.y0))
	w, h := int(math.Ceil(float64(box.x1))-left), int(math.Ceil(float64(box.y1))-top)
	isEmpty := len(c.triangles.indices) == 0 || w <= 0 || h <= 0
	// A rectangle's outline can make the mask larger than maxSpriteSize.
	if isEmpty || max(w, h) > 2*maxSpriteSize {
		return mask{}
	}

	corner := image.Pt(int(left), int(top))
	img := c.raster.render(&c.triangles, image.Rect(0, 0, w, h).Add(corner))
	result := c.packer.store(img, corner.X, corner.Y)
	if result.stored {
		c.area += (w + 1) * (h + 1) // include the packer's padding
	}
	return result
}
