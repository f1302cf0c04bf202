package system

import (
	"image"
	"strconv"
	"syscall/js"

	"raftarium/viz/internal/face"
)

// In a browser, a hidden canvas measures and draws the text, which gives us access to all of the browser's fonts.

// fonts implements face.System using an off-screen canvas.
type fonts struct{ canvas, ctx js.Value } // ctx is the canvas's 2D context

// measureSize is the font size for measuring, in pixels. It is large, because some browsers round
// the advances to pixels.
const measureSize = 200

// open creates the canvas if necessary. It returns false outside a browser.
func (f *fonts) open() bool {
	if document := js.Global().Get("document"); !f.canvas.Truthy() && document.Truthy() {
		f.canvas = document.Call("createElement", "canvas")
		f.ctx = f.canvas.Call("getContext", "2d", map[string]any{"willReadFrequently": true})
	}
	return f.ctx.Truthy()
}

// prepare selects the font and returns line, wrapped in Unicode direction controls if it's right-to-left.
func (f *fonts) prepare(line string, bold bool) string {
	font := strconv.Itoa(measureSize) + "px sans-serif"
	if bold {
		font = "bold " + font
	}
	f.ctx.Set("font", font)
	if face.RightToLeft(line) {
		return "\u202b" + line + "\u202c" // start and end of a right-to-left embedding
	}
	return line
}

// Width returns the width of a line at font size 1. It returns false if there is no canvas.
func (f *fonts) Width(line string, bold bool) (float32, bool) {
	if !f.open() {
		return 0, false
	}
	return float32(f.ctx.Call("measureText", f.prepare(line, bold)).Get("width").Float()) / measureSize, true
}

// Draw draws line at px pixels per em, with the left end of its baseline at (0, 0). It doesn't create the canvas, so
// Width must have succeeded first.
func (f *fonts) Draw(dst *image.Alpha, line string, bold bool, px float32) {
	w, h := dst.Rect.Dx(), dst.Rect.Dy()
	f.canvas.Set("width", w) // also clears the canvas and resets the context
	f.canvas.Set("height", h)
	// Draw at measureSize and scale the result, so that the line has exactly the width that Width reported.
	f.ctx.Call("setTransform", px/measureSize, 0, 0, px/measureSize, -dst.Rect.Min.X, -dst.Rect.Min.Y)
	f.ctx.Call("fillText", f.prepare(line, bold), 0, 0)
	rgba := make([]byte, 4*w*h)
	js.CopyBytesToGo(rgba, f.ctx.Call("getImageData", 0, 0, w, h).Get("data"))
	for i := range dst.Pix {
		dst.Pix[i] = rgba[4*i+3] // alpha channel
	}
}
