package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// These sizes grow with the server radius r. Several painters must agree on them.

// discFontSize returns the unscaled font size for a disc's role and term.
func discFontSize(style canvas.Style, r float32) float32 {
	return max(r*0.265/style.Pt(1), canvas.Small)
}

// subjectGap returns the gap between a disc and its subject ring.
func subjectGap(style canvas.Style, r float32) float32 { return max(r*0.14, style.Pt(4)) }

// enclosureRadius returns the distance from a server's centre to its enclosure, leaving space for a subject ring.
func enclosureRadius(style canvas.Style, r float32) float32 {
	return r + subjectGap(style, r) + max(r*0.13, 4)
}

// messageScale returns the base length for message shapes, in points. It's 1.25 on a laptop.
func messageScale(style canvas.Style, r float32) float32 { return max(r/44, style.Pt(0.6)) }

// tokenRadius returns the radius of a token with a letter.
func tokenRadius(style canvas.Style, r float32) float32 { return max(r*0.24, style.Pt(9.5)) }

// decisiveScale replaces messageScale for a decisive message, and makes its glyph as large as a token. Beside very
// small servers it stays smaller, so that it doesn't look like one of them.
func decisiveScale(style canvas.Style, r float32) float32 {
	const maxShare = 0.45 // of a server's radius
	return max(messageScale(style, r), min(tokenRadius(style, r), maxShare*r)/glyphRadius)
}

// closeUpScale returns the text scale in a close-up.
func closeUpScale(style canvas.Style, area draw.Rect) float32 {
	const usualWidth, usualHeight, maxScale = 600, 320, 1.35
	return style.Pt(max(min(area.W/style.Pt(usualWidth), area.H/style.Pt(usualHeight), maxScale), 1))
}

// closeUpRadius returns the maximum radius for n servers in a close-up. A ring leaves space for a button in the middle.
func closeUpRadius(area draw.Rect, n int, logsHidden bool) float32 {
	const besideLogs, withoutRing, onRing = 0.125, 0.225, 0.165 // fractions of the stage's size
	size := min(area.H, area.W*0.8)
	switch {
	case !logsHidden:
		return besideLogs * size
	case n <= 2:
		return withoutRing * size
	}
	return onRing * size
}
