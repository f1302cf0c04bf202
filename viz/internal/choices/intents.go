package choices

import (
	"raftarium/raft"
	"raftarium/viz/scene"
)

// The intents of menu entries that perform no action.
type (
	// Freeze pauses the run and selects a message.
	Freeze struct{ Message scene.Thing }
	// OpenOtherActions opens the menu of [In.OtherActions].
	OpenOtherActions struct{ Server raft.ID }
)
