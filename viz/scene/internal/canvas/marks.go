package canvas

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// A thing is a server, a client, a message, a log cell or an operation. Every view marks the same things in the
// same way. This file says which things those are, and draws the red mark on the causes of a violation.

// Marks has the things that every view marks.
type Marks struct {
	// Selected is the thing in the inspector, and Hover the thing under the pointer.
	Selected, Hover thing.Thing
	// Causes are the things that led to a violation.
	Causes []thing.Thing
	// Marked are the things that an open card, or the current passage of the book, is about. Their frames replace
	// the marks on the things that the caption is about.
	Marked []thing.Thing
}

// IsMarked reports whether a thing is in Marked.
func (m *Marks) IsMarked(t thing.Thing) bool { return slices.Contains(m.Marked, t) }

// HasMarked reports whether any thing is marked.
func (m *Marks) HasMarked() bool { return len(m.Marked) > 0 }

// Picked reports whether a thing is selected or under the pointer.
func (m *Marks) Picked(t thing.Thing) bool { return m.Selected == t || m.Hover == t }

// IsCause reports whether a thing is a cause of a violation.
func (m *Marks) IsCause(t thing.Thing) bool {
	return len(m.Causes) > 0 && slices.Contains(m.Causes, t)
}

// CauseRing draws a red ring with a badge around a round thing, if the thing is a cause of a violation.
func (cv *Canvas) CauseRing(t thing.Thing, c draw.Point, r float32) {
	if cv.IsCause(t) {
		cv.List.Circle(c, r, 0, cv.Theme.Danger, 2.5)
		const upperRight = 0.16 // of a full turn, clockwise from the top
		cv.CauseBadge(plane.Polar(c, r, upperRight), max(r*0.24, cv.Pt(8)))
	}
}

// CauseBox draws a red frame with a badge around a rectangular thing, if the thing is a cause of a violation.
func (cv *Canvas) CauseBox(t thing.Thing, r draw.Rect, radius float32) {
	if cv.IsCause(t) {
		cv.List.Box(r.Inset(-1.5), radius+1.5, 0, cv.Theme.Danger, 2.5)
		cv.CauseBadge(draw.Point{X: r.X + 2, Y: r.Y + 2}, min(cv.Pt(8), r.H/2))
	}
}

// CauseBadge draws a red diamond, the sign of a violation, with an exclamation mark.
func (cv *Canvas) CauseBadge(p draw.Point, r float32) {
	th := cv.Theme
	cv.UprightDiamond(p, r+2, th.Background)
	cv.UprightDiamond(p, r, th.Danger)

	// The stroke and the dot of the exclamation mark.
	cv.List.Line(th.Background, r*0.24, draw.Point{X: p.X, Y: p.Y - r*0.52}, draw.Point{X: p.X, Y: p.Y + r*0.12})
	cv.List.Circle(draw.Point{X: p.X, Y: p.Y + r*0.4}, r*0.14, th.Background, 0, 0)
}
