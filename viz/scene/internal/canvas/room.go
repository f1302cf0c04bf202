package canvas

import "raftarium/viz/draw"

// Labels must not cover each other or an important shape. So a view reserves the rectangle of each such element,
// and checks that the place of a later label is free. The order of drawing thus decides which labels appear.

// Take reserves a rectangle, so that later labels avoid it.
func (cv *Canvas) Take(r draw.Rect) { cv.reserved = append(cv.reserved, r) }

// ReleaseAll cancels all reservations.
func (cv *Canvas) ReleaseAll() { cv.reserved = cv.reserved[:0] }

// Taken returns the reserved rectangles. The slice is read-only.
func (cv *Canvas) Taken() []draw.Rect { return cv.reserved }

// Free reports whether r overlaps no reserved rectangle.
func (cv *Canvas) Free(r draw.Rect) bool {
	for _, t := range cv.reserved {
		if r.X < t.X+t.W && t.X < r.X+r.W && r.Y < t.Y+t.H && t.Y < r.Y+r.H {
			return false
		}
	}
	return true
}
