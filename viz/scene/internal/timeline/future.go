package timeline

import (
	"slices"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
)

// Each of the other futures gets a thin strip below the timeline, on the same time scale. The strip starts at its fork
// point, where a short vertical line leads up towards the current future.

// FutureHeight is the unscaled height of a future's strip.
const FutureHeight = 18

// DrawFuture draws another future's leaders, commits and violations as a strip on the scale s. from is the time at
// which it forks from the current future.
func DrawFuture(cv *canvas.Canvas, area draw.Rect, s *TimeStrip, run *outline.Timeline, from netsim.Time, name string) {
	th := cv.Theme
	tc := timeChart{Canvas: cv, run: run, strip: *s}
	left := s.X(from)
	right := s.X(max(run.End(), from))
	top := area.Y - 2 // top of the fork line
	y := area.Y + area.H/2 - 1
	thick := cv.Pt(8) // the height of a leader's bar
	mark := cv.Pt(6)  // the radius of a violation's diamond

	// If the name only fits above the strip, make the strip thinner and move it down.
	if above := tc.drawFutureName(area, y, left, right, name); above {
		thick = cv.Pt(4)
		mark = cv.Pt(3.5)
		y = area.Y + area.H - cv.Pt(3)
		top = y - thick/2
	}

	cv.List.Rect(draw.Rect{X: left - 0.5, Y: top, W: 1, H: y - top}, 0, th.Dim)
	cv.List.Rect(draw.Rect{X: left, Y: y - 0.5, W: max(right-left, 4), H: 1}, 0, th.Dim)
	for _, l := range outline.Leaderships(run, from) {
		r := draw.Rect{X: s.X(l.From), Y: y - thick/2, W: max(s.X(l.To)-s.X(l.From), 1), H: thick}
		cv.List.Rect(r, 1.5, th.Term(l.Term).Mix(th.Panel, 0.2))
	}

	// Starting the spacer one interval before the strip also drops the earlier commits, which both futures share.
	ticks := spacer{distance: cv.Pt(commitDistance), last: left - cv.Pt(commitDistance)}
	for _, c := range outline.Commits(run) {
		if x := s.X(c.At); ticks.admit(x) {
			cv.List.Rect(draw.Rect{X: x - 0.6, Y: y - thick*0.6, W: 1.2, H: thick * 1.2}, 0, th.Text)
		}
	}

	// Violations before the fork are shared too, so skip them.
	violations := outline.Violations(run)
	shared, _ := slices.BinarySearch(violations, from)
	tc.drawDiamonds(violations[shared:], y, diamondStyle{radius: mark, minDistance: cv.Pt(violationDistance), color: th.Danger})
}

// drawFutureName draws a strip's name to its left or right. If neither fits, it draws the name above the strip and
// returns true. mid is the strip's y coordinate, and left and right are its ends.
func (tc *timeChart) drawFutureName(area draw.Rect, mid, left, right float32, name string) (above bool) {
	gap := tc.Pt(10)
	// Truncate a long name rather than crowd the strips, provided that enough of it remains. Its end stays, because it
	// says that there are more differences.
	const readableWidth = 300
	if beside := max(left-area.X, area.X+area.W-right) - 2*gap - 1; beside >= tc.Pt(readableWidth) {
		name = tc.FitEnds(name, draw.Sans, canvas.Small, beside)
	}
	name = tc.FitEnds(name, draw.Sans, canvas.Small, area.W-2*gap)
	w := tc.Width(name, draw.Sans, canvas.Small)
	at := draw.Point{Y: mid}
	switch {
	case left-gap-w >= area.X+gap:
		at.X = left - gap - w
	case right+gap+w <= area.X+area.W:
		at.X = right + gap
	default:
		at = draw.Point{X: min(left, area.X+area.W-gap-w), Y: area.Y + area.H - tc.Pt(12.5)}
		above = true
	}
	tc.Text(at, name, draw.Sans, canvas.Small, draw.Left, tc.Theme.Dim)
	return above
}
