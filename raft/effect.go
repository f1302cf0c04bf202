package raft

import (
	"fmt"
	"time"
)

// SaveSeq numbers the Saves of a machine since its Start: 1, 2, 3 and so on. In an After
// field, 0 means that there is no Save to wait for.
type SaveSeq uint64

// Effects holds the requests of one step to the driver. The driver carries them out in
// the order of the fields, and in the order of each list. Saves become durable in the
// order of their Seq. An Apply, Answer or Send takes effect when all Saves up to its
// After are durable, and immediately if After is 0. A crash before that drops it together
// with the Save.
//
// A machine sends messages and sets timers with the methods below. It appends the other
// effects to their lists. Each kind has its own list, because one list of an interface
// type would allocate for each effect.
//
// An Effects can be reused: call Reset, pass it to Step, then read it.
type Effects struct {
	Saves   []Save
	Timers  []Timer
	Applies []Apply
	Answers []Answer
	Sends   []Send

	// Only the methods in fasteffects.go use these fields.
	votes     arena[RequestVote]
	voted     arena[RequestVoteReply]
	appends   arena[AppendEntries]
	appendeds arena[AppendEntriesReply]
}

// Send sends a message to another server, once the Saves up to after are durable. With after 0,
// the message leaves at once. Send does not copy m, so the machine must not change it afterwards.
func (e *Effects) Send(to ID, after SaveSeq, m Message) {
	e.Sends = append(e.Sends, Send{After: after, To: to, Msg: m})
}

// SetTimer starts a timer, and replaces a running timer with the same key. The machine gets
// [TimerFired] after a random duration from shortest to longest. For a fixed duration, give it twice.
func (e *Effects) SetTimer(key TimerKey, shortest, longest time.Duration) {
	e.Timers = append(e.Timers, Timer{Key: key, Min: shortest, Max: longest})
}

// CancelTimer stops a timer. It has no effect if the timer does not run.
func (e *Effects) CancelTimer(key TimerKey) {
	e.Timers = append(e.Timers, Timer{Key: key, Cancel: true})
}

// Reset empties the lists and keeps their memory. Earlier messages stay valid. The lists
// keep references to the old elements until new ones overwrite them.
func (e *Effects) Reset() {
	e.Saves = e.Saves[:0]
	e.Timers = e.Timers[:0]
	e.Applies = e.Applies[:0]
	e.Answers = e.Answers[:0]
	e.Sends = e.Sends[:0]
}

// Save asks for a durable write of the hard state together with a snapshot and a change of
// the log. The write is atomic: a crash leaves all of it or nothing. If it fails, the driver
// stops the server and does not retry.
type Save struct {
	Seq   SaveSeq
	State HardState // always written, even if unchanged
	// Snapshot, if not nil, replaces the snapshot on disk, whatever its index, and
	// removes all entries up to its Index. If the log on disk ends before Index, the log
	// is then empty and continues at Index plus 1.
	Snapshot *Snapshot
	// From, if not 0, truncates the log: the driver removes all entries at From and
	// above, and then appends Entries, whose first index is From. If From is 0, the log
	// does not change and Entries is empty.
	From    Index
	Entries []Entry
	// Extra is further state of the machine, which [Start] returns and nothing else reads. Like
	// State, it is always written, and the machine must not modify it afterwards. Raft needs none,
	// but a wrapped library may: etcd stores its commit index. Real servers (kv/live) do not store it.
	Extra []byte
	// Quiet means that the machine needs no [Saved] for this Save alone. The report of a
	// later Save covers it.
	Quiet bool
}

// TimerKey identifies a timer of a machine. A machine has at most one timer for each key.
type TimerKey uint8

// The timers of a Raft server. The first two are those of section 5.2; the others belong
// to extensions of the dissertation. A machine sets only the timers that it needs, and
// the driver treats all of them alike.
const (
	TimerElection   TimerKey = iota // a follower or candidate starts an election
	TimerHeartbeat                  // a leader sends heartbeats
	TimerQuorum                     // a leader checks that a quorum still replies (6.2)
	TimerStickiness                 // the minimum election timeout since the last contact with a leader is over (4.2.3)
	TimerTransfer                   // a leadership transfer times out (3.10)
	TimerLeaseA                     // a leader's lease expires (6.4.1); two timers alternate:
	TimerLeaseB                     // one runs while the other measures the next lease
)

var timerNames = [...]string{"election", "heartbeat", "quorum", "stickiness", "transfer", "lease A", "lease B"}

// String returns the name of the timer: "election", "heartbeat" and so on.
func (k TimerKey) String() string {
	if int(k) < len(timerNames) {
		return timerNames[k]
	}
	return fmt.Sprintf("timer %d", uint8(k))
}

// Timer sets or cancels the timer of a key. Setting a timer replaces the one that runs.
// The driver draws its duration between Min and Max, both inclusive.
type Timer struct {
	Key      TimerKey
	Cancel   bool
	Min, Max time.Duration
}

// Apply hands committed entries to the service (rule "If commitIndex > lastApplied" of
// Figure 2). After a Start, a machine applies each index once, from 1 and without a gap,
// unless a snapshot replaces a prefix.
type Apply struct {
	After SaveSeq
	// Snapshot, if not nil, replaces the whole state of the service before Entries are
	// applied. Entries then continue after the snapshot.
	Snapshot *Snapshot
	Entries  []Entry
}

// Outcome is the result of a proposal, or of another request with a [Handle]. A proposal
// has one of the first four.
type Outcome uint8

const (
	// Accepted: the command is in this leader's log at Index in Term. It is not committed
	// yet, and may still be overwritten.
	Accepted Outcome = iota
	// NotLeader: the request had no effect. Leader is the current leader, if known.
	NotLeader
	// Lost: the server cannot report the result of an accepted command or request,
	// because its entry was overwritten or the server no longer leads. A later leader may
	// or may not apply it.
	Lost
	// Busy: the request had no effect, because the leader cannot accept it now. A retry
	// may succeed. During a leadership transfer, Leader is the target.
	Busy
	// Done: the request was carried out.
	Done
	// Aborted: the leader gave up the request and continues to lead.
	Aborted
	// Invalid: the request had no effect, because it is impossible.
	Invalid
	// NoQuorum: the request had no effect, because too few of the new voters reply. The
	// cluster could commit nothing until other servers restart.
	NoQuorum
)

var outcomeNames = [...]string{"accepted", "not leader", "lost", "busy", "done", "aborted", "invalid", "no quorum"}

// String returns the name of the outcome: "accepted", "not leader" and so on.
func (o Outcome) String() string {
	if int(o) < len(outcomeNames) {
		return outcomeNames[o]
	}
	return fmt.Sprintf("Outcome(%d)", uint8(o))
}

// Answer reports the outcome of a request to the client that chose its Handle.
type Answer struct {
	After   SaveSeq
	Handle  Handle
	Outcome Outcome
	Index   Index // with Accepted, and with Done for a Read
	Term    Term  // with Accepted
	Leader  ID    // with NotLeader, Lost, Busy and Done; None if unknown
	Lease   bool  // with Done for a Read: a lease justifies the result
}

// Send requests the transmission of a message to another server. To must not be the
// sender itself: a machine counts its own vote and its own log without messages.
type Send struct {
	After SaveSeq
	To    ID
	Msg   Message
}
