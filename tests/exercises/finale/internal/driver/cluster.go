// Package driver runs a student's machines on real sockets, files and clocks. It does the work
// that the simulation did in the exercises: it hands events to a machine, and carries out the
// machine's effects.
//
// Begin with server.go, which has the loop of a server. The loop uses timers.go, disk.go and
// network.go, and client.go has the same loop for a client.
//
// Only the goroutine of a loop calls its machines, so they need no locks. Other goroutines wait
// for the disk and the network, and report to the loop through channels.
package driver

import (
	"fmt"

	"raftarium/raft"
)

// Servers lists the servers of every cluster. Do not change it.
var Servers = []raft.ID{1, 2, 3}

// Cluster tells servers and clients where to find each other.
type Cluster struct {
	Folder string // the absolute path of the cluster's data
	Ports  []int  // the port of each server, in the order of Servers
}

// Address returns the address of a server. Only programs on this computer can reach it.
func (c Cluster) Address(id raft.ID) string {
	return fmt.Sprintf("127.0.0.1:%d", c.Ports[id-1])
}

// Status describes a running server. It is the first thing that the server sends on a connection.
type Status struct {
	Folder string // of its cluster
	ID     raft.ID
	Role   raft.Role
	Term   raft.Term
	Commit raft.Index
}
