package timeline

import (
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
)

// DrawTrack draws the timeline as one line in the colours of the leaders' terms, with marks for actions and violations.
// The scale reaches at least to end. It returns the mapping between times and positions. Its lengths are in points, and
// do not grow with the text.
func DrawTrack(cv *canvas.Canvas, now netsim.Time, area draw.Rect, run *outline.Timeline, end netsim.Time) TimeStrip {
	const margin, height = 12, 6
	const knob = 8 // the radius of the playhead
	th := cv.Theme
	y := area.Center().Y
	s := TimeStrip{
		Strip: draw.Rect{X: area.X + margin, Y: y - height/2, W: max(area.W-2*margin, 0), H: height},
		End:   roundEnd(max(run.End(), end, now)),
	}
	part := func(from, to netsim.Time, c draw.Color) {
		cv.List.Rect(draw.Rect{X: s.X(from), Y: s.Strip.Y, W: max(s.X(to)-s.X(from), 1), H: height}, height/2, c)
	}
	part(0, s.End, th.Line)     // the whole scale
	part(0, run.End(), th.Down) // the run; it stays grey where it has no leader
	for _, l := range outline.Leaderships(run, 0) {
		part(l.From, l.To, th.Term(l.Term))
	}

	// Actions and violations are diamonds above the line.
	actions := diamondStyle{radius: 3, minDistance: 6, color: th.Accent}
	violations := diamondStyle{radius: 5, minDistance: 10, color: th.Danger}
	tc := timeChart{Canvas: cv, run: run, strip: s, now: now}
	tc.drawDiamonds(outline.Actions(run), y-12, actions)
	tc.drawDiamonds(outline.Violations(run), y-13, violations)
	cv.List.Circle(draw.Point{X: s.X(now), Y: y}, knob, th.Text, 0, 0)
	tc.addSlider(TrackID, area)
	return s
}
