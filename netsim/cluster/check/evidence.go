package check

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// This file holds the facts behind a violation, so that the visualizer can draw its damage.
//
// The checkers attach one of these values to a Violation. They hold no slices or pointers, because programs compare
// violations with ==.

// Divergence means that the violation's server applied an entry at an index where a different one was applied earlier.
type Divergence struct {
	// The entry that the server applied.
	Term raft.Term
	Kind raft.EntryKind
	Data string

	// The checkers keep only the earlier entry's hash, its term, and the first server that applied it.
	EarlierTerm raft.Term
	EarlierBy   raft.ID // raft.None if the entry was committed before the run
}

// Repeat means that the violation's server executed a write for the second time.
type Repeat struct {
	Client kv.ClientID
	Op     kv.Op
	First  raft.Index // the write's first entry in the committed log, or 0
}

// WrongResult is the first result on a key that no order of the operations explains.
type WrongResult struct {
	Operation
	// Missed returned before Operation began, and yet the result doesn't reflect it. It's zero if there is no such proof.
	Missed Operation
}

// IsStale reports whether the checker has named an operation that the result missed.
func (w WrongResult) IsStale() bool { return w.Missed.Client != 0 }

// Operation is one client operation in a history.
type Operation struct {
	Client kv.ClientID
	Op     kv.Op
	Call   netsim.Time
	Return netsim.Time // undefined if Pending
	// Pending means that the operation has no result, or that its effect is unknown.
	Pending bool
	// ResultLen is the length of a Get's result in bytes. ResultTail holds its last 24 bytes, or all of a shorter
	// result.
	ResultLen  uint64
	ResultTail string
	Swapped    bool // the result of a CompareAndSwap; false if Pending
}

// DoubleVote means that the violation's server voted for two candidates in Term. That term may never get two leaders.
type DoubleVote struct{ Term raft.Term }

// NoMajority means that the violation's server acted as a leader without the votes of a majority. Its term may well have
// had no other leader, and no double vote.
type NoMajority struct{}

// UnelectedRival means that the violation's server won its term fairly, but Rival was already acting as that term's
// leader, without the votes of a majority.
type UnelectedRival struct{ Rival raft.ID }
