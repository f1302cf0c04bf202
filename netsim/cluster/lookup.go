package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// Server returns the server with an ID, or nil. Servers that have left leave gaps in the IDs.
func (v *View) Server(id raft.ID) *ServerView {
	// A frame asks for each peer and vote, so first try the position that the server has without gaps.
	if i := int(id) - 1; i >= 0 && i < len(v.Servers) && v.Servers[i].ID == id {
		return &v.Servers[i]
	}
	for i := range v.Servers {
		if v.Servers[i].ID == id {
			return &v.Servers[i]
		}
	}
	return nil
}

// Client returns the client with an ID, or nil.
func (v *View) Client(id kv.ClientID) *ClientView {
	for i := range v.Clients {
		if v.Clients[i].ID == id {
			return &v.Clients[i]
		}
	}
	return nil
}

// Message returns a message that is in flight or was lost recently, or nil.
func (v *View) Message(id netsim.EventID) *MessageView {
	for _, list := range [...][]MessageView{v.InFlight, v.Lost} {
		for i := range list {
			if list[i].ID == id {
				return &list[i]
			}
		}
	}
	return nil
}
