package window

import "raftarium/viz/draw"

// This file classifies windows by their size in points and chooses magnification factors. Scale enlarges the caption,
// cluster and logs in a large window. Zoom implements the "Large type" setting, which magnifies the whole interface.

// Windows narrower than narrowBelow get the phone layout. So do windows narrower than portraitBelow, if they're in
// portrait orientation or shorter than shortBelow.
const (
	narrowBelow   = 820
	portraitBelow = 1000
	shortBelow    = 480
)

// Narrow reports whether a window of this size gets the phone layout.
func Narrow(size draw.Point) bool {
	portraitOrShort := size.X < size.Y || size.Y < shortBelow
	return size.X < narrowBelow || (size.X < portraitBelow && portraitOrShort)
}

// Landscape reports whether a window is a phone in landscape orientation.
func Landscape(size draw.Point) bool {
	return size.Y < shortBelow && size.X > size.Y && size.X < portraitBelow
}

// Beyond the size of a laptop's viewport, the contents grow with the window, up to maxScale.
const (
	laptopWidth  = 1366
	laptopHeight = 657
	maxScale     = 1.6
)

// A presentation uses the largest whole font size at which slideColumns by slideRows ems fit in the window.
// slideBaseFontSize corresponds to scale 1.
const (
	slideColumns      = 64
	slideRows         = 36
	slideBaseFontSize = 12
)

// Scale returns the scale factor for a window's contents. Presentations are sized to be read from a distance.
func Scale(size draw.Point, presenting bool) float32 {
	if presenting {
		points := int(min(size.X/slideColumns, size.Y/slideRows))
		return max(float32(points)/slideBaseFontSize, 1)
	}
	fit := min(size.X/laptopWidth, size.Y/laptopHeight)
	return min(max(fit, 1), maxScale)
}

// Large type magnifies the interface by up to maxZoom, while leaving at least these dimensions, in points, so that all
// the controls fit.
const (
	maxZoom       = 1.6
	zoomWidth     = 960
	zoomHeight    = 640
	zoomNarrow    = 300 // width for the phone layout
	zoomLandscape = 340 // height for a landscape phone; the width is twice this
)

// visibleZoom is the smallest noticeable magnification.
const visibleZoom = 1.1

// Zoom returns the "Large type" magnification for a window of the given size in points.
func Zoom(w, h float64) float64 {
	size := draw.Point{X: float32(w), Y: float32(h)}
	fit := min(w/zoomWidth, h/zoomHeight)
	switch {
	case Landscape(size):
		fit = min(w/(2*zoomLandscape), h/zoomLandscape)
	case Narrow(size):
		fit = w / zoomNarrow
	}
	return min(max(fit, 1), maxZoom)
}

// Cramped reports whether a window is too small for "Large type" to make a visible difference.
func Cramped(size draw.Point) bool { return Zoom(float64(size.X), float64(size.Y)) < visibleZoom }
