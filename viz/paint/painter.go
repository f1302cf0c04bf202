// Package paint paints a draw.List with Ebitengine. It converts the whole list to one batch of triangles,
// which all take their pixels from one texture, the atlas.
//
// The graphics card does not smooth edges. So each shape gets a fringe: a band of one device pixel across
// its edge, in which the colour fades from opaque to transparent. It has two rows of vertices, half a pixel
// inside and half a pixel outside the edge. The outer row's colour is written as 0, 0, 0, 0 or color{}.
//
// A list is in points. The builder (build.go) converts each command to device pixels, and passes it to these
// parts, none of which knows the builder:
//
//   - The tracer (path.go) returns a shape's outline as a path.
//   - The mesh (mesh.go) collects the triangles. It draws plain rectangles and masks, and fills paths.
//   - The stroker (stroke.go) divides a path into dashes, each of which is a strip (strip.go).
//   - The clipper (clip.go) cuts a command's triangles at the clip rectangle.
//   - The atlas (atlas.go) has two caches, which share its texture: one for glyphs (glyphs.go), and one for
//     sprites (sprite.go). The latter draws every circle and every rounded or dashed rectangle, cached or not.
//
// The tests need the build tag slow.
package paint

import (
	"image"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
)

// Painter paints lists. It reuses its atlas and its slices from frame to frame. Use it only in
// Ebitengine's Draw.
type Painter struct {
	builder builder
	atlas   *atlas
	img     *ebiten.Image // the texture of the atlas
	scale   float32       // the scale for which the atlas was filled
	opts    ebiten.DrawTrianglesOptions
}

// NewPainter returns a Painter. Its images are created at the first call of Paint.
func NewPainter() *Painter {
	return &Painter{builder: newBuilder(), opts: ebiten.DrawTrianglesOptions{ColorScaleMode: ebiten.ColorScaleModePremultipliedAlpha}}
}

// Paint paints the list onto dst without clearing dst. The list's origin is the top left corner of
// dst. scale is the number of device pixels per point; a scale that is not positive counts as 1.
func (p *Painter) Paint(dst *ebiten.Image, l *draw.List, scale float64) {
	s := float32(scale)
	if !(s > 0) { // unlike s <= 0, this is true for NaN
		s = 1
	}
	if p.atlas == nil || p.scale != s {
		p.scale = s
		p.reset(initialAtlasSize)
	}

	at := dst.Bounds().Min
	view := pixelRect{float32(at.X), float32(at.Y), float32(dst.Bounds().Max.X), float32(dst.Bounds().Max.Y)}
	p.builder.build(l, s, view, p.atlas)
	if p.atlas.packer.full {
		// The atlas had no room for some glyphs. It never frees any, so start again with an empty and
		// larger one. If that is full too, this frame lacks those glyphs.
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

// imageTexture is a texture on the graphics card.
type imageTexture struct{ img *ebiten.Image }

func (t imageTexture) upload(r image.Rectangle, rgba []byte) {
	t.img.SubImage(r).(*ebiten.Image).WritePixels(rgba)
}
