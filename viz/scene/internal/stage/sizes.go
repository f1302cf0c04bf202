package stage

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// These sizes grow with the radius r of the servers. Several painters must agree on them.

// discFontSize returns the font size of the role and the term in a disc of radius r, at scale 1.
func discFontSize(style canvas.Style, r float32) float32 {
	return max(r*0.265/style.Pt(1), canvas.Small)
}

// subjectGap returns the distance between a server's disc of radius r and the ring that marks it as the subject of
// the caption.
func subjectGap(style canvas.Style, r float32) float32 { return max(r*0.14, style.Pt(4)) }

// enclosureRadius returns the distance from the middle of a server to its enclosure. It leaves room for the ring that
// the server gets when the caption is about it.
func enclosureRadius(style canvas.Style, r float32) float32 {
	return r + subjectGap(style, r) + max(r*0.13, 4)
}

// messageScale returns the unit in which the shapes of messages are measured, in points. It grows with the servers, and
// is 1.25 on a laptop.
func messageScale(style canvas.Style, r float32) float32 { return max(r/44, style.Pt(0.6)) }

// tokenRadius returns the radius of a token with a letter.
func tokenRadius(style canvas.Style, r float32) float32 { return max(r*0.24, style.Pt(9.5)) }

// closeUpScale returns the scale of the texts in a close-up.
func closeUpScale(style canvas.Style, area draw.Rect) float32 {
	const usualWidth, usualHeight, maxScale = 600, 320, 1.35
	return style.Pt(max(min(area.W/style.Pt(usualWidth), area.H/style.Pt(usualHeight), maxScale), 1))
}

// closeUpRadius returns the largest radius of n servers in a close-up. A ring leaves room for a button in its middle.
func closeUpRadius(area draw.Rect, n int, logsHidden bool) float32 {
	const besideLogs, withoutRing, onRing = 0.125, 0.225, 0.165 // shares of the size of the stage
	size := min(area.H, area.W*0.8)
	switch {
	case !logsHidden:
		return besideLogs * size
	case n <= 2:
		return withoutRing * size
	}
	return onRing * size
}
