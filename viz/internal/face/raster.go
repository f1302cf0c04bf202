package face

import (
	"image"
	"image/draw"
	"math"

	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"
)

// This file turns a glyph's outline into a mask, which records how much of each pixel the glyph covers. Small text
// looks blurry if the flat tops and bottoms of its letters fall mid-pixel. As a simple form of hinting, the outline is
// first stretched vertically to put the baseline, x-height and cap height on pixel boundaries.

// Rasterizer converts glyphs to coverage masks. It reuses its memory and is not safe for concurrent
// use. Its zero value is ready for use.
type Rasterizer struct {
	buf  sfnt.Buffer
	r    vector.Rasterizer
	mask image.Alpha
}

// overshoot is how far round letters extend beyond flat ones, in thousandths of an em. At normal text sizes, it would
// only blur their edges.
const overshoot = 18

// CapPixels returns the height of capital letters in the masks, in whole pixels.
func (f *Face) CapPixels(px float32) int {
	return max(int(f.CapHeight*px+0.5), 1)
}

// Mask renders g at px pixels per em, moved right by shift, a fraction of a pixel. The glyph's origin is at (-left,
// -top) in the mask. The mask is valid until the next call, and is empty for whitespace.
//
// To keep small text sharp, the baseline, x-height and cap height are snapped to whole pixels. Widths are unchanged.
func (z *Rasterizer) Mask(face *Face, px float32, g Glyph, shift float32) (mask *image.Alpha, left, top int) {
	z.mask = image.Alpha{Pix: z.mask.Pix[:0]}
	segments := face.font.segments(&z.buf, g)
	if len(segments) == 0 {
		return &z.mask, 0, 0
	}

	// Size the mask to the outline's bounding box.
	fit := newFitter(face, px)
	minX, minY := float32(math.Inf(1)), float32(math.Inf(1))
	maxX, maxY := float32(math.Inf(-1)), float32(math.Inf(-1))
	for i := range segments {
		for _, p := range segments[i].Args[:pointCount(segments[i].Op)] {
			x, y := fit.x(p)+shift, fit.y(p)
			minX, maxX = min(minX, x), max(maxX, x)
			minY, maxY = min(minY, y), max(maxY, y)
		}
	}
	left, top = int(math.Floor(float64(minX))), int(math.Floor(float64(minY)))
	w, h := int(math.Ceil(float64(maxX)))-left, int(math.Ceil(float64(maxY)))-top
	if w <= 0 || h <= 0 {
		return &z.mask, 0, 0
	}

	z.r.Reset(w, h)
	z.r.DrawOp = draw.Src
	z.trace(segments, &fit, shift-float32(left), -float32(top))
	if n := w * h; cap(z.mask.Pix) < n {
		z.mask.Pix = make([]byte, n)
	} else {
		z.mask.Pix = z.mask.Pix[:n]
	}
	z.mask.Stride, z.mask.Rect = w, image.Rect(0, 0, w, h)
	z.r.Draw(&z.mask, z.mask.Rect, image.Opaque, image.Point{})
	return &z.mask, left, top
}

// trace passes the outline, translated by dx and dy, to the rasterizer.
func (z *Rasterizer) trace(segments sfnt.Segments, fit *fitter, dx, dy float32) {
	for i := range segments {
		var x, y [3]float32
		for k, p := range segments[i].Args[:pointCount(segments[i].Op)] {
			x[k], y[k] = fit.x(p)+dx, fit.y(p)+dy
		}
		switch segments[i].Op {
		case sfnt.SegmentOpMoveTo:
			if i > 0 {
				z.r.ClosePath()
			}
			z.r.MoveTo(x[0], y[0])
		case sfnt.SegmentOpLineTo:
			z.r.LineTo(x[0], y[0])
		case sfnt.SegmentOpQuadTo:
			z.r.QuadTo(x[0], y[0], x[1], y[1])
		case sfnt.SegmentOpCubeTo:
			z.r.CubeTo(x[0], y[0], x[1], y[1], x[2], y[2])
		}
	}
	z.r.ClosePath()
}

// fitter converts font units to pixels, fitting heights to the pixel grid by interpolating linearly between knots.
type fitter struct {
	scale float32 // pixels per font unit
	knots [8]knot // in ascending order
}

// knot maps a height above the baseline from font units to pixels.
type knot struct{ from, to float32 }

// maxFittedSize is the font size, in pixels, above which text keeps its original shape.
const maxFittedSize = 48

func newFitter(face *Face, px float32) fitter {
	em := float32(face.font.unitsPerEm)
	scale := px / em
	over := em * overshoot / 1000
	xHeight, capHeight := float32(face.font.xHeight), float32(face.font.capHeight)
	round := func(v float32) float32 { return float32(math.Round(float64(v))) }
	xPixels, capPixels := max(round(xHeight*scale), 1), max(round(capHeight*scale), 1)

	// Each reference line and its overshoot map to the same height, so that round letters align with flat ones.
	f := fitter{scale: scale, knots: [...]knot{
		{from: -em, to: -em * scale}, // descenders keep their shape
		{from: -3 * over, to: -3 * over * scale},
		{from: -over, to: 0},
		{from: 0, to: 0}, // the baseline
		{from: xHeight, to: xPixels},
		{from: xHeight + over, to: xPixels},
		{from: capHeight, to: capPixels},
		{from: capHeight + over, to: capPixels},
	}}
	if px > maxFittedSize {
		for i := range f.knots {
			f.knots[i].to = f.knots[i].from * scale
		}
	}
	return f
}

func (f *fitter) x(p fixed.Point26_6) float32 { return float32(p.X) * f.scale }

// y converts p.Y from font units to pixels, both measured down from the baseline. Outside the knots' range, the outline
// is simply scaled.
func (f *fitter) y(p fixed.Point26_6) float32 {
	y := -float32(p.Y) // knots are measured upwards
	last := f.knots[len(f.knots)-1]
	if y >= last.from {
		return -(last.to + (y-last.from)*f.scale)
	}
	for i := len(f.knots) - 2; i >= 0; i-- {
		if a, b := f.knots[i], f.knots[i+1]; y >= a.from {
			return -(a.to + (y-a.from)*(b.to-a.to)/(b.from-a.from))
		}
	}
	return -y * f.scale
}
