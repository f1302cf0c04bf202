package paint

import (
	"image"
	"math"
)

// The atlas caches small shapes that are drawn often, such as log cells, key caps and messages. Such a
// cached shape is a sprite: a white mask, which is rasterised from the triangles of the shape and can be
// drawn in any colour. It needs four vertices instead of a hundred.

const (
	maxSpriteSide     = 96   // in pixels: larger shapes stay triangles
	usesBeforeCaching = 16   // number of uses before a shape is cached
	maxSprites        = 1024 // number of shapes that are cached or counted
)

// spriteKey describes a shape without its whole-pixel position and its colour.
type spriteKey struct {
	kind            shapeKind
	noFringe        bool    // see drawFill
	fx, fy          float32 // the position of its corner or centre within a pixel
	w, h, r, stroke float32 // width, height, radius, and the width of the outline
	dash, gap       float32
}

type shapeKind uint8

const (
	rectFill shapeKind = iota
	rectStroke
	circleFill
	circleStroke
)

// sprite is the atlas's entry for a shape. It only counts the uses until its glyph is stored.
type sprite struct {
	glyph
	uses int
}

// spriteBits is a spriteKey as a map key that can be hashed and compared in one piece. A new field of spriteKey must
// be added here and in bits.
type spriteBits [9]uint32

func (k *spriteKey) bits() spriteBits {
	kind := uint32(k.kind) << 1
	if k.noFringe {
		kind |= 1
	}
	f := math.Float32bits
	return spriteBits{kind, f(k.fx), f(k.fy), f(k.w), f(k.h), f(k.r), f(k.stroke), f(k.dash), f(k.gap)}
}

// sprite counts a use of a shape, and returns its entry. If that is not stored yet, the caller must store
// it. sprite returns nil for a shape that must be drawn as triangles.
func (a *atlas) sprite(key *spriteKey) *sprite {
	if a.lastSprite != nil && a.lastKey == *key {
		return a.lastSprite.use(a)
	}
	bits := key.bits()
	s := a.sprites[bits]
	if s == nil {
		if len(a.sprites) >= maxSprites {
			// Remove the shapes that were never cached, such as those of a shape that changes its
			// size.
			for k, s := range a.sprites {
				if !s.stored {
					delete(a.sprites, k)
				}
			}
			if len(a.sprites) >= maxSprites {
				return nil
			}
		}
		s = &sprite{}
		a.sprites[bits] = s
	}
	a.lastKey, a.lastSprite = *key, s
	return s.use(a)
}

// use counts a use. It returns s if that is stored or due to be stored, and nil otherwise.
func (s *sprite) use(a *atlas) *sprite {
	if s.stored {
		return s
	}
	s.uses++
	// Sprites may take half of the atlas. The other half is for glyphs.
	if s.uses <= usesBeforeCaching || a.spriteArea > a.size*a.size/2 {
		return nil
	}
	return s
}

// storeSprite turns the triangles from firstIndex on into the mask of s, and removes them and their
// vertices from the frame. They must be white and near the origin. If there is no room, s stays unstored.
func (b *builder) storeSprite(s *sprite, firstVertex, firstIndex int) {
	a := b.atlas
	box := b.boundsFrom(firstVertex)
	left, top := math.Floor(float64(box.x0)), math.Floor(float64(box.y0))
	w, h := int(math.Ceil(float64(box.x1))-left), int(math.Ceil(float64(box.y1))-top)
	defer func() { b.vertices, b.indices = b.vertices[:firstVertex], b.indices[:firstIndex] }()
	isEmpty := len(b.indices) == firstIndex || w <= 0 || h <= 0
	// The callers compare a rectangle with maxSpriteSide without its outline, so the mask may be larger than that.
	if isEmpty || max(w, h) > 2*maxSpriteSide {
		return
	}
	at, ok := a.allocate(w, h)
	if !ok {
		a.full = true // Painter.Paint then builds the frame again with a new atlas
		return
	}

	a.mask = append(a.mask[:0], make([]float32, w*h)...)
	for k := firstIndex; k < len(b.indices); k += 3 {
		b.rasterize(a.mask, w, h, float32(left), float32(top), b.indices[k:k+3])
	}

	// Convert the opacities to premultiplied white, in which all four channels are equal.
	a.pix = a.pix[:0]
	for _, v := range a.mask {
		c := byte(min(v, 1)*255 + 0.5)
		a.pix = append(a.pix, c, c, c, c)
	}
	a.tex.upload(image.Rect(at.X, at.Y, at.X+w, at.Y+h), a.pix)
	a.spriteArea += (w + 1) * (h + 1) // allocate leaves a free pixel after each mask
	s.glyph = glyph{u: float32(at.X), v: float32(at.Y), w: float32(w), h: float32(h), left: float32(left), top: float32(top), stored: true}
}

// rasterize adds a triangle to the mask, as the graphics card would draw it. The mask has w x h opacities,
// and its top left corner is at (left, top).
func (b *builder) rasterize(mask []float32, w, h int, left, top float32, corners []uint32) {
	p := &b.vertices[corners[0]]
	q := &b.vertices[corners[1]]
	r := &b.vertices[corners[2]]

	// The samples are slightly beside the centres of the pixels, so that none is on an edge between two
	// triangles. The offsets in x and y differ, which also keeps them off the diagonals.
	const beside = 0.5 + 1.0/1031
	px, py := p.DstX-left-beside, p.DstY-top-beside-1.0/4099
	qx, qy := q.DstX-left-beside, q.DstY-top-beside-1.0/4099
	rx, ry := r.DstX-left-beside, r.DstY-top-beside-1.0/4099
	area := (qx-px)*(ry-py) - (rx-px)*(qy-py)
	if area == 0 {
		return
	}

	x0, x1 := max(int(min(px, qx, rx)), 0), min(int(max(px, qx, rx))+1, w-1)
	y0, y1 := max(int(min(py, qy, ry)), 0), min(int(max(py, qy, ry))+1, h-1)
	for y := y0; y <= y1; y++ {
		for x := x0; x <= x1; x++ {
			fx, fy := float32(x), float32(y)
			// u, v and t are the weights of p, q and r at this pixel. Outside the triangle, one is
			// negative.
			u := ((qx-fx)*(ry-fy) - (rx-fx)*(qy-fy)) / area
			v := ((rx-fx)*(py-fy) - (px-fx)*(ry-fy)) / area
			if t := 1 - u - v; u >= 0 && v >= 0 && t >= 0 {
				alpha := u*p.ColorA + v*q.ColorA + t*r.ColorA
				m := &mask[y*w+x]
				*m = alpha + *m*(1-alpha) // blend over the earlier triangles
			}
		}
	}
}

// drawMask draws a glyph or a sprite in the colour c. Its origin (x, y) must be at a whole pixel.
func (b *builder) drawMask(e *glyph, x, y float32, c color) {
	n := b.addVertices(4)
	v := b.vertices[n : n+4 : n+4]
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
	b.indices = append(b.indices, f, f+1, f+2, f, f+2, f+3)
}
