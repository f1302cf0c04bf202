package dialog

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/widget"
)

// The intents of the small dialogs.
type (
	// ReadPaper opens the Raft paper.
	ReadPaper struct{}
	// OpenFile opens the file of this name in the folder of the [FileList].
	OpenFile struct{ Name string }
	// SwitchFuture closes the dialog, and makes a future the current one.
	SwitchFuture struct{ Future *travel.Future }
	// RenameFuture asks for the name of a future.
	RenameFuture struct{ Future *travel.Future }
	// DeleteFuture asks whether to delete a future.
	DeleteFuture struct{ Future *travel.Future }
	// Perform closes the dialog, and performs a command.
	Perform struct{ Command *widget.CommandInfo }
	// Visit moves the playhead to the event of a violation.
	Visit struct{ Event netsim.EventID }
)
