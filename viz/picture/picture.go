// Package picture renders runs without a display, as SVG, PNG or an embeddable iframe.
//
// [Views] lists the kinds of image. [View.Open] plays a scenario up to the position to be shown and returns a
// [Subject]. The view's Draw function turns that into a [Picture], using package scene just as the visualizer does.
// Start reading at views.go.
package picture

import (
	"image/png"
	"io"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// Picture is a draw list with a size in points and a background colour.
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

// Undrawable returns the first line of text that no available font can draw, or "". In a PNG, its letters appear as
// boxes.
func (p *Picture) Undrawable() string {
	for i := range p.List.Cmds {
		if c := &p.List.Cmds[i]; c.Op == draw.OpText && !text.Drawable(c.Font, c.Text) {
			return c.Text
		}
	}
	return ""
}
