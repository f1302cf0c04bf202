// Package disruption recognizes the problems that pre-vote, leader stickiness and check-quorum solve.
//
// A [Watcher] reads the view and the run's notes, which are the simulator's records of events such as candidacies and
// faults. It only reports a [Problem] after seeing the whole chain from cause to effect, because the interface tells
// the user the cause. [Problem.Solved] checks whether the three extensions fixed it.
package disruption

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// Kind is the cause of a problem.
type Kind uint8

// The kinds of problem. In the first three, a leader steps down despite having a majority.
const (
	Returning  Kind = iota + 1 // a server rejoins after raising its term while cut off
	Removed                    // a server that is no longer a member starts an election
	CutLink                    // a server can reach others, but can't hear the leader
	DeafLeader                 // a leader keeps its followers, but can't hear from a majority
)

// Problem describes one disruption.
type Problem struct {
	Kind   Kind
	Leader raft.ID
	Term   raft.Term // Leader's term
	// Server is the server that disrupted the leader, or None for DeafLeader.
	Server raft.ID
	// Since is the last event before the cause affected a term. Switching the extensions on right after it is early
	// enough.
	Since netsim.EventID
	// At is when the leader stepped down, or when its deafness became a problem.
	At netsim.Time
}

// Narrated is a run that records a note for each significant event; see [cluster.World.Notes].
type Narrated interface {
	Notes(from int) ([]cluster.Note, int)
}

// Watcher detects problems as a run moves forward. The zero value is ready to use. Reset it to zero after a jump.
type Watcher struct {
	started  bool           // Observe has been called
	nextNote int            // the number of the first unread note
	events   netsim.EventID // the event count at the last call to Observe
	healthy  healthyLeader
	deaf     deafLeader
}

// Observe processes the events since the last call, and returns any problem that they reveal. Call it after each action
// and whenever time has passed.
func (w *Watcher) Observe(v *cluster.View, run Narrated) (p Problem, found bool) {
	notes, next := run.Notes(w.nextNote)
	continuous := w.started && v.Events >= w.events && len(notes) == next-w.nextNote
	if !continuous || hidesFault(notes, w.events, v.Events) { // we may have missed something, so start over
		*w = Watcher{started: true}
		notes = nil
	}
	w.nextNote = next
	w.events = v.Events
	if p, found = w.healthy.update(v, notes); found {
		return p, true
	}
	return w.deaf.update(v)
}

// hidesFault reports whether notes contains both a fault and an election, and (after, upTo] spans several events. If
// so, the view may not show the network as it was during the election.
func hidesFault(notes []cluster.Note, after, upTo netsim.EventID) bool {
	fault, election := false, false
	for i := range notes {
		fault = fault || notes[i].Fault
		election = election || notes[i].Says == cluster.SaysCandidacy
	}
	return fault && election && upTo > after+1
}

func isCut(v *cluster.View, from, to raft.ID) bool {
	return v.IsCut(script.Endpoint{Server: from}, script.Endpoint{Server: to})
}

// Solved reports whether v, the view of a replay with the extensions on, shows that the problem is gone. A deaf leader
// must have been replaced. Any other leader must still be leading one heartbeat interval after it originally stepped
// down, and no server may have a later term.
func (p *Problem) Solved(v *cluster.View) bool {
	old, leader := v.Server(p.Leader), v.Leader()
	switch {
	case !facts.IsRunning(old) || !facts.IsRunning(leader) || !leader.Quorum:
		return false
	case p.Kind == DeafLeader:
		return old.Raft.Role != raft.Leader && leader.Raft.Term > p.Term
	}
	outlasted := v.Now >= p.At.Add(v.Timing.Heartbeat)
	return outlasted && leader == old && facts.HighestTerm(v) == p.Term
}
