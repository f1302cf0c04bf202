package address

import "raftarium/viz/internal/widget"

// The intents for exporting a run. An intent describes a control's effect, which the shell then carries out.
type (
	// Save offers the user a file to save.
	Save struct{ Name, Text string }
	// Copy puts Text on the clipboard, and reports the result as soon as it is known.
	Copy struct {
		Text    string
		IsLink  bool        // if the copy fails, the dialog shows the text, so that the user can copy it by hand
		Success string      // the message to show on success
		Failure string      // the dialog title to show on failure
		Remedy  widget.Item // that dialog's button
	}
)
