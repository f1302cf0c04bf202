package canvas

import "raftarium/viz/draw"

// Take marks a rectangle as occupied for texts that are placed later.
func (cv *Canvas) Take(r draw.Rect) { cv.taken = append(cv.taken, r) }

// ReleaseAll makes all occupied rectangles free.
func (cv *Canvas) ReleaseAll() { cv.taken = cv.taken[:0] }

// Taken returns the occupied rectangles. The slice is read-only.
func (cv *Canvas) Taken() []draw.Rect { return cv.taken }

// Free reports whether r overlaps no occupied rectangle.
func (cv *Canvas) Free(r draw.Rect) bool {
	for _, t := range cv.taken {
		if r.X < t.X+t.W && t.X < r.X+r.W && r.Y < t.Y+t.H && t.Y < r.Y+r.H {
			return false
		}
	}
	return true
}
