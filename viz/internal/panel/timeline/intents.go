package timeline

// The intents of the timeline.
type (
	// BeginDrag starts a drag of the playhead.
	BeginDrag struct{}
	// EndDrag ends it.
	EndDrag struct{}
)
