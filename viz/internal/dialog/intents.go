package dialog

import "raftarium/netsim/cluster/travel"

// The intents of the small dialogs.
type (
	// OpenFile opens the file of this name in the folder of the [FileList].
	OpenFile struct{ Name string }
	// RenameFuture asks for the name of a future.
	RenameFuture struct{ Future *travel.Future }
	// DeleteFuture asks whether to delete a future.
	DeleteFuture struct{ Future *travel.Future }
)
