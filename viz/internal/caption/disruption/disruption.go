// Package disruption recognizes the problems that pre-vote, leader stickiness and check-quorum solve.
//
// It reads the view and the fields of notes. It reports a problem only if it has seen the whole chain
// from the cause to the effect, because the interface tells the user this cause.
//
// A note is the simulator's record of an event, such as a candidacy or a fault. The three mechanisms above are called
// the extensions.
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

// The kinds. In the first three, a leader with a majority steps down.
const (
	Returning  Kind = iota + 1 // a server returns with the term that it raised while it was cut off
	Removed                    // a server that is no longer a member starts an election
	CutLink                    // a server reaches other servers, but does not hear the leader
	DeafLeader                 // a leader keeps its followers, but receives replies from no majority
)

// Problem is one occurrence of a problem.
type Problem struct {
	Kind   Kind
	Leader raft.ID
	Term   raft.Term // of the leader
	// Server has disrupted the leader. It is None for DeafLeader.
	Server raft.ID
	// Since is the last event before the cause had an effect on a term. Extensions that are switched
	// on after this event are still in time.
	Since netsim.EventID
	// At is the time at which the leader stepped down, or at which its silence became a problem.
	At netsim.Time
}

// Narrated is a run that writes a note for each event worth telling: see [cluster.World.Notes].
type Narrated interface {
	Notes(from int) ([]cluster.Note, int)
}

// Watcher follows a run forward in time. The zero value is ready for use. Reset a Watcher to it after a jump.
type Watcher struct {
	following bool           // Look was called before
	nextNote  int            // the number of the first note that Look has not read
	events    netsim.EventID // at the last look
	healthy   healthyLeader
	deaf      deafLeader
}

// Look reads the events since the last call, and returns the problem that they complete. Call it after
// each action, and whenever time has passed.
func (w *Watcher) Look(v *cluster.View, run Narrated) (p Problem, found bool) {
	notes, next := run.Notes(w.nextNote)
	// The chain is unbroken if this is not the first call, time has not gone back, and the run still has all notes
	// since the last call.
	continuous := w.following && v.Events >= w.events && len(notes) == next-w.nextNote
	if !continuous || hidesFault(notes, w.events, v.Events) { // a link of the chain may be missing, so start again
		*w = Watcher{following: true}
		notes = nil
	}
	w.nextNote = next
	w.events = v.Events
	if p, found = w.healthy.follow(v, notes); found {
		return p, true
	}
	return w.deaf.follow(v)
}

// hidesFault reports whether the notes have both a fault and an election, from several events between after and upTo.
// The view then may not show the network that this election met.
func hidesFault(notes []cluster.Note, after, upTo netsim.EventID) bool {
	fault, election := false, false
	for i := range notes {
		fault = fault || notes[i].Fault
		election = election || notes[i].Says == cluster.SaysCandidacy
	}
	return fault && election && upTo > after+1
}

// isCut reports whether messages from one server to another are lost.
func isCut(v *cluster.View, from, to raft.ID) bool {
	return v.IsCut(script.Endpoint{Server: from}, script.Endpoint{Server: to})
}

// Solved reports whether a replay with the extensions has shown that the problem is gone. v is the view of that replay.
// A deaf leader must have been replaced. Any other leader must still lead one heartbeat after the time at which it
// stepped down before, and no server may have a later term.
func (p *Problem) Solved(v *cluster.View) bool {
	old, leader := v.Server(p.Leader), v.Leader()
	switch {
	case !facts.IsRunning(old) || !facts.IsRunning(leader) || !leader.Quorum:
		return false
	case p.Kind == DeafLeader:
		return old.Raft.Role != raft.Leader && leader.Raft.Term > p.Term
	}
	outlasted := v.Now >= p.At.Add(v.Timing.Heartbeat)
	return outlasted && leader == old && highestTerm(v) == p.Term
}

// highestTerm returns the highest term of any server, including crashed ones.
func highestTerm(v *cluster.View) (term raft.Term) {
	for i := range v.Servers {
		term = max(term, v.Servers[i].Raft.Term)
	}
	return term
}
