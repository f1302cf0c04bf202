package choices

import (
	"raftarium/raft"
	"raftarium/viz/scene"
)

// The intents of menu entries that perform no action.
type (
	// Freeze pauses the run and selects a message.
	Freeze struct{ Message scene.Thing }
	// OpenActionLines opens the menu of [In.ActionLines].
	OpenActionLines struct{ Server raft.ID }
)
