package canvas

import (
	"slices"

	"raftarium/viz/scene/internal/thing"
)

// A thing is a server, a client, a message, a log cell or an operation. Every view marks the same things in the
// same way.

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

// IsSelectedOrHovered reports whether a thing is selected or under the pointer.
func (m *Marks) IsSelectedOrHovered(t thing.Thing) bool { return m.Selected == t || m.Hover == t }

// IsCause reports whether a thing is a cause of a violation.
func (m *Marks) IsCause(t thing.Thing) bool {
	return len(m.Causes) > 0 && slices.Contains(m.Causes, t)
}
