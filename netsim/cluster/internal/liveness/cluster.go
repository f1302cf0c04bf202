// Package liveness decides when a cluster must make progress, and how soon. It reads a description
// of the cluster and sets the deadlines of the judge, which checks them.
//
// Progress is due for two reasons. An undisturbed majority with suitable timing must elect a leader
// and work (calm.go). A leader that is linked to a majority must work, whatever the timing and the
// other servers (office.go). Each rule looks only at the links, disks and clocks that it depends on.
//
// A set of servers is a uint32 in which bit 0 stands for S1. The node of a server is its ID.
package liveness

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Bound is the time within which a connected majority without message loss must make progress.
const Bound = 2 * time.Second

// Network is the read-only part of a [netsim.Sim].
type Network interface {
	Now() netsim.Time
	Network() netsim.Network
	IsCut(from, to netsim.NodeID) bool
	Paused(netsim.NodeID) bool
	Full(netsim.NodeID) bool
	MaxLatencyOf(selects func(from, to netsim.NodeID) bool) time.Duration
	Backlog(from, to netsim.NodeID) time.Duration
	DiskTime(netsim.NodeID) time.Duration
	Writing(netsim.NodeID) (seq uint64, busy bool)
	Clock(netsim.NodeID) netsim.Drift
	Flights(yield func(netsim.Flight) bool)
}

// Cluster describes a cluster at one instant.
type Cluster struct {
	Net    Network
	Config *script.Config // read-only
	// Majority reports whether a set is a majority in every configuration that may be in force.
	Majority func(set uint32) bool

	Servers int       // the highest ID
	Up      uint32    // set of the servers that have not crashed
	Present uint32    // set of the servers on the network
	Voters  uint32    // set of the servers that may vote or campaign
	Term    raft.Term // the highest term
	// Leader leads the highest term that has a leader, LeaderTerm. It is None if no server leads.
	Leader     raft.ID
	LeaderTerm raft.Term
	Clients    []Client

	// Tolerant means that the Raft has the rules that keep a server outside the majority from
	// blocking it (dissertation 4.2.3, 6.2 and 9.6). The Raft of Figure 2 has none.
	Tolerant bool
	// SlowDisks means that the Raft claims to keep a leader beside slow disks, and to replace one
	// whose disks hang. It does so by declaring these rules, even if they are off.
	SlowDisks bool
	// Costly means that the Raft may replicate one operation at a time.
	Costly     bool
	Overflowed bool // the network has exceeded its capacity
	Recorded   bool // the run is a recording
}

// Client describes a client.
type Client struct {
	ID      kv.ClientID
	Node    netsim.NodeID
	Stopped bool          // its operations never return
	Waited  time.Duration // age of its oldest outstanding operation, or 0
}

// Judge receives the conditions of progress. [check.Judge] implements it.
type Judge interface {
	Require(*check.Duties)
	SetAccess(kv.ClientID, check.Access)
}
