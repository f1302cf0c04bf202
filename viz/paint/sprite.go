package paint

import (
	"image"
	"math"
)

const (
	maxSpriteSide     = 96   // in pixels: larger shapes stay triangles
	usesBeforeCaching = 16   // number of uses before a shape is cached
	maxSprites        = 1024 // number of shapes that are cached or counted
)

// shape is the filling or the outline of a rectangle or circle, without its colour. Its triangles are made from this
// value alone, so equal shapes can share a sprite.
type shape struct {
	form             form
	part             part
	box              pixelRect // a rectangle's edges; for a circle, both corners are its centre
	radius           float32   // of the circle, or of the rectangle's corners
	width, dash, gap float32   // of an outline
}

type form uint16

const (
	rectangle form = iota // its box is on the pixel grid
	circle
)

type part uint16

const (
	filling        part = iota
	coveredFilling      // an outline will cover its edge, so it needs no fringe
	outline
)

// shapeKey has the bits of a shape. A map hashes them in one piece, which it can't do with floats.
// Add each new field of shape to key. TestShapeKeyHasRoomForEveryField keeps the two types in step.
type shapeKey [9]uint32

func (s *shape) key() shapeKey {
	f := math.Float32bits
	kind := uint32(s.form)<<16 | uint32(s.part)
	return shapeKey{kind, f(s.box.x0), f(s.box.y0), f(s.box.x1), f(s.box.y1), f(s.radius), f(s.width), f(s.dash), f(s.gap)}
}

// tooLargeForSprite compares the shape with maxSpriteSide. It ignores the width of a rectangle's outline.
func (s *shape) tooLargeForSprite() bool {
	if s.form == circle {
		return 2*s.radius+s.width > maxSpriteSide
	}
	return max(s.box.x1-s.box.x0, s.box.y1-s.box.y0) > maxSpriteSide
}

// split divides the shape's position into a whole pixel and a box relative to that pixel. For example, a circle at
// (40.27, 7) becomes the pixel (40, 7) and a circle at (0.25, 0), so it shares its sprite with one at (90.23, 12).
func (s *shape) split() (origin pixelPoint, box pixelRect) {
	if s.form == circle {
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
	area    int // the number of pixels that sprites take in the atlas

	lastShape shape
	last      *sprite // the entry of lastShape, which saves most lookups

	// Working memory.
	tracer    tracer
	stroker   stroker
	triangles mesh // of the shape that is being stored
	raster    rasterizer
}

// sprite is the cache's entry for a shape. It only counts the uses until its mask is stored.
type sprite struct {
	mask
	uses int
}

// draw adds a shape to m, from its sprite if it has one, and as triangles otherwise.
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

// triangulate adds the triangles of a shape to m.
func (c *spriteCache) triangulate(m *mesh, s *shape, col color) {
	var path []pathPoint
	switch s.form {
	case rectangle:
		path = c.tracer.rect(s.box, s.radius)
	case circle:
		path = c.tracer.circle(s.box.x0, s.box.y0, s.radius)
	}

	switch s.part {
	case filling:
		m.fill(path, col)
	case coveredFilling:
		m.fillSharp(path, col)
	case outline:
		style := strokeStyle{color: col, width: s.width, dash: s.dash, gap: s.gap, closed: true, snapped: s.form == rectangle}
		c.stroker.stroke(m, path, &style)
	}
}

// use counts a use of a shape, and stores its mask once that is due. It returns the shape's entry, or nil if the cache
// has no room for one.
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

// entry finds or adds the entry of a shape. It returns nil if maxSprites other shapes are stored.
func (c *spriteCache) entry(s *shape) *sprite {
	key := s.key()
	if e := c.entries[key]; e != nil {
		return e
	}
	if len(c.entries) >= maxSprites {
		// Remove the entries that were never stored, such as those of a shape that changes its size.
		for k, e := range c.entries {
			if !e.stored {
				delete(c.entries, k)
			}
		}
		if len(c.entries) >= maxSprites {
			return nil
		}
	}
	e := &sprite{}
	c.entries[key] = e
	return e
}

// store draws a shape into the atlas. It returns the zero mask if the shape is empty or doesn't fit.
func (c *spriteCache) store(s *shape) mask {
	c.triangles.truncate(mark{})
	c.triangulate(&c.triangles, s, opaque)

	box := c.triangles.boundsFrom(mark{})
	left, top := math.Floor(float64(box.x0)), math.Floor(float64(box.y0))
	w, h := int(math.Ceil(float64(box.x1))-left), int(math.Ceil(float64(box.y1))-top)
	isEmpty := len(c.triangles.indices) == 0 || w <= 0 || h <= 0
	// A rectangle's outline can make the mask larger than maxSpriteSide.
	if isEmpty || max(w, h) > 2*maxSpriteSide {
		return mask{}
	}

	corner := image.Pt(int(left), int(top))
	img := c.raster.render(&c.triangles, image.Rect(0, 0, w, h).Add(corner))
	result := c.packer.store(img, corner.X, corner.Y)
	if result.stored {
		c.area += (w + 1) * (h + 1) // the packer leaves a free pixel after each mask
	}
	return result
}
