// Package subject lets a graded test confirm that the behaviour it tests actually occurred.
//
// Many tests only check that nothing goes wrong, so code that does nothing would pass. To prevent that, a snapshot
// test, say, also awaits a snapshot [Event]. Correct code must never time out: if the event depends on luck, the test
// must first force it.
package subject

import (
	"slices"
	"time"

	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// progressTimeout is how long to wait without progress. It allows for several elections.
const progressTimeout = 2 * time.Second

// Event records whether a node has done or received something.
type Event struct{ happened bool }

// Step returns an event that happens when any node's step, from now on, satisfies matches. It chains a listener after
// the existing r.Tap.Node, so don't assign to that field afterwards.
func Step(r *lab.T, matches func(id raft.ID, ev raft.Event, out *raft.Effects) bool) *Event {
	event := new(Event)
	earlier := r.Tap.Node
	r.Tap.Node = func(id raft.ID, ev raft.Event, out *raft.Effects) error {
		var err error
		if earlier != nil {
			err = earlier(id, ev, out)
		}
		if matches(id, ev, out) {
			event.happened = true
		}
		return err
	}
	return event
}

// Message is like [Step], for the arrival of a message of type M.
func Message[M raft.Message](r *lab.T, matches func(from, to raft.ID, m M) bool) *Event {
	return Step(r, func(id raft.ID, ev raft.Event, _ *raft.Effects) bool {
		delivery, ok := ev.(*raft.Deliver)
		if !ok {
			return false
		}
		m, ok := delivery.Msg.(M)
		return ok && matches(delivery.From, id, m)
	})
}

// Happened reports whether the event has happened.
func (e *Event) Happened() bool { return e.happened }

// Await waits for the event. what describes it, as in [lab.T.Until].
func (e *Event) Await(r *lab.T, what string) { r.Until(progressTimeout, what, e.Happened) }

// AwaitElection waits for a server that can't hear a leader to start an election beyond the given term. Checking that
// such servers can't win proves nothing unless one tries. A pre-vote counts, though it doesn't raise the term.
func AwaitElection(r *lab.T, id raft.ID, after raft.Term) {
	isPreVote := func(s raft.Send) bool { return s.Msg.Kind() == raft.KindPreVote }
	preVote := Step(r, func(sender raft.ID, _ raft.Event, out *raft.Effects) bool {
		return sender == id && slices.ContainsFunc(out.Sends, isPreVote)
	})
	r.Until(progressTimeout, id.String()+" can't hear from any leader, so it should start an election", func() bool {
		return r.Server(id).Raft.Term > after || preVote.Happened()
	})
}

// HasSnapshot reports whether some server has a snapshot.
func HasSnapshot(r *lab.T) bool {
	return slices.ContainsFunc(r.Others(), func(id raft.ID) bool {
		st := &r.Server(id).Raft
		return st.Snapshot.Index > 0 || st.FirstIndex() > 1
	})
}
