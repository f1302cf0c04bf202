package widget

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
)

// Intent describes something that the user wants done. It is either nil, for nothing, or one of these:
//
//   - a value of a type declared in intents.go, here or in another package under viz/internal
//   - a [Message]
//   - a script.Action, which the shell performs
//   - a func() that updates the panel's own state
//
// The shell can also pass its own intents to a panel, in an [Item].
type Intent = any

// Intents shared by several panels.
type (
	// Say shows a short message, such as why an action isn't possible right now.
	Say struct {
		Text string
		Bad  bool // Text reports an error
	}
	// Actions performs several actions as a single undo step.
	Actions []script.Action
	// Command performs the command with this ID.
	Command string
	// ShowExplanation opens an explanation. The zero value closes it.
	ShowExplanation struct{ About story.Subject }
	// Visit jumps to Event or, if that is 0, to the time in At.
	Visit struct {
		Event netsim.EventID
		At    netsim.Time
	}
	// Scrub moves the playhead to a time within the part of the run that has been simulated.
	Scrub netsim.Time
	// SwitchFuture switches to another future, that is, another branch of the run.
	SwitchFuture struct{ Future *travel.Future }
	// WatchRule opens a rule's demonstration.
	WatchRule struct{ Rule string }
	// OpenManual opens a manual page such as "exercises.html", or tells the user where to find it.
	OpenManual struct{ Page string }
	// OpenPaper opens the Raft paper or, failing that, shows its URL.
	OpenPaper struct{}
	// OpenFilter opens the filter dialog for the event log and the charts.
	OpenFilter struct{}
	// CloseDialog closes the open dialog.
	CloseDialog struct{}
	// Closing closes the open dialog, then applies Intent.
	Closing struct{ Intent Intent }
	// Submit submits the open dialog's text field, if any, and closes the dialog unless the input is invalid.
	Submit struct{}
)
