package ui

import (
	"math"

	"raftarium/viz/draw"
)

// luminance returns the relative luminance of a colour, from 0 to 1, as WCAG 2 defines it. It
// ignores alpha.
func luminance(c draw.Color) float64 {
	channel := func(v draw.Color) float64 {
		s := float64(v&0xff) / 255
		if s <= 0.04045 {
			return s / 12.92
		}
		return math.Pow((s+0.055)/1.055, 2.4)
	}
	return 0.2126*channel(c>>24) + 0.7152*channel(c>>16) + 0.0722*channel(c>>8)
}

// contrast returns the WCAG 2 contrast ratio of two opaque colours, from 1 to 21.
func contrast(a, b draw.Color) float64 {
	x, y := luminance(a), luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// minTextContrast is the ratio that WCAG 2 level AA requires for text.
const minTextContrast = 4.5

// Readable blends ink towards the theme's text colour until it's readable against background, which must be opaque.
func (t *Theme) Readable(ink, background draw.Color) draw.Color {
	// On the last step f exceeds 1, giving the pure text colour.
	mixed := ink
	for f := float32(0.15); contrast(mixed, background) < minTextContrast && f < 1.1; f += 0.15 {
		mixed = ink.Mix(t.Text, f)
	}
	return mixed
}
