package shell

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/cards"
)

// Some stops of a lesson teach a decision of a server. They draw its comparison below the logs, and frame the compared
// cells. A phone has only the frames.

// keepsRoomForComparison reports whether the logs in r leave a lesson room for its comparisons. Their rows come first.
func (s *Shell) keepsRoomForComparison(r draw.Rect) bool {
	const headingAndLegend, leastRow = 45, 22
	needed := cards.StopHeight + headingAndLegend + leastRow*float32(len(s.model.view.Servers))
	return s.model.guide.Picture.TeachesDecisions() && !s.areas.Narrow && !s.model.inTurnBasedTask() && r.H >= needed*s.areas.Scale
}
