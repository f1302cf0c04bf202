package narration

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Endpoints is a set of servers and clients. It's a bitset rather than a slice, so that it's comparable.
type Endpoints struct {
	servers script.ServerSet
	clients [(script.MaxClients + 31) / 32]uint32 // bit 0 of the first element stands for C1
}

func (s *Endpoints) addServers(ids []raft.ID) {
	for _, id := range ids {
		s.Add(script.Endpoint{Server: id})
	}
}

func clientSet(ids ...kv.ClientID) (s Endpoints) {
	for _, id := range ids {
		s.Add(script.Endpoint{Client: id})
	}
	return s
}

// Add adds a server or a client. It ignores an invalid ID, which a faulty machine may report.
func (s *Endpoints) Add(e script.Endpoint) {
	switch {
	case e.Server >= 1 && e.Server <= script.MaxServers:
		s.servers = s.servers.With(e.Server)
	case e.Client >= 1 && e.Client <= script.MaxClients:
		s.clients[(e.Client-1)/32] |= 1 << ((e.Client - 1) % 32)
	}
}

// Has reports whether the set contains a server or a client.
func (s Endpoints) Has(e script.Endpoint) bool {
	// e is a member if adding it changes nothing. That also holds for an invalid ID, so rule those out using an empty
	// set.
	with := s
	with.Add(e)
	var alone Endpoints
	alone.Add(e)
	valid := alone != Endpoints{}
	return valid && with == s
}

// Servers returns the servers in the set, in ID order.
func (s Endpoints) Servers() []raft.ID { return slices.Collect(s.servers.All()) }

// Clients returns the clients in the set, in ID order.
func (s Endpoints) Clients() (ids []kv.ClientID) {
	for id := kv.ClientID(1); id <= script.MaxClients; id++ {
		if s.Has(script.Endpoint{Client: id}) {
			ids = append(ids, id)
		}
	}
	return ids
}
