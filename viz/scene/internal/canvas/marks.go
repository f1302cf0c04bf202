package canvas

import (
	"slices"

	"raftarium/viz/internal/damage"
	"raftarium/viz/scene/internal/thing"
)

// Marks lists the things (servers, clients, messages, log cells and operations) that every view highlights in the same
// way.
type Marks struct {
	// Selected is the thing in the inspector, and Hover the thing under the pointer.
	Selected, Hover thing.Thing
	// Causes are the things that led to a violation.
	Causes []thing.Thing
	// Marked lists the things that an open card or the current book passage refers to. Their outlines replace the marks
	// on the caption's subject.
	Marked []thing.Thing
	// Damage says which clients, cells and values a violation has damaged.
	Damage damage.Report
}

// IsMarked reports whether t is in Marked.
func (m *Marks) IsMarked(t thing.Thing) bool { return slices.Contains(m.Marked, t) }

// HasMarked reports whether anything is marked.
func (m *Marks) HasMarked() bool { return len(m.Marked) > 0 }

// IsSelectedOrHovered reports whether t is selected or under the pointer.
func (m *Marks) IsSelectedOrHovered(t thing.Thing) bool { return m.Selected == t || m.Hover == t }

// IsCause reports whether t helped cause a violation.
func (m *Marks) IsCause(t thing.Thing) bool {
	return len(m.Causes) > 0 && slices.Contains(m.Causes, t)
}
