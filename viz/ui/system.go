package ui

import "raftarium/viz/draw"

// System is a desktop's operating system, as in runtime.GOOS. Its methods translate a window's input by that system's
// conventions, which a browser does by itself.
type System string

const mac System = "darwin"

// WheelNotch is the distance that one notch of a mouse wheel scrolls, in points.
const WheelNotch = 48

// macWheelUnit is the distance per unit of a Mac's wheel, in points. GLFW divides a trackpad's points by ten. A mouse
// reports lines, which macOS has already accelerated.
const macWheelUnit = 10

// Wheel converts a window's wheel offsets, which are positive up and left, to [Devices.Wheel].
func (s System) Wheel(x, y float64, shift bool) draw.Point {
	if shift && x == 0 { // Shift scrolls sideways
		x, y = y, 0
	}
	unit := float32(WheelNotch)
	if s == mac {
		unit = macWheelUnit
	}
	return draw.Point{X: float32(-x) * unit, Y: float32(-y) * unit}
}

// ApplyControlClick turns a Mac's left click with Control into a right click.
func (s System) ApplyControlClick(d *Devices, controlHeld bool) {
	if s == mac && controlHeld && d.LeftPressed {
		d.LeftPressed = false
		d.RightPressed = true
	}
}

// WithMeta returns k as pressed together with the Meta key. That is Command on a Mac, which works like Ctrl. Elsewhere
// it's the Windows key, whose shortcuts belong to the desktop, so it disables commands as Alt does.
func (s System) WithMeta(k Key) Key {
	if s == mac {
		k.Ctrl = true
	} else {
		k.Alt = true
	}
	return k
}
