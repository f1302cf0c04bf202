// Package liveness decides when a cluster must make progress, and how soon. It reads a description
// of the cluster and sets the deadlines of the judge, which checks them.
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
	MaxLatency() time.Duration
	MaxDisk() time.Duration
	Clocks() (slowest, fastest netsim.Drift)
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
	Term    raft.Term // the highest term
	Clients []Client

	// Tolerant means that the Raft has the rules that keep a server outside the majority from
	// blocking it (dissertation 4.2.3, 6.2 and 9.6). The Raft of Figure 2 has none.
	Tolerant bool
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
	Calm(at netsim.Time, group uint32)
	Disturbed()
	IsCalm() bool
	SetAccess(kv.ClientID, check.Access)
}

// Monitor remembers since when the conditions of progress hold. The zero value is that of a new
// run, and a copy is independent.
type Monitor struct {
	healed      bool        // a majority is undisturbed
	healedAt    netsim.Time // start of this period
	environment environment
	settledAt   netsim.Time // end of the last fault or change of the environment
}

// Disturb restarts all bounds of progress. A call of Update must follow.
func (m *Monitor) Disturb(now netsim.Time, j Judge) {
	j.Disturbed()
	m.settledAt = max(m.settledAt, now)
}
