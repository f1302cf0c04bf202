package timeline

import (
	"time"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/outline"
)

// TimeStrip maps virtual times to x coordinates and back. DrawCompact and DrawLanes return it, so that their caller can
// find the time under the pointer.
type TimeStrip struct {
	Strip          draw.Rect   // the area of the lanes
	End            netsim.Time // the time at the right edge; the left edge is 0
	laneHeight     float32     // the height of a server's lane
	actionDistance float32     // the least distance between two actions' diamonds
}

// X converts a time to an x coordinate.
func (s *TimeStrip) X(at netsim.Time) float32 {
	return s.Strip.X + s.Strip.W*float32(float64(at)/float64(max(s.End, 1)))
}

// TimeAt returns the time at x, clamped to the strip.
func (s *TimeStrip) TimeAt(x float32) netsim.Time {
	if s.Strip.W <= 0 {
		return 0
	}
	return netsim.Time(min(max(float64((x-s.Strip.X)/s.Strip.W), 0), 1) * float64(s.End))
}

// Snap returns the time that a click at x selects. Near the diamond of a violation or an action, that's the diamond's
// exact time, which would otherwise be hard to hit. A violation comes first, and then the nearest action.
func (s *TimeStrip) Snap(t *outline.Timeline, x float32) netsim.Time {
	const reach = 6 // in points, to either side of the diamond
	distance := func(at netsim.Time) float32 { return max(s.X(at)-x, x-s.X(at)) }
	for _, at := range outline.Violations(t) {
		if distance(at) <= reach {
			return at
		}
	}

	// Of several actions that share a diamond, the first is the one that is drawn.
	selected, nearest := s.TimeAt(x), float32(reach)
	diamonds := newSpacer(s.actionDistance)
	for _, at := range outline.Actions(t) {
		if diamonds.admit(s.X(at)) && distance(at) <= nearest {
			selected, nearest = at, distance(at)
		}
	}
	return selected
}

// laneMiddle returns the vertical centre of a row's lane.
func (s *TimeStrip) laneMiddle(row int) float32 { return s.Strip.Y + s.laneHeight*(float32(row)+0.5) }

// roundEnd rounds a run's end time up, so that the scale rarely changes. The result is 2, 3, 4, 6, 8, 10, 15, 20, 30
// seconds and so on.
func roundEnd(end netsim.Time) netsim.Time {
	for unit := time.Second; ; unit *= 10 {
		for _, n := range [...]time.Duration{2, 3, 4, 6, 8, 10, 15} {
			if n*unit >= end.Duration() {
				return netsim.Time(n * unit)
			}
		}
	}
}
