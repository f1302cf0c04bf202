package liveness

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// Topology contains the links between running servers. A server runs if it is up and not paused.
// Two servers are linked if neither direction between them is cut.
type Topology [raft.MaxServers]Set

// Links returns the topology of the servers that are up.
func Links(net Network, up Set) Topology {
	var t Topology
	running := runningServers(net, up)
	for id := range running.all() {
		t[id-1] = linkedTo(net, nodeOf(id), running).With(id)
	}
	return t
}

// Of returns a server and those that are linked to it. The set is empty if the server does not run.
func (t *Topology) Of(id raft.ID) Set { return t[id-1] }

// cut removes the link between two servers.
func (t *Topology) cut(a, b raft.ID) {
	t[a-1] = t.Of(a).without(b)
	t[b-1] = t.Of(b).without(a)
}

// slowLink is a link between servers that is slower than an ordinary one.
type slowLink struct {
	from, to raft.ID
	latency  time.Duration
}

// runningServers returns the servers that are up and not paused.
func runningServers(net Network, up Set) Set {
	return up.where(func(id raft.ID) bool { return !net.Paused(nodeOf(id)) })
}

// linkedTo returns the servers of a set that are linked to a server or a client.
func linkedTo(net Network, n netsim.NodeID, servers Set) Set {
	if len(net.Cuts()) == 0 {
		return servers
	}
	return servers.where(func(id raft.ID) bool {
		return !net.IsCut(n, nodeOf(id)) && !net.IsCut(nodeOf(id), n)
	})
}

// connectedMajority returns a majority among the candidates whose servers are all linked to each
// other, or the empty set. This is a search for a clique. It stays small because each level removes
// a server, so that its depth is the size of a minority.
func (c *Cluster) connectedMajority(links *Topology, candidates Set) Set {
	if !c.isMajority(candidates) {
		return 0
	}
	for id := range candidates.all() {
		if candidates.subsetOf(links.Of(id)) {
			continue
		}
		// The majority lacks either this server, or all those that it cannot reach.
		withServer := c.connectedMajority(links, candidates.intersect(links.Of(id)))
		if !withServer.isEmpty() {
			return withServer
		}
		return c.connectedMajority(links, candidates.without(id))
	}
	return candidates
}

// findIsolatedMajority returns a majority of voters that no other server can disrupt, or the empty
// set. Its servers are healthy, linked to each other, and cut off from all other running voters.
// In a cluster without faults, these are all voters.
func (o *observation) findIsolatedMajority() Set {
	for id := range o.Voters.all() {
		group := o.links.Of(id).intersect(o.Voters)
		if group.subsetOf(o.healthy) && o.isMajority(group) && o.isIsolated(group) {
			return group
		}
	}
	return 0
}

// isIsolated reports whether the servers of a group have all links to each other, and none to or
// from another running voter. One direction is enough for a disruption: it can carry a higher term.
func (o *observation) isIsolated(group Set) bool {
	outsiders := o.Voters.intersect(o.running).minus(group)
	for id := range group.all() {
		if o.links.Of(id).intersect(o.Voters) != group {
			return false
		}
		for outsider := range outsiders.all() {
			a, b := nodeOf(id), nodeOf(outsider)
			if !o.Net.IsCut(a, b) || !o.Net.IsCut(b, a) {
				return false
			}
		}
	}
	return true
}
