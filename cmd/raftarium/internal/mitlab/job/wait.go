package job

import (
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// FailedWait describes a period in which a connected majority should have made progress, but didn't. It holds the facts that
// only the probe knows. Sets of servers are bitmasks.
type FailedWait struct {
	Since         time.Duration // the period ends with the failure
	Majority      int           // these servers could reach each other throughout
	CutOff        int           // these are neither down nor paused, but aren't part of the majority
	Unreliable    bool          // the network loses or delays messages, as it may in a course test
	EntriesUnread bool          // the probe has found no field for the entries in any AppendEntries

	// The next three fields are set only if the driver waited for Raft, rather than for a clerk.

	NoLeader bool // GetState reported no leader, except perhaps at the very beginning
	Lagging  int  // these servers didn't apply a new command
	Started  []AcceptedCommand

	// Handlers maps each of the paper's RPCs to its handler, if a server has received one.
	Handlers map[tape.RPC]Site
	// Goroutines maps servers to their blocked goroutines. It omits servers that the finding's lines already cover.
	Goroutines map[int][]Line
}

// AcceptedCommand is a command that Start accepted.
type AcceptedCommand struct {
	At     time.Duration
	Server int
	Index  int // as returned by Start
}
