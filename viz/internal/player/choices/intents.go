package choices

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// The intents of the choices that are no plain action. An intent is a value that describes the effect of a control,
// and that the shell applies.
type (
	// Freeze pauses the run and opens the card of a message.
	Freeze struct{ Message scene.Thing }
	// OpenActionLines opens the menu with the rare actions on a server, which [In.ActionLines] lists.
	OpenActionLines struct{ Server raft.ID }
	// StartOperations starts operations of clients.
	StartOperations struct{ Action script.Action }
)
