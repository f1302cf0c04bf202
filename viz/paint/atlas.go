package paint

import (
	"image"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// The atlas is the one texture from which all triangles take their pixels. It has a white square for shapes
// of a plain colour, and a mask for each glyph and each sprite (a cached small shape) that was drawn so
// far. Nothing is ever removed: when the atlas is full, the Painter replaces it with an empty one.

const (
	// The side of the atlas, in pixels. It doubles each time that the atlas is full.
	initialAtlasSize = 1024
	maxAtlasSize     = 4096
	// subpixelSteps is the number of horizontal positions within a pixel at which a glyph is drawn, so
	// that the distances between letters are even.
	subpixelSteps = 4
	// sizeSteps is the number of font sizes per pixel: a size is rounded to a quarter of a pixel.
	sizeSteps = 4
	// whiteSide is the side of the white square in the top left corner, in pixels. whiteUV is both
	// coordinates of its middle.
	whiteSide = 4
	whiteUV   = whiteSide / 2
)

// texture receives the pixels of an atlas.
type texture interface {
	// upload writes premultiplied RGBA into the rectangle.
	upload(r image.Rectangle, rgba []byte)
}

// glyph is the place of a mask in the atlas. The mask shows a letter, a sprite, or a part of a line.
type glyph struct {
	u, v, w, h float32 // the top left corner in the atlas, and the size
	left, top  float32 // the offset of that corner from the point at which the mask is drawn
	stored     bool    // false until the mask is in the atlas; a blank counts as stored
}

// glyphs contains the glyphs of one font at one size.
type glyphs struct {
	font      draw.Font
	face      *face.Face
	steps     int                            // size in steps of 1/sizeSteps pixel
	capHeight float32                        // of a capital letter, in whole pixels
	latin     [256][subpixelSteps]glyph      // by rune, and by position within a pixel
	other     map[rune]*[subpixelSteps]glyph // the runes from 256 on
	lines     map[string][]glyph             // whole lines in the fonts of the system: see foreignTiles
}

// atlas packs a white square and glyphs into one texture, in rows. It draws a glyph at its first
// use.
type atlas struct {
	size      int // the side of the texture, in pixels
	tex       texture
	x, y      int // the top left corner of the free room in the current row
	rowHeight int
	full      bool   // a mask found no room; Painter.Paint then replaces the atlas
	pix       []byte // working memory for uploads

	raster   face.Rasterizer
	faces    []*glyphs
	lastFace *glyphs // the latest result of face, which saves most searches

	sprites    map[spriteBits]*sprite
	spriteArea int       // the number of pixels that sprites take
	lastKey    spriteKey // the key of lastSprite
	lastSprite *sprite   // the latest sprite that was looked up, which saves most lookups
	mask       []float32 // working memory of storeSprite
}

// newAtlas returns an atlas of size x size pixels over tex.
func newAtlas(size int, tex texture) *atlas {
	a := &atlas{size: size, tex: tex, sprites: map[spriteBits]*sprite{}}
	white := make([]byte, whiteSide*whiteSide*4)
	for i := range white {
		white[i] = 0xff
	}
	tex.upload(image.Rect(0, 0, whiteSide, whiteSide), white)
	a.x, a.rowHeight = whiteSide+1, whiteSide+1
	return a
}

// face returns the glyphs of a font. px is the size in pixels per em.
func (a *atlas) face(f draw.Font, px float32) *glyphs {
	steps := max(int(px*sizeSteps+0.5), sizeSteps)
	if l := a.lastFace; l != nil && l.font == f && l.steps == steps {
		return l
	}
	for _, g := range a.faces {
		if g.font == f && g.steps == steps {
			a.lastFace = g
			return g
		}
	}

	g := &glyphs{font: f, face: face.Of(uint8(f)), steps: steps, other: map[rune]*[subpixelSteps]glyph{}, lines: map[string][]glyph{}}
	g.capHeight = float32(g.face.CapPixels(g.px()))
	a.faces = append(a.faces, g)
	a.lastFace = g
	return g
}

// px returns the font size in pixels per em.
func (g *glyphs) px() float32 { return float32(g.steps) / sizeSteps }

// glyph returns the place of a rune's glyph, and draws it if necessary. shift is its position within a
// pixel, from 0 to subpixelSteps-1. If the atlas is full, glyph returns a blank and sets full.
func (a *atlas) glyph(g *glyphs, r rune, shift int) *glyph {
	var e *glyph
	if r >= 0 && r < 256 {
		e = &g.latin[r][shift]
	} else {
		row := g.other[r]
		if row == nil {
			row = new([subpixelSteps]glyph)
			g.other[r] = row
		}
		e = &row[shift]
	}
	if !e.stored {
		*e = a.store(a.raster.Mask(g.face, g.px(), g.face.Glyph(r), float32(shift)/subpixelSteps))
	}
	return e
}

// store copies a mask into the atlas. It returns the zero glyph if the atlas is full.
func (a *atlas) store(mask *image.Alpha, left, top int) glyph {
	w, h := mask.Rect.Dx(), mask.Rect.Dy()
	if w == 0 || h == 0 {
		return glyph{stored: true}
	}
	at, ok := a.allocate(w, h)
	if !ok {
		a.full = true
		return glyph{}
	}

	a.pix = a.pix[:0]
	for y := range h {
		for _, v := range mask.Pix[y*mask.Stride:][:w] {
			a.pix = append(a.pix, v, v, v, v)
		}
	}
	a.tex.upload(image.Rect(at.X, at.Y, at.X+w, at.Y+h), a.pix)
	return glyph{u: float32(at.X), v: float32(at.Y), w: float32(w), h: float32(h), left: float32(left), top: float32(top), stored: true}
}

// allocate returns free room for w x h pixels with a free pixel around it. It returns false if the
// atlas is full.
func (a *atlas) allocate(w, h int) (image.Point, bool) {
	if a.x+w+1 > a.size { // begin a new row
		a.x = 0
		a.y += a.rowHeight
		a.rowHeight = 0
	}
	if w+1 > a.size || a.y+h+1 > a.size {
		return image.Point{}, false
	}
	p := image.Pt(a.x, a.y)
	a.x += w + 1
	a.rowHeight = max(a.rowHeight, h+1)
	return p, true
}
