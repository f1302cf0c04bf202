package turns

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// display has the properties of the window that select the layout and the sizes.
type display struct {
	narrow     bool    // the layout of a phone
	presenting bool    // a presentation, whose text is large
	scale      float32 // 1 in a window of ordinary size
}

// canvas measures and draws at the text size of this screen. Its context is a copy of the shell's: it adds to the same
// shapes and nodes, but leaves the shell's text size alone.
//
// Lengths are in points, and there are two factors. A length "before the scale" grows with the text: c.Size converts
// it, and methods such as c.Width and c.Text convert a font size themselves. A length "at scale 1" grows with the
// cluster and the logs, so multiply it by c.scale.
type canvas struct {
	ui.Context
	display
	bindings widget.Bindings
}

func newCanvas(s widget.Surface, d display) *canvas {
	c := &canvas{Context: *s.Context, display: d, bindings: s.Bindings}
	switch {
	case d.narrow:
		c.Type = 1
	case d.presenting: // the scale is already large in a presentation
		c.Type = d.scale
	default: // body text gets 15 points at scale 1
		c.Type = d.scale * 15 / ui.SizeBody
	}
	return c
}

// margin returns the distance of the contents from the sides of the window.
func (c *canvas) margin() float32 {
	if c.narrow {
		return 8
	}
	return 24
}
