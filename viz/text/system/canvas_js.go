package system

import (
	"image"
	"strconv"
	"syscall/js"

	"raftarium/viz/internal/face"
)

// In a browser, the 2D context of a hidden canvas measures and draws the lines, with all the fonts of the
// browser. The methods Width and Draw implement face.System.

// fonts sets lines on a canvas that is not part of the page.
type fonts struct{ canvas, pen js.Value } // pen is the 2D context of the canvas

// measureSize is the font size for measuring, in pixels. It is large, because some browsers round
// the advances to pixels.
const measureSize = 200

// open creates the canvas. It returns false outside a browser.
func (f *fonts) open() bool {
	if document := js.Global().Get("document"); !f.canvas.Truthy() && document.Truthy() {
		f.canvas = document.Call("createElement", "canvas")
		f.pen = f.canvas.Call("getContext", "2d", map[string]any{"willReadFrequently": true})
	}
	return f.pen.Truthy()
}

// choose selects the font. It returns the line inside the Unicode controls that embed its direction.
func (f *fonts) choose(line string, bold bool) string {
	font := strconv.Itoa(measureSize) + "px sans-serif"
	if bold {
		font = "bold " + font
	}
	f.pen.Set("font", font)
	if face.RightToLeft(line) {
		return "\u202b" + line + "\u202c" // begin and end of a right-to-left embedding
	}
	return line
}

// Width returns the width of a line at font size 1. It returns false if there is no canvas.
func (f *fonts) Width(line string, bold bool) (float32, bool) {
	if !f.open() {
		return 0, false
	}
	return float32(f.pen.Call("measureText", f.choose(line, bold)).Get("width").Float()) / measureSize, true
}

// Draw draws a line at px pixels per em, with the left end of its baseline at (0, 0). It does not open the canvas, so a
// call of Width must have succeeded before.
func (f *fonts) Draw(dst *image.Alpha, line string, bold bool, px float32) {
	w, h := dst.Rect.Dx(), dst.Rect.Dy()
	f.canvas.Set("width", w) // also clears the canvas and the pen
	f.canvas.Set("height", h)
	// Draw at measureSize and scale the result, so that the line has exactly the width that Width reported.
	f.pen.Call("setTransform", px/measureSize, 0, 0, px/measureSize, -dst.Rect.Min.X, -dst.Rect.Min.Y)
	f.pen.Call("fillText", f.choose(line, bold), 0, 0)
	rgba := make([]byte, 4*w*h)
	js.CopyBytesToGo(rgba, f.pen.Call("getImageData", 0, 0, w, h).Get("data"))
	for i := range dst.Pix {
		dst.Pix[i] = rgba[4*i+3] // the alpha
	}
}
