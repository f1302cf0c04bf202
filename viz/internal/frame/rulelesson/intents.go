package rulelesson

// The intents of a rule's lesson.
type (
	// Switch restarts the scenario with the rule switched to the other state.
	Switch struct{}
	// Close closes the lesson. Its run continues.
	Close struct{}
)
