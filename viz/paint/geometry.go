package paint

import (
	"math"

	"raftarium/viz/draw"
)

// viewport converts from points to device pixels.
type viewport struct {
	area  pixelRect // the target image; its top left corner is the list's origin
	scale float32   // device pixels per point
}

func (v *viewport) point(p draw.Point) pixelPoint {
	return pixelPoint{v.area.x0 + p.X*v.scale, v.area.y0 + p.Y*v.scale}
}

func (v *viewport) rect(r draw.Rect) pixelRect {
	p := v.point(draw.Point{X: r.X, Y: r.Y})
	q := v.point(draw.Point{X: r.X + r.W, Y: r.Y + r.H})
	return pixelRect{p.x, p.y, q.x, q.y}
}

// pixelPoint is a position in device pixels.
type pixelPoint struct{ x, y float32 }

// around returns the square centred on p with the given half-width.
func (p pixelPoint) around(halfWidth float32) pixelRect {
	return pixelRect{p.x - halfWidth, p.y - halfWidth, p.x + halfWidth, p.y + halfWidth}
}

// coincides reports whether p and q are too close together to define a direction.
func (p pixelPoint) coincides(q pixelPoint) bool { return hypot(q.x-p.x, q.y-p.y) < minDistance }

// minDistance is the distance below which two points count as one.
const minDistance = 1e-4

// direction returns the unit vector from (x0,y0) to (x1,y1), or (0, 0) if the points coincide.
func direction(x0, y0, x1, y1 float32) (dx, dy float32) {
	dx, dy = x1-x0, y1-y0
	n := hypot(dx, dy)
	if n < minDistance {
		return 0, 0
	}
	return dx / n, dy / n
}

func hypot(x, y float32) float32 { return float32(math.Sqrt(float64(x*x + y*y))) }

// pixelRect is a rectangle in device pixels, given by two corners.
type pixelRect struct{ x0, y0, x1, y1 float32 }

// everywhere serves as the bounds of a command that wasn't measured.
var everywhere = pixelRect{-1e9, -1e9, 1e9, 1e9}

// noBounds is an empty bounding box. It's inverted, so including the first point sets all four sides.
var noBounds = pixelRect{1e9, 1e9, -1e9, -1e9}

// spanning returns the smallest rectangle that contains p and q.
func spanning(p, q pixelPoint) pixelRect {
	return pixelRect{min(p.x, q.x), min(p.y, q.y), max(p.x, q.x), max(p.y, q.y)}
}

// include returns the smallest rectangle that contains d and (x, y).
func (d pixelRect) include(x, y float32) pixelRect {
	return pixelRect{min(d.x0, x), min(d.y0, y), max(d.x1, x), max(d.y1, y)}
}

// grow moves each side outwards.
func (d pixelRect) grow(by float32) pixelRect {
	return pixelRect{d.x0 - by, d.y0 - by, d.x1 + by, d.y1 + by}
}

func (d pixelRect) contains(r pixelRect) bool {
	return r.x0 >= d.x0 && r.y0 >= d.y0 && r.x1 <= d.x1 && r.y1 <= d.y1
}

func round(v float32) float32 { return float32(math.Floor(float64(v) + 0.5)) }

// roundWidth rounds an axis-aligned stroke's width to whole pixels, with a minimum of one.
func roundWidth(width float32) float32 { return max(round(width), 1) }

// snap adjusts v so that a stroke of width w centred on it has its edges on pixel boundaries. Pass w = 0 to snap an
// edge.
func snap(v, w float32) float32 { return round(v-w/2) + w/2 }

// splitPixel splits a coordinate into whole pixels and a fraction.
func splitPixel(v float32) (pixels, rest float32) {
	pixels = float32(math.Floor(float64(v)))
	return pixels, v - pixels
}

// splitSubpixel is like splitPixel, but first rounds v to a multiple of 1/subpixelSteps. The difference is invisible,
// and it lets a moving circle reuse just a few sprites.
func splitSubpixel(v float32) (pixels, rest float32) {
	return splitPixel(float32(math.Floor(float64(v)*subpixelSteps+0.5)) / subpixelSteps)
}
