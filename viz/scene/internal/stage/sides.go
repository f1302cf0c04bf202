package stage

import (
	"cmp"
	"math/bits"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// The stage derives the sides of a partition from the cut links, because the user can cut any links one by one. Two
// servers are on the same side if a chain of links connects them, each of which works in at least one direction.

// serverSet is a set of servers, with one bit for each ID.
type serverSet uint32

// setOf returns the set of a single server.
func setOf(id raft.ID) serverSet { return 1 << id }

func (s serverSet) has(id raft.ID) bool { return s&setOf(id) != 0 }

func (s serverSet) subsetOf(other serverSet) bool { return s&^other == 0 }

func (s serverSet) size() int { return bits.OnesCount32(uint32(s)) }

// first returns the lowest ID.
func (s serverSet) first() raft.ID { return raft.ID(bits.TrailingZeros32(uint32(s))) }

// findSides returns the sides of the network, in the memory of buf. The largest side is first, but sides keep their
// order while a partition lasts, so that the islands do not swap places when a server moves from one to another. former
// has the places of the last frame, and may be nil.
func findSides(buf []serverSet, v *cluster.View, cuts *facts.CutTable, former serverPlaces) []serverSet {
	sides := buf[:0]
	var assigned serverSet
	for i := range v.Servers {
		if id := v.Servers[i].ID; !assigned.has(id) {
			side := withConnected(0, id, v, cuts)
			sides = append(sides, side)
			assigned |= side
		}
	}

	// When a partition begins, all former regions are 0, and so the sizes decide.
	slices.SortStableFunc(sides, func(a, b serverSet) int {
		return cmp.Or(cmp.Compare(meanRegion(a, former), meanRegion(b, former)), b.size()-a.size())
	})
	return sides
}

// withConnected adds a server and all servers that are connected to it to a side.
func withConnected(side serverSet, id raft.ID, v *cluster.View, cuts *facts.CutTable) serverSet {
	side |= setOf(id)
	for i := range v.Servers {
		if other := v.Servers[i].ID; !side.has(other) && !cuts.CutBothWays(id, other) {
			side = withConnected(side, other, v, cuts)
		}
	}
	return side
}

// meanRegion returns the mean position in Geometry.regions of the servers of a side. One without a place counts as 0.
func meanRegion(side serverSet, places serverPlaces) float32 {
	sum := 0
	for i := range places {
		if side.has(places[i].id) {
			sum += places[i].region
		}
	}
	return float32(sum) / float32(side.size())
}

// listClients returns the clients with their cut links, in the memory of buf. They have no region or card yet.
func listClients(buf clientPlaces, v *cluster.View) clientPlaces {
	clients := buf[:0]
	for i := range v.Clients {
		clients = append(clients, clientPlace{id: v.Clients[i].ID, region: noRegion})
	}
	for _, cut := range v.Network.Cuts {
		if cut.From.Server != raft.None && cut.To.Server != raft.None {
			continue
		}

		// One end is a client, and its Server is raft.None. So one of the two sets gets bit 0, which stands for no
		// server. The other end has the Client 0, so max selects the client.
		if c := clients.find(max(cut.From.Client, cut.To.Client)); c != nil {
			c.cutTo |= setOf(cut.To.Server)
			c.cutFrom |= setOf(cut.From.Server)
		}
	}
	return clients
}
