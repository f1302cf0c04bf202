package rulelesson

// Intents produced by a rule's lesson.
type (
	// Switch toggles the rule and restarts the scenario.
	Switch struct{}
	// Close closes the lesson. Its run continues.
	Close struct{}
)
