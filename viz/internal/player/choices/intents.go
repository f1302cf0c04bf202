package choices

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// Intents that aren't plain script actions.
type (
	// Freeze pauses the run and opens a message's card.
	Freeze struct{ Message scene.Thing }
	// OpenMoreActions opens a server's menu of less common actions; see [In.MoreActions].
	OpenMoreActions struct{ Server raft.ID }
	// StartOperations starts client operations.
	StartOperations struct{ Action script.Action }
)
