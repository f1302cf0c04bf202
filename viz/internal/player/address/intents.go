package address

import "raftarium/viz/internal/widget"

// The intents that give a run to the user. An intent is a value that describes the effect of a control, and that the
// shell applies.
type (
	// Save gives a file to the user.
	Save struct{ Name, Text string }
	// Copy puts a text on the clipboard, and reports the result as soon as it is known.
	Copy struct {
		Text    string
		IsLink  bool        // if the copy fails, the dialog shows the text, so that the user can copy it by hand
		Success string      // the message after the copy
		Failure string      // the title of the dialog if the copy fails
		Remedy  widget.Item // the button of that dialog
	}
	// Fail reports an error in a toast.
	Fail struct{ Text string }
)
