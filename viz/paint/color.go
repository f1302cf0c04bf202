package paint

import "raftarium/viz/draw"

// color is a premultiplied colour with channels from 0 to 1.
type color struct{ r, g, b, a float32 }

// opaqueWhite is the colour in which sprites are stored.
var opaqueWhite = color{1, 1, 1, 1}

// A draw.Color is 0xRRGGBBAA, so c&0xff is its alpha.

func isInvisible(c draw.Color) bool { return c&0xff == 0 }
func isOpaque(c draw.Color) bool    { return c&0xff == 0xff }

func premultiply(c draw.Color) color {
	a := float32(c&0xff) / 255
	f := a / 255
	return color{float32(c>>24&0xff) * f, float32(c>>16&0xff) * f, float32(c>>8&0xff) * f, a}
}

// fade multiplies the opacity by f.
func (c color) fade(f float32) color { return color{c.r * f, c.g * f, c.b * f, c.a * f} }
