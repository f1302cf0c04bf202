package liveness

import (
	"raftarium/netsim"
	"raftarium/raft"
)

// Topology is an adjacency matrix of the running servers, meaning those that are up and not paused. Two servers are
// linked if neither direction is cut.
type Topology [raft.MaxServers]Set

// Links returns the topology of the servers that are up and not paused.
func Links(net Network, up Set) Topology {
	var t Topology
	running := runningServers(net, up)
	for id := range running.All() {
		t[id-1] = linkedTo(net, nodeOf(id), running).With(id)
	}
	return t
}

// Of returns id and the servers linked to it, or the empty set if id isn't running.
func (t *Topology) Of(id raft.ID) Set { return t[id-1] }

// cut removes the link between two servers.
func (t *Topology) cut(a, b raft.ID) {
	t[a-1] = t.Of(a).Without(b)
	t[b-1] = t.Of(b).Without(a)
}

// runningServers returns the servers that are up and not paused.
func runningServers(net Network, up Set) Set {
	return up.Where(func(id raft.ID) bool { return !net.Paused(nodeOf(id)) })
}

// linkedTo returns the subset of servers linked to n, which may be a server or a client.
func linkedTo(net Network, n netsim.NodeID, servers Set) Set {
	if len(net.Cuts()) == 0 {
		return servers
	}
	return servers.Where(func(id raft.ID) bool {
		return !net.IsCut(n, nodeOf(id)) && !net.IsCut(nodeOf(id), n)
	})
}
