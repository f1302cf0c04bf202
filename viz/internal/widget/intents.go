package widget

import (
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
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
	// OpenFilter opens the dialog of the filter that the event log and the charts share.
	OpenFilter struct{}
	// CloseDialog closes the open dialog.
	CloseDialog struct{}
	// Closing closes the open dialog, and then applies an intent.
	Closing struct{ Intent Intent }
	// Submit submits the text field of the open dialog, if there is one, and closes the dialog.
	Submit struct{}
)
