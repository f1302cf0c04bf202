package headline

// The intents that move through the stops of a scenario.
type (
	// Next takes the next step, which usually plays the run to the next stop.
	Next struct{}
	// Previous goes to the stop before the playhead.
	Previous struct{}
	// GoToStop jumps to the stop with this index.
	GoToStop int
	// Predict answers the open question with the index of a choice.
	Predict int
	// Hint shows one more hint of the task.
	Hint struct{}
	// Leave closes the card of the stops.
	Leave struct{}
)
