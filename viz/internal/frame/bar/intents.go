package bar

// Intents produced by the bar. Most of its buttons run commands instead.
type (
	// ListSpeeds opens the speed menu.
	ListSpeeds struct{}
	// GoToEnd jumps to the end of a recording.
	GoToEnd struct{}
)
