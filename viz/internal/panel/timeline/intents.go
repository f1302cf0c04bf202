package timeline

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
)

// The intents of the timeline.
type (
	// BeginDrag starts a drag of the playhead.
	BeginDrag struct{}
	// EndDrag ends it.
	EndDrag struct{}
	// Scrub moves the playhead to a time within the recorded part of the run.
	Scrub netsim.Time
	// Switch makes a future the current one.
	Switch struct{ Future *travel.Future }
)
