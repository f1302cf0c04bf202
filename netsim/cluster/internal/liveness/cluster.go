package liveness

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Bound is the time within which a connected majority without message loss must make progress. Slow links, slow disks
// and long timeouts extend it. No bound in this package is shorter.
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

// Cluster describes a cluster's current state.
type Cluster struct {
	Net    Network
	Config *script.Config // read-only
	// Majority reports whether set is a majority of every configuration that may be in effect.
	Majority func(set uint32) bool

	Servers int       // the highest ID
	Up      Set       // the servers that have not crashed
	Present Set       // the servers on the network, which excludes former members
	Voters  Set       // the servers that may vote or campaign
	Term    raft.Term // the highest term
	// Nonvoters are the servers that aren't voters in any configuration, such as learners. They also appear in Voters
	// if they might still campaign, either because of a seeded bug or because they don't know that they've lost their
	// vote.
	Nonvoters Set
	// Leader is the leader with the highest term, LeaderTerm, or None if there is no leader.
	Leader     raft.ID
	LeaderTerm raft.Term
	Clients    []Client
	// LongTimeouts, indexed by ID-1, holds the length of each running election timer that exceeds the configured
	// timeouts, and 0 otherwise. A candidate may double its timeout after each failed election, for example.
	LongTimeouts [raft.MaxServers]time.Duration

	// ResistsDisruption means that pre-vote, leader stickiness and check-quorum are on, so that a server outside the
	// majority cannot block it (dissertation 4.2.3, 6.2 and 9.6). Figure 2's basic algorithm has none of them.
	ResistsDisruption bool
	// HandlesSlowDisks means that the Raft declares the rules for keeping a leader despite slow disks, and for
	// replacing one whose writes hang. It stays true if those rules are switched off, so that a hunt can detect their
	// absence.
	HandlesSlowDisks bool
	// Unoptimized means that the Raft may lack an optimisation (a raft.Cost rule). For example, it may replicate one
	// operation at a time.
	Unoptimized bool
	Overflowed  bool // the network is over capacity and is dropping messages
	Recorded    bool // the run is a recording, whose links and disks are unknown
}

// Client describes a client.
type Client struct {
	ID      kv.ClientID
	Node    netsim.NodeID
	Stopped bool          // its operations never return
	Waited  time.Duration // age of its oldest outstanding operation, or 0
}

// Judge receives the progress bounds. [check.Judge] implements it.
type Judge interface {
	Require(*check.Duties)
	SetAccess(kv.ClientID, check.Access)
}

func (c *Cluster) isMajority(s Set) bool { return c.Majority(uint32(s)) }

func (c *Cluster) hasFullDisk(id raft.ID) bool { return c.Net.Full(nodeOf(id)) }

// connectedMajority returns a fully connected majority among the candidates, or the empty set. This is a clique search,
// but it stays cheap because each level removes a server, so its depth is limited to the size of a minority.
func (c *Cluster) connectedMajority(links *Topology, candidates Set) Set {
	if !c.isMajority(candidates) {
		return 0
	}
	for id := range candidates.All() {
		if candidates.SubsetOf(links.Of(id)) {
			continue
		}
		// The majority must exclude either this server or all those that it can't reach.
		withServer := c.connectedMajority(links, candidates.Intersect(links.Of(id)))
		if !withServer.IsEmpty() {
			return withServer
		}
		return c.connectedMajority(links, candidates.Without(id))
	}
	return candidates
}

// starvationObstacle describes a setting that lets other clients starve a client indefinitely, or returns "".
func (c *Cluster) starvationObstacle() string {
	switch {
	case c.Config.Sessions != 0 && c.Config.Sessions < len(c.Clients):
		return "there are more clients than sessions, so clients can evict each other's sessions"
	case c.Config.Uncommitted != 0:
		return "the leader limits its uncommitted bytes, and keeps no queue for the requests that it refuses"
	}
	return ""
}

// linkedClient is a client together with the servers that it can reach.
type linkedClient struct {
	*Client
	reached Set
}
