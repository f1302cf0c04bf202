// Package picture draws runs without a display: as SVG, as PNG, and as a frame for a web page.
package picture

import (
	"image/png"
	"io"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// Picture is a draw list with a size, in points, and a background.
type Picture struct {
	List          draw.List
	Width, Height float32
	Background    draw.Color
}

// WriteSVG writes the picture as an SVG image.
func (p *Picture) WriteSVG(w io.Writer) error {
	return draw.WriteSVG(w, &p.List, p.Width, p.Height, p.Background)
}

// WritePNG writes the picture as a PNG image with scale pixels per point.
func (p *Picture) WritePNG(w io.Writer, scale float32) error { return png.Encode(w, p.Image(scale)) }

// Undrawable returns the first line for which the system has no font, or "". A PNG image shows its
// letters as boxes.
func (p *Picture) Undrawable() string {
	for i := range p.List.Cmds {
		if c := &p.List.Cmds[i]; c.Op == draw.OpText && !text.Drawable(c.Font, c.Text) {
			return c.Text
		}
	}
	return ""
}
