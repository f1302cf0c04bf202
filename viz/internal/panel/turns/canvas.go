package turns

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// canvas measures and draws at the text size of this screen. Its context is a copy of the shell's: it adds to the same
// shapes and nodes, but leaves the shell's text size alone. The clip is copied too, so keep no canvas beyond one call.
//
// Lengths are in points, and there are two factors. A length "before the scale" grows with the text: c.Size converts
// it, and methods such as c.Width and c.Text convert a font size themselves. A length "at scale 1" grows with the
// cluster and the logs, so multiply it by c.scale.
type canvas struct {
	ui.Context
	bindings   widget.Bindings
	narrow     bool    // the layout of a phone
	presenting bool    // a presentation, whose text is large
	scale      float32 // 1 in a window of ordinary size
}

// margin returns the distance of the contents from the sides of the window.
func (c *canvas) margin() float32 {
	if c.narrow {
		return 8
	}
	return 24
}
