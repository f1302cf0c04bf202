package bar

// The intents of the bar. Most of its buttons are commands.
type (
	// ListSpeeds opens the menu of speeds.
	ListSpeeds struct{}
	// GoToEnd goes to the last instant of a recording.
	GoToEnd struct{}
)
