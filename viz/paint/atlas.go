package paint

import "image"

// atlas is the one texture from which all triangles take their pixels, with the caches that refer to it. It has a white
// square for shapes of a plain colour, and a mask for each glyph and each sprite that was drawn so far. Nothing is ever
// removed: when the texture is full, the Painter replaces the whole atlas, so no cache outlives its pixels.
type atlas struct {
	packer  *packer
	glyphs  glyphCache
	sprites spriteCache
}

const (
	// The side of the atlas, in pixels. It doubles each time that the atlas is full.
	initialAtlasSize = 1024
	maxAtlasSize     = 4096
	// whiteSide is the side of the white square in the top left corner, in pixels. whiteUV is both
	// coordinates of its middle.
	whiteSide = 4
	whiteUV   = whiteSide / 2
)

// newAtlas returns an atlas of size x size pixels over tex.
func newAtlas(size int, tex texture) *atlas {
	white := make([]byte, whiteSide*whiteSide*4)
	for i := range white {
		white[i] = 0xff
	}
	tex.upload(image.Rect(0, 0, whiteSide, whiteSide), white)

	p := &packer{size: size, tex: tex, x: whiteSide + 1, rowHeight: whiteSide + 1}
	return &atlas{
		packer:  p,
		glyphs:  glyphCache{packer: p},
		sprites: spriteCache{packer: p, entries: map[shapeKey]*sprite{}},
	}
}

// texture receives the pixels of an atlas.
type texture interface {
	// upload writes premultiplied RGBA into the rectangle.
	upload(r image.Rectangle, rgba []byte)
}

// mask is a white picture in the atlas, which can be drawn in any colour: a glyph, a sprite, or a part of a line.
type mask struct {
	u, v, w, h float32 // the top left corner in the atlas, and the size
	left, top  float32 // the offset of that corner from the point at which the mask is drawn
	stored     bool    // false until the mask is in the atlas; a blank counts as stored
}

// packer packs masks into a texture, in rows.
type packer struct {
	size      int // the side of the texture, in pixels
	tex       texture
	x, y      int // the top left corner of the free room in the current row
	rowHeight int
	full      bool   // a mask found no room; Painter.Paint then replaces the atlas
	pix       []byte // working memory for uploads
}

// store copies a picture into the atlas. It returns the zero mask if the atlas is full.
func (p *packer) store(img *image.Alpha, left, top int) mask {
	w, h := img.Rect.Dx(), img.Rect.Dy()
	if w == 0 || h == 0 {
		return mask{stored: true}
	}
	at, ok := p.allocate(w, h)
	if !ok {
		p.full = true
		return mask{}
	}

	p.pix = p.pix[:0]
	for y := range h {
		for _, v := range img.Pix[y*img.Stride:][:w] {
			p.pix = append(p.pix, v, v, v, v)
		}
	}
	p.tex.upload(image.Rect(at.X, at.Y, at.X+w, at.Y+h), p.pix)
	return mask{u: float32(at.X), v: float32(at.Y), w: float32(w), h: float32(h), left: float32(left), top: float32(top), stored: true}
}

// allocate returns free room for w x h pixels with a free pixel around it. It returns false if the
// atlas is full.
func (p *packer) allocate(w, h int) (image.Point, bool) {
	if p.x+w+1 > p.size { // begin a new row
		p.x = 0
		p.y += p.rowHeight
		p.rowHeight = 0
	}
	if w+1 > p.size || p.y+h+1 > p.size {
		return image.Point{}, false
	}
	at := image.Pt(p.x, p.y)
	p.x += w + 1
	p.rowHeight = max(p.rowHeight, h+1)
	return at, true
}
