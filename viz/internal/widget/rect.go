package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Panels lay themselves out by cutting strips off a rectangle. Each Cut function shrinks the rectangle in place and
// returns the strip, clamped to the remaining space.

// Gap is the space between adjacent buttons, in points.
const Gap = 6

// BarRow is the height of one row in the bottom bar, in points. Phones have two rows.
const BarRow = 48

// BarTextScale scales the text in the bars when the window is wide.
const BarTextScale = 15.0 / ui.SizeBody

// The Cut functions have hundreds of call sites, so inlining them would bloat the web build.

// CutTop cuts a strip of height h from the top of r and returns it.
//
//go:noinline
func CutTop(r *draw.Rect, h float32) draw.Rect {
	h = min(max(h, 0), r.H)
	out := draw.Rect{X: r.X, Y: r.Y, W: r.W, H: h}
	r.Y, r.H = r.Y+h, r.H-h
	return out
}

// CutBottom cuts a strip of height h from the bottom of r and returns it.
//
//go:noinline
func CutBottom(r *draw.Rect, h float32) draw.Rect {
	h = min(max(h, 0), r.H)
	r.H -= h
	return draw.Rect{X: r.X, Y: r.Y + r.H, W: r.W, H: h}
}

// CutLeft cuts a strip of width w from the left of r and returns it.
//
//go:noinline
func CutLeft(r *draw.Rect, w float32) draw.Rect { return draw.CutLeft(r, max(w, 0)) }

// CutLeftWithGap is like CutLeft, but also removes the Gap before the next item in a row.
func CutLeftWithGap(r *draw.Rect, w float32) draw.Rect {
	item := CutLeft(r, w)
	CutLeft(r, Gap)
	return item
}

// CutRight cuts a strip of width w from the right of r and returns it.
//
//go:noinline
func CutRight(r *draw.Rect, w float32) draw.Rect {
	w = min(max(w, 0), r.W)
	r.W -= w
	return draw.Rect{X: r.X + r.W, Y: r.Y, W: w, H: r.H}
}

// MiddleRow returns a row of height h, centred vertically in r and inset by margin at both ends.
func MiddleRow(r draw.Rect, h, margin float32) draw.Rect {
	return draw.Rect{X: r.X + margin, Y: r.Y + (r.H-h)/2, W: r.W - 2*margin, H: h}
}
