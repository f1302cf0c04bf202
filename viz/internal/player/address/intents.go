package address

import "raftarium/viz/internal/widget"

// The intents that give a run to the user.
type (
	// Save gives a file to the user.
	Save struct{ Name, Text string }
	// Copy puts a text on the clipboard, and reports the result as soon as it is known.
	Copy struct {
		Text    string
		IsLink  bool // the dialog of a failure shows the text
		Success string
		Failure string      // the title of the dialog
		Remedy  widget.Item // its button
	}
	// Fail reports an error in a toast.
	Fail struct{ Text string }
)
