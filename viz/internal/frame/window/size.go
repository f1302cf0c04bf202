package window

import "raftarium/viz/draw"

// This file classifies a window by its size in points, and says how much its contents are enlarged. Scale enlarges
// the caption, the cluster and the logs in a large window. Zoom belongs to the setting "Large type", and magnifies
// the whole interface.

// Windows narrower than narrowBelow get the layout of a phone. So do windows narrower than
// uprightBelow that are in portrait orientation or lower than lowBelow.
const (
	narrowBelow  = 820
	uprightBelow = 1000
	lowBelow     = 480
)

// Narrow reports whether a window gets the layout of a phone.
func Narrow(size draw.Point) bool {
	uprightOrLow := size.X < size.Y || size.Y < lowBelow
	return size.X < narrowBelow || (size.X < uprightBelow && uprightOrLow)
}

// Landscape reports whether a window is a phone in landscape orientation.
func Landscape(size draw.Point) bool {
	return size.Y < lowBelow && size.X > size.Y && size.X < uprightBelow
}

// The contents of a window larger than a laptop's page grow with it, up to largestScale.
const (
	laptopWidth  = 1366
	laptopHeight = 657
	largestScale = 1.6
)

// The type of a presentation has a whole number of points, so that a grid of slideColumns by slideRows
// such squares fits the window. slideBaseFontSize is its size at scale 1.
const (
	slideColumns      = 64
	slideRows         = 36
	slideBaseFontSize = 12
)

// Scale returns the scale of a window's contents. A presentation is read from a distance.
func Scale(size draw.Point, presenting bool) float32 {
	if presenting {
		points := int(min(size.X/slideColumns, size.Y/slideRows))
		return max(float32(points)/slideBaseFontSize, 1)
	}
	fit := min(size.X/laptopWidth, size.Y/laptopHeight)
	return min(max(fit, 1), largestScale)
}

// Large type magnifies the interface by at most mostZoom. It leaves the layout at least the
// following sizes, in points, so that all controls have room.
const (
	mostZoom   = 1.6
	zoomWidth  = 960
	zoomHeight = 640
	zoomNarrow = 300 // the width of a window with the layout of a phone
	zoomLow    = 340 // the height of a phone in landscape orientation, and half its width
)

// visibleZoom is the least magnification that a user notices.
const visibleZoom = 1.1

// Zoom returns the magnification of large type for a window of the given size in points.
func Zoom(w, h float64) float64 {
	size := draw.Point{X: float32(w), Y: float32(h)}
	fit := min(w/zoomWidth, h/zoomHeight)
	switch {
	case Landscape(size):
		fit = min(w/(2*zoomLow), h/zoomLow)
	case Narrow(size):
		fit = w / zoomNarrow
	}
	return min(max(fit, 1), mostZoom)
}

// Cramped reports whether a window has no room for visibly larger type.
func Cramped(size draw.Point) bool { return Zoom(float64(size.X), float64(size.Y)) < visibleZoom }
