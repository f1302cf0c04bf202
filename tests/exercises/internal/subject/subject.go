// Package subject lets a graded test make sure that the thing in its title has happened.
//
// Many tests check only that nothing goes wrong, and code that does nothing would pass them. So a test
// of snapshots also waits for a snapshot, and a test of heartbeats for a heartbeat. Correct code must
// never wait in vain: if the event depends on luck, the test first creates a situation that forces it.
package subject

import (
	"slices"
	"time"

	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// soon is the time without progress after which a wait ends. It allows several elections.
const soon = 2 * time.Second

// Event is something that a node of a run does or receives.
type Event struct{ happened bool }

// Step returns the event that a node makes a step for which matches returns true. Only later steps count.
// Step adds a listener after the present ones of r.Tap.Node, so the test must not assign to that field afterwards.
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

// Await waits until the event has happened. what describes it, as for [lab.T.Until].
func (e *Event) Await(r *lab.T, what string) { r.Until(soon, what, e.Happened) }

// AwaitElection waits until a server that hears no leader has started an election after a term. A test that
// forbids a leader among such servers shows nothing unless one of them tries. A pre-vote counts as a try,
// although it raises no term.
func AwaitElection(r *lab.T, id raft.ID, after raft.Term) {
	isPreVote := func(s raft.Send) bool { return s.Msg.Kind() == raft.KindPreVote }
	preVote := Step(r, func(sender raft.ID, _ raft.Event, out *raft.Effects) bool {
		return sender == id && slices.ContainsFunc(out.Sends, isPreVote)
	})
	r.Until(soon, id.String()+", which hears no leader, should start an election", func() bool {
		return r.Server(id).Raft.Term > after || preVote.Happened()
	})
}
