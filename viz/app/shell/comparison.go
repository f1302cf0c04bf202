package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/scene"
)

// Some stops of a lesson teach a decision of a server. They draw its comparison below the logs, and frame the compared
// cells. A phone has only the frames.

// lessonComparison returns the comparison that the lesson draws now, or nil.
func (m *model) lessonComparison() *entrytext.Comparison {
	taught := m.guide.Picture.Taught()
	if taught.Request == nil {
		return entrytext.CompareCount(m.view, taught.Leader, taught.Entry)
	}
	comparison, _ := entrytext.CompareRequest(m.view, taught.Request)
	return comparison
}

// lessonFocus returns the focus of the lesson, with the cells of its comparison.
func (m *model) lessonFocus() scene.Focus {
	focus := m.guide.Picture.Focus()
	if comparison := m.lessonComparison(); comparison != nil {
		focus.Cells = append(comparison.Cells, focus.Cells...)
	}
	return focus
}

// keepsRoomForComparison reports whether the logs in r leave a lesson room for its comparisons. Their rows come first.
func (s *Shell) keepsRoomForComparison(r draw.Rect) bool {
	const headingAndLegend, leastRow = 45, 22
	needed := cards.StopHeight + headingAndLegend + leastRow*float32(len(s.view.Servers))
	return s.guide.Picture.TeachesDecisions() && !s.areas.Narrow && !s.inTurnBasedTask() && r.H >= needed*s.areas.Scale
}
