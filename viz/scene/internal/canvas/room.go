package canvas

import "raftarium/viz/draw"

// room keeps labels from covering each other or an important shape. A view reserves the rectangle of each such element,
// and checks that the place of a later label is free. The order of drawing thus decides which labels appear.
type room struct{ reserved []draw.Rect }

// Reserve reserves a rectangle, so that later labels avoid it.
func (m *room) Reserve(r draw.Rect) { m.reserved = append(m.reserved, r) }

// ReleaseAll cancels all reservations.
func (m *room) ReleaseAll() { m.reserved = m.reserved[:0] }

// Reserved returns the reserved rectangles. The slice is read-only.
func (m *room) Reserved() []draw.Rect { return m.reserved }

// IsFree reports whether r overlaps no reserved rectangle.
func (m *room) IsFree(r draw.Rect) bool {
	for _, t := range m.reserved {
		if r.X < t.X+t.W && t.X < r.X+r.W && r.Y < t.Y+t.H && t.Y < r.Y+r.H {
			return false
		}
	}
	return true
}
