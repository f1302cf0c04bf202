package scene

import (
	"raftarium/netsim/cluster/check"
	"raftarium/viz/scene/internal/eventlog"
	"raftarium/viz/scene/internal/verdict"
)

// In this package's names, Narration is the event log, Story is an explanation (the events that led to one result), and
// Pill is the checkers' verdict in the top bar.

// EventLogLine is a line of the event log.
type EventLogLine = eventlog.Line

// PlayheadHeight is the height of an explanation's playhead divider, in points.
const PlayheadHeight = eventlog.PlayheadHeight

// Defence says where to look for the cause of a violation of p.
func Defence(p check.Property) string { return verdict.Advice(p) }
