package dialog

import "raftarium/netsim/cluster/travel"

// Intents produced by the small dialogs.
type (
	// OpenFile opens the named file in the [FileList]'s folder.
	OpenFile struct{ Name string }
	// RenameFuture prompts for a future's new name.
	RenameFuture struct{ Future *travel.Future }
	// DeleteFuture asks whether to delete a future.
	DeleteFuture struct{ Future *travel.Future }
)
