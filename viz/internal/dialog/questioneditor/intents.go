package questioneditor

import (
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster/script"
)

// Intents produced by the editor.
type (
	// Start opens the question, if [Editor.Start] allows it.
	Start struct{}
	// StartRun starts a paused run from a table of logs.
	StartRun struct{ Table *script.Scenario }
	// OpenHistory shows a history with its answer.
	OpenHistory struct{ Answer *history.Answer }
	// ShowOrigin opens a run that leads from empty logs to the table.
	ShowOrigin struct{ Table *script.Scenario }
	// Undo takes back the last change to the text.
	Undo struct{}
)
