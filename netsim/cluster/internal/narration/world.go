// Package narration turns a run's events into sentences. It reads the run through [World], and never affects it. A
// sentence states only what was observed, never what a rule is supposed to do, because the rule may be switched off.
//
// Each sentence is built in three steps:
//
//  1. The [Narrator] (narrator.go) decides whether an event deserves a [Note], and fills in the facts. To work out a
//     reason, it calls a helper in the relevant topic's file, such as stepDownNote in elections.go. Helpers only read
//     the world, and can't write to the [Notebook].
//  2. If the run has a seeded bug, conceal (conceal.go) strips the facts that would give it away.
//  3. The wording*.go files generate the text purely from the note's fields, so the two can't disagree.
package narration

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/raft"
)

// World is the read-only view of a run during an event.
type World interface {
	Now() netsim.Time
	// Events returns the ID of the current event.
	Events() netsim.EventID
	// Event returns the current event. For an action, only its Kind is set.
	Event() *netsim.Event
	// Without returns the rules that the user knows are switched off, which excludes a seeded bug.
	Without() []string
	// Servers returns the servers on the network. The caller owns the slice.
	Servers() []raft.ID
	Server(raft.ID) Server
	// Waited returns the duration of the server's most recently expired timer.
	Waited(raft.ID) time.Duration
	DiskFull(raft.ID) bool
	// ConfigOnApply reports whether a node declares raft.ConfigOnApply.
	ConfigOnApply(raft.ID) bool
	// LogEnd returns the last index and term of a log, or of the snapshot if the log is empty.
	LogEnd(raft.ID) proof.Position
	// TermAt returns the term of an entry in a server's log, or 0 if there is none.
	TermAt(raft.ID, raft.Index) raft.Term
	// Stores reports whether a server's disk holds the given entry. The ID may be invalid.
	Stores(raft.ID, raft.Index, raft.Term) bool
	// FirstEntry returns the index at which an operation took effect, or 0.
	FirstEntry(c kv.ClientID, seq uint64) raft.Index
	// Swapped returns the result of a compare-and-swap that was executed in the given entry, if the run still remembers
	// it.
	Swapped(c kv.ClientID, seq uint64, entry raft.Index) (swapped, known bool)
}

// received returns the message that a server receives in the current event, or nil.
func received(w World, s Server) any {
	if ev := w.Event(); ev.Kind == netsim.Delivery && ev.Node == s.node() {
		return ev.Payload
	}
	return nil
}

// timerExpires reports whether the current event is the expiry of a server's timer.
func timerExpires(w World, s Server, key raft.TimerKey) bool {
	ev := w.Event()
	return ev.Kind == netsim.Timer && ev.Node == s.node() && raft.TimerKey(ev.Key) == key
}

// anyRuleOff reports whether any of the rules is switched off. It ignores a seeded bug; see conceal.
func anyRuleOff(w World, rules ...string) bool {
	return slices.ContainsFunc(w.Without(), func(off string) bool { return slices.Contains(rules, off) })
}

// Server is a server and its status as of its last step. The status is read-only and omits the log.
type Server struct {
	Status *raft.Status
	ID     raft.ID
	Up     bool
}

func (s Server) node() netsim.NodeID { return netsim.NodeID(s.ID) }

// Run holds a run's fixed properties.
type Run struct {
	SeededBug bool // sentences must not reveal the missing rule; see conceal
	Recorded  bool
	Real      bool // the run was recorded from real processes
	Volatile  bool // the machines need not use their disks
}
