package liveness

import (
	"iter"
	"math/bits"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// Topology contains, for each running server, the set of running servers that are linked to it in
// both directions, including itself. A server runs if it is up and not paused.
type Topology [script.MaxServers]uint32

// Links returns the topology of the servers that are up.
func Links(net Network, up uint32) (t Topology) {
	running := where(up, func(n netsim.NodeID) bool { return !net.Paused(n) })
	for i := range members(running) {
		t[i] = linked(net, node(i), running) | 1<<i
	}
	return t
}

// node returns the node of the server with a bit.
func node(bit int) netsim.NodeID { return netsim.NodeID(bit + 1) }

// has reports whether a node is a server of a set.
func has(set uint32, n netsim.NodeID) bool {
	return n >= 1 && n <= script.MaxServers && set>>(n-1)&1 != 0
}

// members yields the bits of a set.
func members(set uint32) iter.Seq[int] {
	return func(yield func(int) bool) {
		for rest := set; rest != 0 && yield(bits.TrailingZeros32(rest)); rest &= rest - 1 {
		}
	}
}

// where returns the servers of a set that meet a condition.
func where(set uint32, meets func(netsim.NodeID) bool) uint32 {
	for i := range members(set) {
		if !meets(node(i)) {
			set &^= 1 << i
		}
	}
	return set
}

// linked returns the servers of a set that are linked to a node in both directions.
func linked(net Network, to netsim.NodeID, set uint32) uint32 {
	return where(set, func(n netsim.NodeID) bool { return !net.IsCut(to, n) && !net.IsCut(n, to) })
}

// reachedBy returns the set of servers that are linked to a client in both directions.
func (c *Cluster) reachedBy(cl *Client) uint32 { return linked(c.Net, cl.Node, 1<<c.Servers-1) }

// running returns the set of servers that are up and not paused.
func (c *Cluster) running() uint32 {
	return where(c.Up, func(n netsim.NodeID) bool { return !c.Net.Paused(n) })
}

// healthy returns the set of servers that run and can write.
func (c *Cluster) healthy() uint32 {
	return where(c.running(), func(n netsim.NodeID) bool { return !c.Net.Full(n) })
}

// connectedMajority returns a majority within set whose servers are all connected to each other,
// or 0. Each level of the search removes a server, so its depth is the size of a minority.
func (c *Cluster) connectedMajority(links *Topology, set uint32) uint32 {
	if !c.Majority(set) {
		return 0
	}
	for i := range members(set) {
		if set&^links[i] == 0 {
			continue
		}
		// Either the servers that i cannot reach are no members, or i is none.
		if group := c.connectedMajority(links, set&links[i]); group != 0 {
			return group
		}
		return c.connectedMajority(links, set&^(1<<i))
	}
	return set
}

// isolatedMajority returns a majority of voters that no other server can disturb, or 0. Its servers
// are healthy, connected to each other, and cut off from all other running voters.
func (s *survey) isolatedMajority() uint32 {
	for i := range members(s.Voters) {
		if group := s.links[i] & s.Voters; group&^s.healthy == 0 && s.Majority(group) && s.isolates(group) {
			return group
		}
	}
	return 0
}

// isolates reports whether the servers of a group have all links to each other, and none to or
// from another running voter.
func (s *survey) isolates(group uint32) bool {
	for i := range members(group) {
		if s.links[i]&s.Voters != group {
			return false
		}
		for k := range members(s.Voters &^ group) {
			if s.links[k] != 0 && !(s.Net.IsCut(node(i), node(k)) && s.Net.IsCut(node(k), node(i))) {
				return false
			}
		}
	}
	return true
}
