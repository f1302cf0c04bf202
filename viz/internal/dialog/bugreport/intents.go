package bugreport

// Intents produced by the seeded bug dialogs.
type (
	// Open opens a run with the named bug.
	Open struct{ Name string }
	// OpenList shows the list of bugs.
	OpenList struct{}
	// OpenAnswer opens the answer dialog for the current run's bug.
	OpenAnswer struct{}
)
