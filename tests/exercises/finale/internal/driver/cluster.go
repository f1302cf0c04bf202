// Package driver runs a student's machines on real sockets, files and clocks. It does what the simulation did in the
// exercises: it feeds events to each machine, and carries out the machine's effects.
//
// Start with the event loop in server.go, which uses timers.go, disk.go and network.go. The client has a similar loop
// in client.go.
//
// Only the loop's goroutine calls the machines, so they need no locks. Other goroutines wait on the disk and the
// network, and report back through channels.
package driver

import (
	"fmt"

	"raftarium/raft"
)

// Servers lists the server IDs, the same in every cluster. Don't modify it.
var Servers = []raft.ID{1, 2, 3}

// Cluster tells servers and clients where to find each other.
type Cluster struct {
	Folder string // absolute path of the cluster's data folder
	Ports  []int  // one port per entry in Servers
}

// Address returns a server's loopback address. Only programs on this computer can reach it.
func (c Cluster) Address(id raft.ID) string {
	return fmt.Sprintf("127.0.0.1:%d", c.Ports[id-1])
}

// Status describes a running server. It is the first thing that the server sends on a connection.
type Status struct {
	Folder string // the cluster's data folder
	ID     raft.ID
	Role   raft.Role
	Term   raft.Term
	Commit raft.Index
}
