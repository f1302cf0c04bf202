package futurelist

import "raftarium/netsim/cluster/travel"

// The intents of the list of futures.
type (
	// Switch closes the dialog, and makes a future the current one.
	Switch struct{ Future *travel.Future }
	// Rename asks for the name of a future.
	Rename struct{ Future *travel.Future }
	// Delete asks whether to delete a future.
	Delete struct{ Future *travel.Future }
)
