package navigation

// Intents for navigating a scenario's stops.
type (
	// Next takes the next step, which usually plays the run to the next stop.
	Next struct{}
	// Previous goes to the stop before the playhead.
	Previous struct{}
	// GoToStop jumps to the stop with this index.
	GoToStop int
	// Predict answers the open question by picking the choice with this index.
	Predict int
	// Hint reveals the task's next hint.
	Hint struct{}
	// Leave closes the stop card.
	Leave struct{}
)
