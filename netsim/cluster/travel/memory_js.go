package travel

import "raftarium/netsim/cluster"

// Memory returns a [Run]'s default cluster.Options.Memory, in bytes.
func Memory() int { return cluster.DefaultMemory }
