package bugreport

// The intents of the seeded bugs.
type (
	// Open opens the run of a bug.
	Open struct{ Name string }
	// OpenList shows the list of bugs.
	OpenList struct{}
	// OpenAnswer shows the answer for the bug of the open run.
	OpenAnswer struct{}
)
