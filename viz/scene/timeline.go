package scene

import (
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/outline"
	"raftarium/viz/scene/internal/timeline"
)

// This file connects Frame to package timeline, which draws a summary of the whole run along a time axis. The
// track is its small form, a single line. The lanes are its large form, with a line for each server. A future is
// another branch of the run.

// Timeline records what each server did during a run. The zero Timeline is empty.
type Timeline = outline.Timeline

// TimeStrip describes the layout of the timeline.
type TimeStrip = timeline.TimeStrip

// The IDs of the nodes of the track and of the lanes.
const (
	TrackID = timeline.TrackID
	LanesID = timeline.LanesID
)

// TimelineHeight returns the preferred height of the timeline for a number of servers.
func (o *Options) TimelineHeight(servers int) float32 {
	return timeline.LanesHeight(o.style(), servers)
}

// Timeline draws a lane for each server. Colour shows the term, a thick line a leader, a gap a crash,
// and red shading a server that is cut off. The part after the present is faint. The scale reaches
// at least to end.
func (f *Frame) Timeline(area draw.Rect, t *Timeline, end netsim.Time) TimeStrip {
	return timeline.DrawLanes(f.canvas(), f.View, area, t, end)
}

// Track draws the timeline as one line in the colours of the leaders' terms, with marks for actions
// and violations.
func (f *Frame) Track(area draw.Rect, t *Timeline, end netsim.Time) TimeStrip {
	return timeline.DrawTrack(f.canvas(), f.View.Now, area, t, end)
}

// FutureHeight returns the height of the strip of a future.
func (o *Options) FutureHeight() float32 {
	style := o.style()
	return style.Pt(timeline.FutureHeight)
}

// Future draws another future as one strip on the scale of the timeline, from the time at which it
// parts from the current one. The strip shows leaders, commits and violations.
func (f *Frame) Future(area draw.Rect, s *TimeStrip, t *Timeline, from netsim.Time, name string) {
	timeline.DrawFuture(f.canvas(), area, s, t, from, name)
}
