package timeline

import (
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
)

// DrawTrack draws the timeline as one line in the colours of the leaders' terms, with marks for actions
// and violations. The scale reaches at least to end.
func DrawTrack(cv *canvas.Canvas, now netsim.Time, area draw.Rect, run *outline.Timeline, end netsim.Time) TimeStrip {
	const margin, height, knob = 12, 6, 8
	th := cv.Theme
	y := area.Center().Y
	s := TimeStrip{
		Strip: draw.Rect{X: area.X + margin, Y: y - height/2, W: max(area.W-2*margin, 0), H: height},
		End:   roundEnd(max(run.End(), end, now)),
	}
	part := func(from, to netsim.Time, c draw.Color) {
		cv.List.Rect(draw.Rect{X: s.X(from), Y: s.Strip.Y, W: max(s.X(to)-s.X(from), 1), H: height}, height/2, c)
	}
	part(0, s.End, th.Line)
	part(0, run.End(), th.Down)
	for _, l := range outline.Leaderships(run, 0) {
		part(l.From, l.To, th.Term(l.Term))
	}

	const action, violation = 3, 5 // the radii of their diamonds
	tc := timeChart{Canvas: cv, run: run, strip: s, now: now}
	tc.diamonds(outline.Actions(run), y-12, action, 2*action, th.Accent)
	tc.diamonds(outline.Violations(run), y-13, violation, 2*violation, th.Danger)
	cv.List.Circle(draw.Point{X: s.X(now), Y: y}, knob, th.Text, 0, 0)
	tc.addSlider(TrackID, area)
	return s
}
