package stage

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// Sides are derived from the cut links, because the user can cut arbitrary links individually. Two servers are on the
// same side if they're connected by a chain of links that each work in at least one direction.

// findSides returns the network's sides, reusing buf. The largest comes first, but sides then keep their order for as
// long as the partition lasts, so that islands don't swap when a server moves between them. previous is the last
// frame's layout, and may be nil.
func findSides(buf []script.ServerSet, v *cluster.View, cuts *facts.CutTable, previous serverPlaces) []script.ServerSet {
	sides := buf[:0]
	var assigned script.ServerSet
	for i := range v.Servers {
		if id := v.Servers[i].ID; !assigned.Has(id) {
			side := withConnected(0, id, v, cuts)
			sides = append(sides, side)
			assigned |= side
		}
	}

	// When a partition starts, every server was in region 0, so size decides.
	slices.SortStableFunc(sides, func(a, b script.ServerSet) int {
		return cmp.Or(cmp.Compare(meanRegion(a, previous), meanRegion(b, previous)), b.Size()-a.Size())
	})
	return sides
}

// withConnected returns side plus server id and everything connected to it.
func withConnected(side script.ServerSet, id raft.ID, v *cluster.View, cuts *facts.CutTable) script.ServerSet {
	side |= script.SetOf(id)
	for i := range v.Servers {
		if other := v.Servers[i].ID; !side.Has(other) && !cuts.CutBothWays(id, other) {
			side = withConnected(side, other, v, cuts)
		}
	}
	return side
}

// meanRegion returns the mean region index of side's servers. Servers missing from places count as 0.
func meanRegion(side script.ServerSet, places serverPlaces) float32 {
	sum := 0
	for i := range places {
		if side.Has(places[i].id) {
			sum += places[i].region
		}
	}
	return float32(sum) / float32(side.Size())
}

// listClients returns the clients and their cut links, reusing buf. They have no region or card yet.
func listClients(buf clientPlaces, v *cluster.View) clientPlaces {
	clients := buf[:0]
	for i := range v.Clients {
		clients = append(clients, clientPlace{id: v.Clients[i].ID, region: noRegion})
	}
	for _, cut := range v.Network.Cuts {
		if cut.From.Server != raft.None && cut.To.Server != raft.None {
			continue
		}

		// The client's end has Server == raft.None, which a set ignores. The server's end has Client == 0, so max picks
		// out the client.
		if c := clients.find(max(cut.From.Client, cut.To.Client)); c != nil {
			c.cutTo |= script.SetOf(cut.To.Server)
			c.cutFrom |= script.SetOf(cut.From.Server)
		}
	}
	return clients
}
