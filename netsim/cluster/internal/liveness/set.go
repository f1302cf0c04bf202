package liveness

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Set is a set of servers.
type Set = script.ServerSet

// firstServers returns the set of servers 1 to n.
func firstServers(n int) Set { return 1<<n - 1 }

// nodeOf returns a server's network node ID.
func nodeOf(id raft.ID) netsim.NodeID { return netsim.NodeID(id) }
