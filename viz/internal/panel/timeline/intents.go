package timeline

// The intents of the timeline.
type (
	// BeginDrag starts a drag of the playhead.
	BeginDrag struct{}
	// EndDrag ends the drag of the playhead.
	EndDrag struct{}
)
