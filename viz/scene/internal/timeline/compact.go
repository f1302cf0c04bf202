package timeline

import (
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
)

// DrawCompact draws the timeline as a single line coloured by the leader's term, with marks for actions and violations.
// The axis extends at least to end. It returns the mapping between times and x coordinates. Its lengths are in points,
// and don't grow with the text.
func DrawCompact(cv *canvas.Canvas, now netsim.Time, area draw.Rect, run *outline.Timeline, end netsim.Time) TimeStrip {
	const margin, height = 12, 6
	const playheadRadius = 8
	th := cv.Theme
	y := area.Center().Y
	s := TimeStrip{
		Strip: draw.Rect{X: area.X + margin, Y: y - height/2, W: max(area.W-2*margin, 0), H: height},
		End:   roundEnd(max(run.End(), end, now)),

		actionDistance: 6,
	}
	segment := func(from, to netsim.Time, c draw.Color) {
		cv.List.Rect(draw.Rect{X: s.X(from), Y: s.Strip.Y, W: max(s.X(to)-s.X(from), 1), H: height}, height/2, c)
	}
	segment(0, s.End, th.Line)     // the whole scale
	segment(0, run.End(), th.Down) // the run, which stays grey wherever there's no leader
	for _, l := range outline.Leaderships(run, 0) {
		segment(l.From, l.To, th.Term(l.Term))
	}

	// Actions and violations are diamonds above the line.
	actions := diamondStyle{radius: 3, minDistance: s.actionDistance, color: th.Accent}
	violations := diamondStyle{radius: 5, minDistance: 10, color: th.Danger}
	tc := timeChart{Canvas: cv, run: run, strip: s, now: now}
	tc.drawDiamonds(outline.Actions(run), y-12, actions)
	tc.drawDiamonds(outline.Violations(run), y-13, violations)
	cv.List.Circle(draw.Point{X: s.X(now), Y: y}, playheadRadius, th.Text, 0, 0)
	tc.addSlider(CompactID, area)
	return s
}
