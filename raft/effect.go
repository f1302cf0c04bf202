package raft

import (
	"fmt"
	"time"
)

// SaveSeq is the sequence number of a [Save], counting from 1 after each [Start]. In an After field, 0 means that there
// is nothing to wait for.
type SaveSeq uint64

// Effects collects everything that a machine asks its driver to do in one step. The driver processes the fields in
// declaration order, and each slice from front to back. Saves become durable in Seq order. An Apply, Answer or Send
// takes effect once all Saves up to its After are durable, or immediately if After is 0. If the server crashes first,
// the effect is dropped.
//
// Use the methods to send messages and set timers, and append other effects directly. Each kind has its own slice,
// because a single slice of interface values would cost an allocation per effect.
//
// To reuse an Effects, call Reset before each Step.
type Effects struct {
	Saves   []Save
	Timers  []Timer
	Applies []Apply
	Answers []Answer
	Sends   []Send

	// Only the methods in fasteffects.go use these fields.
	voteRequests   arena[RequestVote]
	voteReplies    arena[RequestVoteReply]
	appendRequests arena[AppendEntries]
	appendReplies  arena[AppendEntriesReply]
}

// Send sends m to another server once all Saves up to and including after are durable, or immediately if after is 0. It
// doesn't copy m, so the machine must not modify m afterwards.
func (e *Effects) Send(to ID, after SaveSeq, m Message) {
	e.Sends = append(e.Sends, Send{After: after, To: to, Msg: m})
}

// SetTimer starts a timer, replacing any running timer with the same key. The machine receives [TimerFired] after a
// random duration between shortest and longest. For a fixed duration, pass the same value twice.
func (e *Effects) SetTimer(key TimerKey, shortest, longest time.Duration) {
	e.Timers = append(e.Timers, Timer{Key: key, Min: shortest, Max: longest})
}

// CancelTimer stops the timer with the given key, if it's running.
func (e *Effects) CancelTimer(key TimerKey) {
	e.Timers = append(e.Timers, Timer{Key: key, Cancel: true})
}

// Reset empties the slices but keeps their capacity, so old elements stay reachable until they're overwritten. Messages
// from earlier steps remain valid.
func (e *Effects) Reset() {
	e.Saves = e.Saves[:0]
	e.Timers = e.Timers[:0]
	e.Applies = e.Applies[:0]
	e.Answers = e.Answers[:0]
	e.Sends = e.Sends[:0]
}

// Save asks the driver to persist the hard state, along with an optional snapshot and log update. The write is atomic:
// either all of it survives a crash or none does. If it fails, the driver stops the server without retrying.
type Save struct {
	Seq   SaveSeq
	State HardState // always written, even if unchanged
	// Snapshot, if not nil, unconditionally replaces the snapshot on disk and discards all entries up to and including
	// its Index. If the stored log ends before Index, it becomes empty and resumes at Index+1.
	Snapshot *Snapshot
	// From, if not 0, truncates the log: the driver deletes the entries at index From and above, then appends Entries,
	// which must start at From. If From is 0, nothing is truncated and Entries must be empty.
	From    Index
	Entries []Entry
	// Extra is opaque machine state that the driver returns in [Start]. Like State, it's always written. The machine
	// must not modify it afterwards. Raft itself doesn't need it, but a wrapped library may: etcd stores its commit
	// index here. Real servers (kv/live) don't persist it.
	Extra []byte
	// Quiet means that this Save doesn't need its own [Saved] event. The event for a later Save covers it.
	Quiet bool
}

// TimerKey identifies one of a machine's timers. At most one timer runs per key.
type TimerKey uint8

// The timers of a Raft server. The first two come from section 5.2, and the rest from the dissertation sections shown.
// A machine sets only those that it needs, and the driver treats them all alike.
const (
	TimerElection   TimerKey = iota // a follower or candidate starts an election
	TimerHeartbeat                  // a leader sends heartbeats
	TimerQuorum                     // a leader checks that a quorum is still responding (6.2)
	TimerStickiness                 // no leader has been heard from for the minimum election timeout (4.2.3)
	TimerTransfer                   // a leadership transfer times out (3.10)
	TimerLeaseA                     // a leader's lease expires (6.4.1)
	TimerLeaseB                     // alternates with TimerLeaseA: one times the current lease, the other the next
)

var timerNames = [...]string{"election", "heartbeat", "quorum", "stickiness", "transfer", "lease A", "lease B"}

// String returns the timer's name, such as "election" or "heartbeat".
func (k TimerKey) String() string {
	if int(k) < len(timerNames) {
		return timerNames[k]
	}
	return fmt.Sprintf("timer %d", uint8(k))
}

// Timer sets or cancels the timer identified by Key. Setting a running timer restarts it. The driver picks a random
// duration between Min and Max, inclusive.
type Timer struct {
	Key      TimerKey
	Cancel   bool
	Min, Max time.Duration
}

// Apply passes committed entries to the service (Figure 2, "If commitIndex > lastApplied"). After each Start, a machine
// applies every index exactly once, in order from 1, except where a snapshot replaces a prefix of the log.
type Apply struct {
	After SaveSeq
	// Snapshot, if not nil, replaces the service's entire state before Entries are applied. Entries must directly
	// follow the snapshot.
	Snapshot *Snapshot
	Entries  []Entry
}

// Outcome is the result of a proposal or any other request with a [Handle]. Proposals use only Accepted, NotLeader,
// Lost and Busy.
type Outcome uint8

const (
	// Accepted means that the leader appended the command at Index in Term. The entry isn't committed yet, and may
	// still be overwritten.
	Accepted Outcome = iota
	// NotLeader means that the request had no effect because this server isn't the leader. [Answer.Leader] names the
	// leader, if known.
	NotLeader
	// Lost means that the result of an accepted request is unknown, because its entry was overwritten or the server
	// lost leadership. Its entry may or may not still commit.
	Lost
	// Busy means that the leader can't accept the request right now. It had no effect, and a retry may succeed. During
	// a leadership transfer, [Answer.Leader] is the target.
	Busy
	// Done means that the request was carried out.
	Done
	// Aborted means that the server abandoned the request but is still the leader.
	Aborted
	// Invalid means that the request is impossible and had no effect.
	Invalid
	// NoQuorum means that a membership change was rejected because too few of the new voters are responding. The
	// cluster would be unable to commit until more came back.
	NoQuorum
)

var outcomeNames = [...]string{"accepted", "not leader", "lost", "busy", "done", "aborted", "invalid", "no quorum"}

// String returns the outcome's name, such as "accepted" or "not leader".
func (o Outcome) String() string {
	if int(o) < len(outcomeNames) {
		return outcomeNames[o]
	}
	return fmt.Sprintf("Outcome(%d)", uint8(o))
}

// Answer reports the outcome of the request identified by Handle.
type Answer struct {
	After   SaveSeq
	Handle  Handle
	Outcome Outcome
	Index   Index // set for Accepted, and for a Read that is Done
	Term    Term  // set for Accepted
	Leader  ID    // set for NotLeader, Lost, Busy and Done; None if unknown
	Lease   bool  // whether a Read that is Done relied on a lease
}

// Send asks the driver to send a message to another server. A machine must not send to itself: it counts its own vote
// and its own log directly.
type Send struct {
	After SaveSeq
	To    ID
	Msg   Message
}
