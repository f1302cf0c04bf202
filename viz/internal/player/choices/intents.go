package choices

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// The intents of the choices that are no plain action.
type (
	// Freeze pauses the run and opens the card of a message.
	Freeze struct{ Message scene.Thing }
	// OpenActionLines opens the menu of [In.ActionLines].
	OpenActionLines struct{ Server raft.ID }
	// StartOperations starts operations of clients.
	StartOperations struct{ Action script.Action }
)
