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
// Slow links, slow disks and long timeouts extend it. No bound of this package is shorter.
const Bound = 2 * time.Second

// Network is the read-only part of a [netsim.Sim].
type Network interface {
	Now() netsim.Time
	Network() netsim.Network
	Cuts() []netsim.Cut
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
	// Majority reports whether the bits of a Set are a majority in every configuration that may be
	// in force.
	Majority func(set uint32) bool

	Servers int       // the highest ID
	Up      Set       // the servers that have not crashed
	Present Set       // the servers on the network, which excludes former members
	Voters  Set       // the servers that may vote or campaign
	Term    raft.Term // the highest term
	// Nonvoters are voters in no configuration, such as learners. They may still campaign, and are then
	// in Voters too: with a seeded bug, or if they were voters and do not know that this has ended.
	Nonvoters Set
	// Leader leads the highest term that has a leader, LeaderTerm. It is None if no server leads.
	Leader     raft.ID
	LeaderTerm raft.Term
	Clients    []Client

	// ResistsDisruption means that pre-vote, leader stickiness and check-quorum are on, so that a
	// server outside the majority cannot block it (dissertation 4.2.3, 6.2 and 9.6). The Raft of
	// Figure 2 has none of them.
	ResistsDisruption bool
	// HandlesSlowDisks means that the Raft claims to keep a leader beside slow disks, and to replace
	// one whose writes hang. It does so by declaring these rules. The claim stands if they are
	// switched off, because a hunt must find that they are missing.
	HandlesSlowDisks bool
	// Unoptimized means that the Raft may lack a rule of the kind cost. For example, it may
	// replicate one operation at a time.
	Unoptimized bool
	Overflowed  bool // the network has exceeded its capacity, and drops messages
	Recorded    bool // the run is a recording, whose links and disks are unknown
}

// Client describes a client.
type Client struct {
	ID      kv.ClientID
	Node    netsim.NodeID
	Stopped bool          // its operations never return
	Waited  time.Duration // age of its oldest outstanding operation, or 0
}

// Judge receives the bounds of progress. [check.Judge] implements it.
type Judge interface {
	Require(*check.Duties)
	SetAccess(kv.ClientID, check.Access)
}

func (c *Cluster) isMajority(s Set) bool { return c.Majority(uint32(s)) }

func (c *Cluster) hasFullDisk(id raft.ID) bool { return c.Net.Full(nodeOf(id)) }

// connectedMajority returns a majority among the candidates whose servers are all linked to each
// other, or the empty set. This is a search for a clique. It stays small because each level removes
// a server, so that its depth is the size of a minority.
func (c *Cluster) connectedMajority(links *Topology, candidates Set) Set {
	if !c.isMajority(candidates) {
		return 0
	}
	for id := range candidates.all() {
		if candidates.subsetOf(links.Of(id)) {
			continue
		}
		// The majority lacks either this server, or all those that it cannot reach.
		withServer := c.connectedMajority(links, candidates.intersect(links.Of(id)))
		if !withServer.isEmpty() {
			return withServer
		}
		return c.connectedMajority(links, candidates.without(id))
	}
	return candidates
}

// starvationObstacle names the setting with which one client can lose against the others every time.
func (c *Cluster) starvationObstacle() string {
	switch {
	case c.Config.Sessions != 0 && c.Config.Sessions < len(c.Clients):
		return "there are more clients than sessions, so that they can evict each other"
	case c.Config.Uncommitted != 0:
		return "the leader has a limit of uncommitted bytes, and keeps no queue"
	}
	return ""
}

// linkedClient is a client with the servers that are linked to it.
type linkedClient struct {
	*Client
	reached Set
}
