package timeline

import (
	"time"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/outline"
)

// TimeStrip maps virtual times to x coordinates and back. DrawTrack and DrawLanes return it, so that their caller can
// find the time under the pointer.
type TimeStrip struct {
	Strip      draw.Rect   // the area of the lanes
	End        netsim.Time // the time at the right edge; the left edge is 0
	laneHeight float32     // the height of a server's lane
}

// X returns the position of a time.
func (s *TimeStrip) X(at netsim.Time) float32 {
	return s.Strip.X + s.Strip.W*float32(float64(at)/float64(max(s.End, 1)))
}

// TimeAt returns the time at x, within the strip.
func (s *TimeStrip) TimeAt(x float32) netsim.Time {
	if s.Strip.W <= 0 {
		return 0
	}
	return netsim.Time(min(max(float64((x-s.Strip.X)/s.Strip.W), 0), 1) * float64(s.End))
}

// Snap returns the time that a press at x selects. Near the diamond of a violation, that is the exact time of the
// violation, which the user could hardly hit otherwise.
func (s *TimeStrip) Snap(t *outline.Timeline, x float32) netsim.Time {
	const reach = 6 // in points, to either side of the diamond
	for _, at := range outline.Violations(t) {
		if d := s.X(at) - x; max(d, -d) <= reach {
			return at
		}
	}
	return s.TimeAt(x)
}

// laneMiddle returns the middle of the lane in a row.
func (s *TimeStrip) laneMiddle(row int) float32 { return s.Strip.Y + s.laneHeight*(float32(row)+0.5) }

// roundEnd returns a round time at or after the end of a run, so that the scale changes rarely.
func roundEnd(end netsim.Time) netsim.Time {
	round := 2 * time.Second
	for round < end.Duration() {
		round = nextRoundLength(round)
	}
	return netsim.Time(round)
}

// nextRoundLength returns the round length after d. The sequence is 2, 3, 4, 6, 8, 10, 15, 20, 30 seconds and so
// on.
func nextRoundLength(d time.Duration) time.Duration {
	for unit := time.Second; ; unit *= 10 {
		for _, n := range [...]time.Duration{2, 3, 4, 6, 8, 10, 15} {
			if n*unit > d {
				return n * unit
			}
		}
	}
}
