package scene

import (
	"raftarium/viz/scene/internal/outline"
	"raftarium/viz/scene/internal/timeline"
)

// The timeline summarizes the whole run along a time axis. Its compact form is a single line. Its expanded
// form has a lane per server.

// Timeline records what each server did during a run. The zero Timeline is empty.
type Timeline = outline.Timeline

// TimeStrip describes the layout of the timeline.
type TimeStrip = timeline.TimeStrip

// Node IDs of the compact and expanded timelines.
const (
	TimelineID = timeline.CompactID
	LanesID    = timeline.LanesID
)

// TimelineHeight returns the timeline's preferred height for the given number of servers.
func (o *Options) TimelineHeight(servers int) float32 {
	return timeline.LanesHeight(o.style(), servers)
}

// FutureHeight returns the height of a future's strip.
func (o *Options) FutureHeight() float32 {
	style := o.style()
	return style.Pt(timeline.FutureHeight)
}
