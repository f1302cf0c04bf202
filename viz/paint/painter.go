// Package paint renders a draw.List with Ebitengine. A [Painter] converts the whole list into a single batch of
// triangles that all sample one texture, the atlas.
//
// The GPU doesn't anti-alias edges, so curved and slanted edges get a fringe: a band one device pixel wide, straddling
// the edge, that fades from opaque to transparent. Its two rows of vertices lie half a pixel inside and outside the
// edge. In the code, the outer row's colour appears as 0, 0, 0, 0 or color{}.
//
// Start reading at the builder (build.go). It converts each command from points to device pixels and hands it to these
// parts, none of which depends on the builder:
//
//   - The tracer (path.go) turns a shape's outline into a path.
//   - The mesh (mesh.go) collects the triangles. It draws plain rectangles and masks, and fills paths.
//   - The stroker (stroke.go) splits a path into dashes and draws each as a strip (strip.go).
//   - The clipper (clip.go) clips a command's triangles to the clip rectangle.
//   - The atlas (atlas.go) holds two caches that share its texture: glyphs (glyphs.go) and sprites (sprite.go). Every
//     circle and every rounded or dashed rectangle goes through the sprite cache, whether or not it gets cached.
//
// The tests need the "slow" build tag.
package paint

import (
	"image"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
)

// Painter paints draw lists, reusing its atlas and buffers from frame to frame. Only use it within Ebitengine's Draw.
type Painter struct {
	builder builder
	atlas   *atlas
	img     *ebiten.Image // the atlas texture
	scale   float32       // the scale that the atlas was rendered at
	opts    ebiten.DrawTrianglesOptions
}

// NewPainter returns a Painter. Its texture is created on the first call to Paint.
func NewPainter() *Painter {
	return &Painter{builder: newBuilder(), opts: ebiten.DrawTrianglesOptions{ColorScaleMode: ebiten.ColorScaleModePremultipliedAlpha}}
}

// Paint paints l onto dst without clearing it first. The list's origin is dst's top left corner. scale is in device
// pixels per point, and is treated as 1 if it isn't positive.
func (p *Painter) Paint(dst *ebiten.Image, l *draw.List, scale float64) {
	s := float32(scale)
	if !(s > 0) { // unlike s <= 0, this is true for NaN
		s = 1
	}
	if p.atlas == nil || p.scale != s {
		p.scale = s
		p.reset(initialAtlasSize)
	}

	origin := dst.Bounds().Min
	view := pixelRect{float32(origin.X), float32(origin.Y), float32(dst.Bounds().Max.X), float32(dst.Bounds().Max.Y)}
	p.builder.build(l, s, view, p.atlas)
	if p.atlas.packer.full {
		// Some glyphs didn't fit. The atlas never evicts, so retry with an empty one, which is larger unless it has
		// reached the size limit. If that fills up too, this frame goes without them.
		p.reset(min(2*p.atlas.packer.size, maxAtlasSize, ebiten.MaxImageSize()))
		p.builder.build(l, s, view, p.atlas)
		p.atlas.packer.full = false
	}
	dst.DrawTriangles32(p.builder.mesh.vertices, p.builder.mesh.indices, p.img, &p.opts)
}

// reset creates an empty atlas of the given size.
func (p *Painter) reset(size int) {
	if p.img != nil {
		p.img.Deallocate()
	}
	p.img = ebiten.NewImageWithOptions(image.Rect(0, 0, size, size), &ebiten.NewImageOptions{Unmanaged: true})
	p.atlas = newAtlas(size, imageTexture{p.img})
}

// imageTexture is a GPU texture.
type imageTexture struct{ img *ebiten.Image }

func (t imageTexture) upload(r image.Rectangle, rgba []byte) {
	t.img.SubImage(r).(*ebiten.Image).WritePixels(rgba)
}
