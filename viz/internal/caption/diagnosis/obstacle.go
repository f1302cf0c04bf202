package diagnosis

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// Kind is the kind of an obstacle.
type Kind uint8

// The kinds. The comment of each lists the fields of [Obstacle] that it sets.
const (
	None      Kind = iota
	Loss           // Loss
	FullDisks      // no connected majority has room on its disks

	// The obstacles of a leader.

	PausedLeader   // it sends no heartbeats
	MinorityLeader // Reach
	SlowHeartbeats // Delay, and Server if only some links are so slow
	LaterTerm      // Server, ServerTerm

	// The obstacles of elections.

	AllDown
	NoMajority      // Down, Paused, Cut, OneWay
	NoJointMajority // no server has a majority of both the old and the new voters
	RisingTerms     // Down: so many that each election fails, and raises the term
	SlowVotes       // Delay, which is a round trip, and Timeout
	EqualTimeouts   // the elections keep failing, and no timeout is random
)

// Remedy is the action that removes an obstacle, or one of its causes.
type Remedy uint8

// The remedies.
const (
	NoRemedy Remedy = iota
	Restart
	Resume
	Heal
	RepairNetwork // lower the loss or the latency of all links
	FreeDisks
)

// Obstacle is a reason why nothing commits. The zero value is none.
type Obstacle struct {
	Kind   Kind
	Remedy Remedy
	Leader raft.ID   // None for an obstacle of elections
	Term   raft.Term // of Leader

	Server     raft.ID // the server that is about to end the leader's term
	ServerTerm raft.Term
	Reach      Reach

	Down, Paused int  // voters
	Cut          bool // the running voters would be a majority without the cuts
	OneWay       bool // a voter can send to a majority, but gets too few replies

	Loss    netsim.Ratio
	Delay   time.Duration
	Timeout time.Duration // the longest election timeout
}

// Exists reports whether o is an obstacle.
func (o Obstacle) Exists() bool { return o.Kind != None }
