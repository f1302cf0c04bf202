package paint

import (
	"bytes"
	"image"
)

// atlas is the single texture that all triangles sample, along with the caches that point into it. It holds a white
// square for solid colours, and a mask for each glyph and sprite drawn so far. Masks are never evicted. When the
// texture fills up, the Painter replaces the whole atlas, so no cache outlives its pixels.
type atlas struct {
	packer  *packer
	glyphs  glyphCache
	sprites spriteCache
}

const (
	// Limits on the atlas's width and height, in pixels. The size doubles whenever it fills up.
	initialAtlasSize = 1024
	maxAtlasSize     = 4096
	// whiteSize is the size in pixels of the white square in the top left corner, whose centre is at (whiteUV,
	// whiteUV).
	whiteSize = 4
	whiteUV   = whiteSize / 2
)

// newAtlas returns an atlas of size x size pixels backed by tex.
func newAtlas(size int, tex texture) *atlas {
	white := bytes.Repeat([]byte{0xff}, whiteSize*whiteSize*4)
	tex.upload(image.Rect(0, 0, whiteSize, whiteSize), white)

	p := &packer{size: size, tex: tex, x: whiteSize + 1, rowHeight: whiteSize + 1}
	return &atlas{
		packer:  p,
		glyphs:  glyphCache{packer: p},
		sprites: spriteCache{packer: p, entries: map[shapeKey]*sprite{}},
	}
}

// texture stores an atlas's pixels.
type texture interface {
	// upload writes premultiplied RGBA into the rectangle.
	upload(r image.Rectangle, rgba []byte)
}

// mask locates a white image in the atlas that can be tinted any colour: a glyph, a sprite, or a tile from a line of
// text.
type mask struct {
	u, v, w, h float32 // top left corner and size in the atlas
	left, top  float32 // offset of that corner from the drawing origin
	stored     bool    // false until it's in the atlas; empty masks count as stored
}

// packer packs masks into a texture, in rows.
type packer struct {
	size      int // the texture's width and height, in pixels
	tex       texture
	x, y      int // the next free position in the current row
	rowHeight int
	full      bool   // a mask didn't fit; Painter.Paint will replace the atlas
	pix       []byte // scratch buffer for uploads
}

// store copies img into the atlas. It returns the zero mask if the atlas is full.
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

// allocate reserves w x h pixels plus one pixel of padding. It returns false if the atlas is full.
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
