package turns

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// canvas measures and draws at this screen's text size. It copies the shell's context, so it adds to the same draw list
// and node tree without changing the shell's text size. The clip is copied too, so don't keep a canvas across calls.
//
// Lengths are in points, and there are two scale factors. An "unscaled" length grows with the text: convert it with
// c.Size, except for font sizes passed to methods such as c.Width and c.Text, which convert them for you. A length "at
// scale 1" grows with the cluster and logs: multiply it by c.scale.
type canvas struct {
	ui.Context
	bindings   widget.Bindings
	narrow     bool    // use the phone layout
	presenting bool    // presentation mode, with large text
	scale      float32 // 1 in a normal window
}

// margin returns the window's side margin.
func (c *canvas) margin() float32 {
	if c.narrow {
		return 8
	}
	return 24
}
