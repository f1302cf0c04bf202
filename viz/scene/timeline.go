package scene

import (
	"raftarium/viz/scene/internal/outline"
	"raftarium/viz/scene/internal/timeline"
)

// The timeline is a summary of the whole run along a time axis. The track is its small form, a single line. The lanes are
// its large form, with a line for each server. A future is another branch of the run.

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

// FutureHeight returns the height of the strip of a future.
func (o *Options) FutureHeight() float32 {
	style := o.style()
	return style.Pt(timeline.FutureHeight)
}
