package scene

import (
	"raftarium/netsim/cluster/check"
	"raftarium/viz/scene/internal/eventlog"
	"raftarium/viz/scene/internal/verdict"
)

// The narration is the event log, which lists the notable events of the run. A story is an explanation, which lists the
// events that led to one result. The pill is the verdict of the checkers in the top bar.

// FeedLine is a line of the event log.
type FeedLine = eventlog.Line

// PlayheadHeight is the height of the mark of the playhead in a story, in points.
const PlayheadHeight = eventlog.PlayheadHeight

// Defence returns the meaning of a property's violation and a hint for its inspection.
func Defence(p check.Property) string { return verdict.Defence(p) }
