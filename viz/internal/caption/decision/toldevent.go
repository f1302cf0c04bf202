package decision

import (
	"reflect"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/steptext"
)

// toldEvent is an event with the facts of its step card, and the states before and after it.
type toldEvent struct {
	netsim.Record
	account steptext.Account
	before  cluster.View
	after   cluster.View
}

// tellNext runs and describes the next event of s. It returns nil if there is none.
func tellNext(s *cluster.Session) *toldEvent {
	e := new(toldEvent)
	s.Checkpoint().View(&e.before) // a view of s itself would share memory that the event changes
	if !s.Step() {
		return nil
	}
	record, ok := s.Trace(s.Events())
	if !ok {
		return nil
	}
	e.Record = *record

	s.Checkpoint().View(&e.after)
	e.after.RuleWasOff = true // otherwise the two runs' cards would use different words for the same thing
	e.account = steptext.AccountOf(steptext.In{World: s, View: &e.after, Before: steptext.Remember(&e.before)})
	return e
}

// server returns the earlier state of the server that handles e, or nil if e isn't a server's event.
func (e *toldEvent) server() *cluster.ServerView {
	if e.Kind == cluster.KindAction {
		return nil
	}
	return e.before.Server(script.EndpointAt(e.Node).Server)
}

// serverAfter is like server, but returns the later state. e must be a server's event.
func (e *toldEvent) serverAfter() *cluster.ServerView { return e.after.Server(e.server().ID) }

// isTwinOf reports whether e gives the same server, in the same state, the same input as other, which is a server's
// event in another future.
func (e *toldEvent) isTwinOf(other *toldEvent) bool {
	isSameEvent := e.At == other.At && e.Kind == other.Kind && e.Node == other.Node && e.Peer == other.Peer
	if !isSameEvent {
		return false
	}

	isSameInput := true // for a write, whose content may be just what the rule decides
	switch e.Kind {
	case netsim.Delivery:
		isSameInput = reflect.DeepEqual(e.Payload, other.Payload)
	case netsim.Timer:
		isSameInput = e.Key == other.Key
	}
	return isSameInput && reflect.DeepEqual(stateOf(e.server()), stateOf(other.server()))
}

// serverState is the part of a server's state that its decisions depend on.
type serverState struct {
	raft    raft.Status
	service kv.ServerStatus
	saved   raft.HardState
	durable raft.Index
}

func stateOf(s *cluster.ServerView) serverState {
	state := serverState{raft: s.Raft, saved: s.Saved, durable: s.Durable}
	state.service = kv.ServerStatus{Applied: s.KV.Applied, Keys: s.KV.Keys, Sessions: s.KV.Sessions}

	// The switch itself doesn't count, and neither does the numbering of the writes.
	state.raft.Without = nil
	state.raft.LastSave = 0
	state.raft.DurableSave = 0
	return state
}
