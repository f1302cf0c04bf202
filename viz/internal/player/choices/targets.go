package choices

import (
	"cmp"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// A keyboard command such as "crash" names no target. This file chooses one from the selection and the pointer, and has a
// default for each kind, so that a command always does something sensible.

// Server returns the server for a command: the one that the user points at, else the leader.
func (in In) Server() raft.ID { return cmp.Or(in.pointedServer(), in.Leader()) }

// pointedServer returns the selected server, else the server under the pointer, else None.
func (in In) pointedServer() raft.ID {
	for _, t := range [...]scene.Thing{in.Selected, in.Hover} {
		if (t.Kind == scene.Server || t.Kind == scene.Cell) && in.View.Server(t.Server) != nil {
			return t.Server
		}
	}
	return raft.None
}

// Client returns the client for a command: the selected client, else the first idle client, else the
// first client. It returns 0 without clients. A client that has left accepts no operations.
func (in In) Client() kv.ClientID {
	active := in.View.Clients[:in.View.Active]
	if id := in.Selected.Client; in.Selected.Kind == scene.Client && int(id) <= len(active) {
		return id
	}
	for i := range active {
		if c := &active[i]; !c.Busy && c.Queued == 0 {
			return c.ID
		}
	}
	if len(active) > 0 {
		return active[0].ID
	}
	return 0
}

// Message returns the message for a command: the message under the pointer, else the selected
// message, else the next one to arrive.
func (in In) Message() netsim.EventID {
	for _, t := range [...]scene.Thing{in.Hover, in.Selected} {
		if t.Kind == scene.Message {
			if msg := in.View.Message(t.Message); msg != nil && !msg.Lost {
				return t.Message
			}
		}
	}

	var first *cluster.MessageView
	for i := range in.View.InFlight {
		if msg := &in.View.InFlight[i]; first == nil || msg.Due < first.Due {
			first = msg
		}
	}
	if first == nil {
		return 0
	}
	return first.ID
}

// Exists reports whether t is in the view. The thing Nothing always exists.
func (in In) Exists(t scene.Thing) bool {
	switch t.Kind {
	case scene.Server:
		return in.View.Server(t.Server) != nil
	case scene.Client:
		return in.View.Client(t.Client) != nil
	case scene.Message:
		return in.View.Message(t.Message) != nil
	case scene.Cell:
		s := in.View.Server(t.Server)
		return s != nil && t.Index <= s.Raft.Last()
	}
	return true
}
