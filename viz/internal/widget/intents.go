package widget

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
)

// Intent is a request of the user. It is nil for no request, or one of these:
//
//   - a value of a type from the file intents.go of this package or of a panel
//   - a [Message]
//   - a script.Action, which the shell performs
//   - a func(), with which a panel changes its own state
//
// The shell may also hand one of its own intents to a panel, in an [Item].
type Intent = any

// The intents that several panels share.
type (
	// Say shows a sentence, such as the reason why an action is impossible now.
	Say struct{ Text string }
	// Actions performs several actions, which Undo takes back together.
	Actions []script.Action
	// Command performs the command with this ID.
	Command string
	// ShowExplanation opens an explanation. The zero value closes it.
	ShowExplanation struct{ About story.Subject }
	// Visit goes to an event, or to a time if Event is 0.
	Visit struct {
		Event netsim.EventID
		At    netsim.Time
	}
	// Scrub moves the playhead to a time within the recorded part of the run.
	Scrub netsim.Time
	// SwitchFuture makes a future the current one.
	SwitchFuture struct{ Future *travel.Future }
	// OpenManual opens a page of the manual, such as "exercises.html", or else says where it is.
	OpenManual struct{ Page string }
	// OpenPaper opens the Raft paper, or else shows its address.
	OpenPaper struct{}
	// OpenFilter opens the dialog of the filter that the event log and the charts share.
	OpenFilter struct{}
	// CloseDialog closes the open dialog.
	CloseDialog struct{}
	// Closing closes the open dialog, and then applies an intent.
	Closing struct{ Intent Intent }
	// Submit submits the text field of the open dialog, if there is one, and closes the dialog.
	Submit struct{}
)
