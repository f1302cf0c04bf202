package turns

import (
	"raftarium/viz/internal/translation"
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

// A translation gets smaller type before it gets more space, so that the servers stay put when it arrives. The layout
// measures with reserve, and the drawing then uses fitted.

// inEnglish returns a canvas that measures the English text.
func (c *canvas) inEnglish() *canvas {
	english := *c
	english.Translations = nil
	return &english
}

// fitted returns a canvas with the largest type at which height is at most room. It stops when the unscaled font size
// has shrunk to the minimum.
func (c *canvas) fitted(room, font float32, height func(*canvas) float32) *canvas {
	if c.Translations == nil {
		return c
	}
	const step = 0.04
	smallest := c.minFontSize() / font
	smaller := *c
	for smaller.Type > smallest && height(&smaller) > room+tolerance {
		smaller.Type = max(smaller.Type-step, smallest)
	}
	return &smaller
}

// minFontSize returns the size of a translation's smallest type, in points.
func (c *canvas) minFontSize() float32 {
	if c.narrow {
		return translation.MinFontSize
	}
	return translation.MinFontSize * c.scale
}

// reserve returns the space for a text that has the given height in English. That's more than english only if its
// translation doesn't fit in the smallest type, and at most twice as much.
func (c *canvas) reserve(english, font float32, height func(*canvas) float32) float32 {
	if c.Translations == nil {
		return english
	}
	needed := height(c.fitted(english, font, height))
	if needed <= english+tolerance {
		return english
	}
	return min(needed, 2*english)
}
