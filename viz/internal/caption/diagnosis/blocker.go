package diagnosis

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// Kind classifies a [Blocker].
type Kind uint8

// The kinds of blocker, with the [Blocker] fields that they set.
const (
	None      Kind = iota
	Loss           // sets Loss
	FullDisks      // no connected majority has free disk space

	// These block a leader.

	PausedLeader   // the leader sends no heartbeats
	MinorityLeader // sets Reach
	SlowHeartbeats // sets Delay, and Server if links have different latencies
	LaterTerm      // sets Server and ServerTerm

	// These block elections.

	AllDown
	NoMajority      // sets Down, Paused, Cut and OneWay
	NoJointMajority // no server has a majority of both the old and the new voters
	RisingTerms     // so many are down that each election just raises the term; sets Down
	SlowVotes       // sets Delay (the round-trip time) and Timeout
	EqualTimeouts   // elections keep failing, and timeouts aren't randomized
)

// Remedy is an action that removes a blocker, or one of its causes.
type Remedy uint8

// The possible remedies.
const (
	NoRemedy Remedy = iota
	Restart
	Resume
	Heal
	RepairNetwork // lower the loss or the latency of all links
	FreeDisks
)

// Blocker is a reason why nothing commits. The zero value means that none was found.
type Blocker struct {
	Kind   Kind
	Remedy Remedy
	Leader raft.ID   // None if it's elections that are blocked
	Term   raft.Term // Leader's term

	Server     raft.ID // the server that is about to depose Leader
	ServerTerm raft.Term
	Reach      Reach

	Down, Paused int  // how many voters are down or paused
	Cut          bool // the running voters would be a majority without the cuts
	OneWay       bool // a voter can send to a majority, but gets too few replies

	Loss    netsim.Ratio
	Delay   time.Duration
	Timeout time.Duration // the longest election timeout
}

// Exists reports whether a blocker was found.
func (b Blocker) Exists() bool { return b.Kind != None }
