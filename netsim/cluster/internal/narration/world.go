// Package narration turns the events of a run into sentences. It reads the run through [World], and
// has no effect on it. A sentence states only facts that the narrator can observe, never the
// expected effect of a rule, because the rule may be off.
//
// A sentence is made in three steps:
//
//  1. The [Narrator] (narrator.go) decides whether an event gets a [Note], and fills in its facts. Where a
//     reason must be worked out, it calls a function in the file of the topic, such as stepDownNote in
//     elections.go. These functions only read the world, and cannot write to the notebook.
//  2. In a run with a seeded bug, conceal (conceal.go) removes the facts that would give the bug away.
//  3. The files wording*.go make the text from the note's fields alone, so that the two cannot disagree.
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
	// Event returns the last event of the network. It is the current one, except during an action.
	Event() *netsim.Event
	// Without returns the rules that are openly off.
	Without() []string
	// Servers returns the servers on the network. The caller owns the slice.
	Servers() []raft.ID
	Server(raft.ID) Server
	// Waited returns the duration of the timer that expired last on a server.
	Waited(raft.ID) time.Duration
	DiskFull(raft.ID) bool
	// ConfigOnApply reports whether a node declares raft.ConfigOnApply.
	ConfigOnApply(raft.ID) bool
	// LogEnd returns the last index and term of a log, or of the snapshot if the log is empty.
	LogEnd(raft.ID) proof.Position
	// TermAt returns the term of an entry in a server's log, or 0 if there is none.
	TermAt(raft.ID, raft.Index) raft.Term
	// Stores reports whether the disk of a server has an entry. The ID may be invalid.
	Stores(raft.ID, raft.Index, raft.Term) bool
	// FirstEntry returns the entry in which an operation took effect, or 0.
	FirstEntry(c kv.ClientID, seq uint64) raft.Index
	// Swapped returns the result of a compare-and-swap that was executed in an entry, if the run
	// still remembers it.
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

// anyRuleOff reports whether one of the rules is openly off. It ignores the rule of a seeded bug: see conceal.
func anyRuleOff(w World, rules ...string) bool {
	return slices.ContainsFunc(w.Without(), func(off string) bool { return slices.Contains(rules, off) })
}

// Server is a server with its status after its last step. The status is read-only and has no log.
type Server struct {
	Status *raft.Status
	ID     raft.ID
	Up     bool
}

func (s Server) node() netsim.NodeID { return netsim.NodeID(s.ID) }

// Run has the properties of a run that never change.
type Run struct {
	SeededBug bool // no sentence may reveal its rule: see conceal
	Recorded  bool
	Real      bool // it is the recording of real processes
	Volatile  bool // the machines need not use their disks
}
