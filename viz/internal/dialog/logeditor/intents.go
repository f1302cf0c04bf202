package logeditor

// Intents produced by the editor.
type (
	// Key is a typed character or the name of a key, for [Editor.Press].
	Key string
	// Start starts a paused run from the draft.
	Start struct{}
	// ShowOrigin opens a run that leads from empty logs to the draft.
	ShowOrigin struct{}
)

func (k Key) isDigit() bool { return len(k) == 1 && k[0] >= '0' && k[0] <= '9' }
