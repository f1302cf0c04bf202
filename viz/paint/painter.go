// Package paint paints a draw.List with Ebitengine. It uses one atlas and one batch of triangles,
// and smooths edges with a fringe of one device pixel.
package paint

import (
	"image"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/draw"
)

// Painter paints lists. It reuses its atlas and its slices from frame to frame. Use it only in
// Ebitengine's Draw.
type Painter struct {
	b     builder
	atlas *atlas
	img   *ebiten.Image
	scale float32
	opts  ebiten.DrawTrianglesOptions
}

// NewPainter returns a Painter. Its images are created at the first call of Paint.
func NewPainter() *Painter {
	return &Painter{b: newBuilder(), opts: ebiten.DrawTrianglesOptions{ColorScaleMode: ebiten.ColorScaleModePremultipliedAlpha}}
}

// Paint paints the list onto dst without clearing dst. The list's origin is the top left corner of
// dst. scale is the number of device pixels per point; a scale that is not positive counts as 1.
func (p *Painter) Paint(dst *ebiten.Image, l *draw.List, scale float64) {
	s := float32(scale)
	if !(s > 0) {
		s = 1
	}
	if p.atlas == nil || p.scale != s {
		p.scale = s
		p.reset(atlasStart)
	}
	at := dst.Bounds().Min
	view := device{float32(at.X), float32(at.Y), float32(dst.Bounds().Max.X), float32(dst.Bounds().Max.Y)}
	p.b.build(l, s, view, p.atlas)
	if p.atlas.full {
		// The atlas is full, because of former sizes or because it is too small. Start again with a
		// larger one.
		p.reset(min(2*p.atlas.size, atlasMost, ebiten.MaxImageSize()))
		p.b.build(l, s, view, p.atlas)
		p.atlas.full = false
	}
	dst.DrawTriangles32(p.b.v, p.b.i, p.img, &p.opts)
}

// reset creates an empty atlas of the given size.
func (p *Painter) reset(size int) {
	if p.img != nil {
		p.img.Deallocate()
	}
	p.img = ebiten.NewImageWithOptions(image.Rect(0, 0, size, size), &ebiten.NewImageOptions{Unmanaged: true})
	p.atlas = newAtlas(size, imageTexture{p.img})
}

type imageTexture struct{ img *ebiten.Image }

func (t imageTexture) upload(r image.Rectangle, rgba []byte) {
	t.img.SubImage(r).(*ebiten.Image).WritePixels(rgba)
}
