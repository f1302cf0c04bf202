// Package timeline draws the outline of a run on one scale of time: as a thin track, as a lane for each server,
// and as a strip for another future.
//
// The outline is the summary of the whole run that package outline keeps. A future is another branch of the same
// run. The three forms are in track.go, lanes.go and future.go.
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

// The IDs of the nodes of the track and of the lanes.
const (
	TrackID = "timeline"
	LanesID = "lanes"
)

// addSlider adds the node with which the user moves the playhead.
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

// The least distances between two marks, at scale 1. Without a distance, the ticks of the commits would cover their lane.
const (
	commitDistance    = 7
	violationDistance = 11
)

// spacer selects marks from left to right, so that they keep a distance.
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

// drawDiamonds draws a diamond at the height y for each of the times, which are in order.
func (tc *timeChart) drawDiamonds(times []netsim.Time, y float32, style diamondStyle) {
	marks := newSpacer(style.minDistance)
	for _, at := range times {
		if x := tc.strip.X(at); marks.admit(x) {
			tc.UprightDiamond(draw.Point{X: x, Y: y}, style.radius, style.color)
		}
	}
}
