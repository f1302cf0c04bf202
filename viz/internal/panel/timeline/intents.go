package timeline

// Intents produced by the timeline.
type (
	// BeginDrag signals that the user started dragging the playhead.
	BeginDrag struct{}
	// EndDrag signals that the drag is over.
	EndDrag struct{}
)
