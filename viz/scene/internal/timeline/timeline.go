// Package timeline draws a run's summary (outline.Timeline) along a time axis.
//
// There are three forms. [DrawCompact] draws the compact timeline as a single line, [DrawLanes] draws a lane per server,
// and [DrawFuture] draws a strip for another future (a branch of the same run). A [TimeStrip] converts between times
// and x coordinates.
package timeline

import (
	"math"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/outline"
	"raftarium/viz/ui"
)

// timeChart draws one form of the timeline.
type timeChart struct {
	*canvas.Canvas
	run   *outline.Timeline
	strip TimeStrip   // maps a time to x
	now   netsim.Time // the playhead
}

// Node IDs of the compact and expanded timelines.
const (
	CompactID = "timeline"
	LanesID   = "lanes"
)

// addSlider adds the tree node for moving the playhead.
func (tc *timeChart) addSlider(id string, area draw.Rect) {
	end := max(tc.run.End(), tc.now)
	t := tc.Texts.Begin().Clock(tc.now).Str(" of ").Clock(end).Str(" seconds, ").Plural(outline.Terms(tc.run), "term", "terms")
	if n := len(outline.Violations(tc.run)); n > 0 {
		t.Str(", ").Plural(n, "violation", "violations")
	}
	tc.Tree.Add(ui.Node{
		ID: id, Role: ui.RoleSlider, Label: "Time", Value: t.End(), Rect: area, Focusable: true,
		Max: end.Duration().Seconds(), Now: tc.now.Duration().Seconds(),
	})
}

// Minimum unscaled distances between marks. Without them, commit ticks would cover their lane.
const (
	commitDistance    = 7
	violationDistance = 11
)

// spacer thins out marks, from left to right, to keep them a minimum distance apart.
type spacer struct {
	distance float32
	last     float32 // the position of the last mark
}

func newSpacer(distance float32) spacer { return spacer{distance: distance, last: -math.MaxFloat32} }

// admit reports whether a mark at x is far enough from the last one. If so, x becomes the last mark.
func (s *spacer) admit(x float32) bool {
	if x-s.last < s.distance {
		return false
	}
	s.last = x
	return true
}

// diamondStyle describes a row of diamonds. A diamond closer than minDistance to the previous one is left out.
type diamondStyle struct {
	radius, minDistance float32
	color               draw.Color
}

// drawDiamonds draws a diamond at y for each of the times, which must be sorted.
func (tc *timeChart) drawDiamonds(times []netsim.Time, y float32, style diamondStyle) {
	marks := newSpacer(style.minDistance)
	for _, at := range times {
		if x := tc.strip.X(at); marks.admit(x) {
			tc.DrawUprightDiamond(draw.Point{X: x, Y: y}, style.radius, style.color)
		}
	}
}
