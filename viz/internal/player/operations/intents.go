package operations

import "raftarium/netsim/cluster/script"

// Start starts operations of clients.
type Start struct{ Action script.Action }
