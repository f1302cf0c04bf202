package canvas

import "raftarium/viz/draw"

// reservations keeps labels from covering each other or important shapes. A view reserves each such element's bounds,
// and checks IsFree before drawing a label. Drawing order therefore decides which labels appear.
type reservations struct{ reserved []draw.Rect }

// Reserve marks r as occupied, so that later labels avoid it.
func (rs *reservations) Reserve(r draw.Rect) { rs.reserved = append(rs.reserved, r) }

// ReleaseAll cancels all reservations.
func (rs *reservations) ReleaseAll() { rs.reserved = rs.reserved[:0] }

// Reserved returns the reserved rectangles. The slice is read-only.
func (rs *reservations) Reserved() []draw.Rect { return rs.reserved }

// IsFree reports whether r overlaps no reserved rectangle.
func (rs *reservations) IsFree(r draw.Rect) bool {
	for _, t := range rs.reserved {
		if r.X < t.X+t.W && t.X < r.X+r.W && r.Y < t.Y+t.H && t.Y < r.Y+r.H {
			return false
		}
	}
	return true
}
