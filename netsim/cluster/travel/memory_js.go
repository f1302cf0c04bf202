package travel

import "raftarium/netsim/cluster"

// Memory returns the default of cluster.Options.Memory for a [Run], in bytes.
func Memory() int { return cluster.DefaultMemory }
