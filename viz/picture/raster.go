package picture

import (
	"image"
	"image/color"
	imagedraw "image/draw"
	"math"

	"golang.org/x/image/vector"

	"raftarium/viz/draw"
	"raftarium/viz/internal/face"
)

// This file rasterizes pictures for PNG output, since package paint needs a display. Each shape is converted to
// polygons (path.go) and filled by an anti-aliasing software rasterizer.

// renderer paints draw commands into an image without a GPU.
type renderer struct {
	dst    *image.RGBA
	scale  float32         // pixels per point
	clip   image.Rectangle // the part of dst that commands may change
	shapes vector.Rasterizer
	glyphs face.Rasterizer
}

// Image rasterizes the picture at scale pixels per point.
func (p *Picture) Image(scale float32) *image.RGBA {
	r := renderer{scale: scale}
	r.clip = r.pixels(draw.Rect{W: p.Width, H: p.Height})
	r.dst = image.NewRGBA(r.clip)
	imagedraw.Draw(r.dst, r.clip, uniform(p.Background), image.Point{}, imagedraw.Src)

	for i := range p.List.Cmds {
		c := &p.List.Cmds[i]
		switch c.Op {
		case draw.OpClip:
			r.clip = r.dst.Rect
			if !c.Rect.Empty() {
				r.clip = r.clip.Intersect(r.pixels(c.Rect))
			}
		case draw.OpText:
			r.drawText(c)
		default:
			line := outline(&p.List, c)
			r.drawPolygons(c.Fill, line)
			if c.Width > 0 {
				r.drawPolygons(c.Stroke, stroke(line, c)...)
			}
		}
	}
	return r.dst
}

func uniform(c draw.Color) *image.Uniform {
	return image.NewUniform(color.NRGBA{R: uint8(c >> 24), G: uint8(c >> 16), B: uint8(c >> 8), A: uint8(c)})
}

func floor(v float32) int { return int(math.Floor(float64(v))) }

// pixels converts a rectangle from points to the nearest whole pixels.
func (r *renderer) pixels(a draw.Rect) image.Rectangle {
	k := r.scale
	return image.Rect(floor(a.X*k+0.5), floor(a.Y*k+0.5), floor((a.X+a.W)*k+0.5), floor((a.Y+a.H)*k+0.5))
}

// drawPolygons paints the union of polygons.
func (r *renderer) drawPolygons(c draw.Color, polygons ...path) {
	// For speed, rasterize only the polygons' bounding box.
	var box image.Rectangle
	for _, polygon := range polygons {
		for _, p := range polygon {
			x, y := floor(p.X*r.scale), floor(p.Y*r.scale)
			box = box.Union(image.Rect(x, y, x+1, y+1))
		}
	}
	box = box.Intersect(r.clip)
	if box.Empty() || c&0xff == 0 {
		return
	}

	r.shapes.Reset(box.Dx(), box.Dy())
	for _, polygon := range polygons {
		for i, p := range polygon {
			x, y := p.X*r.scale-float32(box.Min.X), p.Y*r.scale-float32(box.Min.Y)
			if i == 0 {
				r.shapes.MoveTo(x, y)
			} else {
				r.shapes.LineTo(x, y)
			}
		}
		r.shapes.ClosePath()
	}
	r.shapes.Draw(r.dst, box, uniform(c), image.Point{})
}

// drawText paints one line of text.
func (r *renderer) drawText(c *draw.Cmd) {
	f := face.Of(uint8(c.Font))
	px := c.Size * r.scale // the font size in pixels
	if px < 1 {
		return
	}

	// Put the baseline half the cap height below the anchor, snapped to the pixel grid.
	x := c.Center.X * r.scale
	base := floor(c.Center.Y*r.scale + float32(f.CapPixels(px))/2 + 0.5)
	switch c.Align {
	case draw.Center:
		x -= f.Width(c.Text) * px / 2
	case draw.Right:
		x -= f.Width(c.Text) * px
	}

	ink := uniform(c.Fill)
	drawMask := func(mask *image.Alpha, at image.Point) {
		box := mask.Rect.Add(at).Intersect(r.clip)
		imagedraw.DrawMask(r.dst, box, ink, image.Point{}, mask, box.Min.Sub(at), imagedraw.Over)
	}

	// Fall back on the system fonts if the embedded fonts are missing letters.
	if f.Foreign(c.Text) {
		if mask := f.ForeignMask(c.Text, px); mask != nil {
			drawMask(mask, image.Pt(floor(x), base))
			return
		}
	}
	for _, letter := range c.Text {
		mask, left, top := r.glyphs.Mask(f, px, f.Glyph(letter), x-float32(floor(x)))
		drawMask(mask, image.Pt(floor(x)+left, base+top))
		x += f.Advance(letter) * px
	}
}
