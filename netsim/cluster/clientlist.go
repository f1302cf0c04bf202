package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// clientList holds a run's clients, including inactive ones, indexed by ID-1.
type clientList []client

// has reports whether a client exists. A machine under test may name any ID, even one that overflows a 32-bit int.
func (clients clientList) has(id kv.ClientID) bool {
	return id >= 1 && uint64(id) <= uint64(len(clients))
}

// at returns the client at network node n.
func (clients clientList) at(n netsim.NodeID) *client { return &clients[n-script.MaxServers-1] }

// completedBy returns the outstanding operation that a reply would complete, or nil.
func (clients clientList) completedBy(r *kv.Reply) *operation {
	outstanding := clients[r.Client-1].outstanding
	for i := range outstanding {
		if outstanding[i].seq == r.Seq && r.Status == kv.OK {
			return &outstanding[i]
		}
	}
	return nil
}

// byID returns the client with the given ID, or a blank client if it doesn't exist yet.
func (clients clientList) byID(id kv.ClientID) *client {
	if !clients.has(id) {
		return &client{id: id}
	}
	return &clients[id-1]
}
