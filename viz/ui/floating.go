package ui

import (
	"math"

	"raftarium/viz/draw"
)

// This file has the placement and the surface of a box that floats above the panels.

// placeInside returns a box of size w, h inside bounds, with its top left corner as close as possible to
// p. The corner has whole coordinates.
func placeInside(bounds draw.Rect, p draw.Point, w, h float32) draw.Rect {
	x := max(floor(min(p.X, bounds.X+bounds.W-w)), bounds.X)
	y := max(floor(min(p.Y, bounds.Y+bounds.H-h)), bounds.Y)
	return draw.Rect{X: x, Y: y, W: w, H: h}
}

func floor(v float32) float32 { return float32(math.Floor(float64(v))) }

// drawFloatingBox draws the surface of a floating box, with a shadow. A draw.List cannot blur, so the shadow consists
// of eight faint rectangles of growing size.
func drawFloatingBox(l *draw.List, t *Theme, r draw.Rect, radius float32) {
	opacity := float32(0.055) // of each rectangle
	if t.Name == "light" {
		opacity = 0.014
	}
	black := draw.RGB(0).Fade(opacity)
	for i := float32(1); i <= 8; i++ {
		s := r.Inset(-i * 1.25)
		s.Y += 3
		l.Rect(s, radius+i*1.25, black)
	}
	l.Box(r, radius, t.Panel, t.Line, 1)
}

// popoverRadius is the radius of a popover's corners.
const popoverRadius = 10

// popoverTip returns the triangle on the edge of r that points at anchor, which lies outside r.
func popoverTip(r, anchor draw.Rect) [3]draw.Point {
	const tip = 8 // its length

	// base is the point of the edge that is nearest to the anchor, but clear of the round corners. out
	// leads from there to the point of the tip. base lies 1 point inside the box, so that the tip covers the border.
	to, straight := anchor.Center(), r.Inset(popoverRadius+tip)
	base := draw.Point{X: min(max(to.X, straight.X), straight.X+straight.W), Y: min(max(to.Y, straight.Y), straight.Y+straight.H)}
	var out draw.Point
	switch {
	case anchor.X >= r.X+r.W:
		base.X = r.X + r.W - 1
		out.X = tip
	case anchor.X+anchor.W <= r.X:
		base.X = r.X + 1
		out.X = -tip
	case anchor.Y >= r.Y+r.H:
		base.Y = r.Y + r.H - 1
		out.Y = tip
	default:
		base.Y = r.Y + 1
		out.Y = -tip
	}

	// out has only one coordinate, so swapping its X and Y gives a step along the edge.
	return [3]draw.Point{{X: base.X - out.Y, Y: base.Y - out.X}, {X: base.X + out.X, Y: base.Y + out.Y}, {X: base.X + out.Y, Y: base.Y + out.X}}
}
