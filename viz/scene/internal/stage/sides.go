package stage

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
)

// The stage derives the sides of a partition from the cut links, because the user can cut any links one by one. Two
// servers are on the same side if a chain of links connects them, each of which works in at least one direction. A
// client belongs to a side if it reaches only the servers of that side. All other clients are shared.

// side is one part of a partitioned network, or the whole network. In a partition, it is drawn as an island: a
// rectangle with its servers and clients. findSides sets the first group of fields, and the arranger sets the rest.
type side struct {
	set     serverSet
	servers int // the number of its servers; after fixPlaces, the number of places on the ring
	clients int // the number of its clients
	// formerPosition is the mean position in Geometry.sides that its servers had in the last frame. The sides are sorted
	// by it, so that the islands do not swap places when a server moves from one to another.
	formerPosition float32

	rect        draw.Rect // the whole island
	headingRect draw.Rect // its heading, or empty
	serverArea  draw.Rect // the area of its servers
	formation   int       // asRing or asRows
	cards       cardGrid  // the cards of its clients
	mirrored    bool      // its clients are at the right of its servers
}

// findSides lists the sides, the servers and the clients. The largest side is first, but sides keep their order while a
// partition lasts. It returns the number of clients that belong to no island. It resets g.sides, g.servers and
// g.clients, and computes no positions. gl has the sides of the last frame, and may be nil.
func (g *Geometry) findSides(v *cluster.View, cuts *facts.CutTable, gl *Glide) (shared int) {
	g.servers = g.servers[:0]
	for i := range v.Servers {
		g.servers = append(g.servers, serverPlace{id: v.Servers[i].ID})
	}

	g.sides = g.sides[:0]
	var all serverSet // the servers that have a side so far
	for i := range g.servers {
		if all.has(g.servers[i].id) {
			continue
		}
		var part side
		g.addConnected(cuts, &g.servers[i], &part, gl)
		part.formerPosition /= float32(part.servers) // addConnected has left the sum there
		g.sides = append(g.sides, part)
		all |= part.set
	}

	// When a partition begins, all former positions are 0, and so the sizes decide.
	slices.SortStableFunc(g.sides, func(a, b side) int {
		return cmp.Or(cmp.Compare(a.formerPosition, b.formerPosition), b.servers-a.servers)
	})
	for i := range g.servers {
		g.servers[i].side = g.sideOf(setOf(g.servers[i].id))
	}

	g.findClientCuts(v)
	return g.assignClients(all)
}

// addConnected adds a server and all servers that are connected to it to a side.
func (g *Geometry) addConnected(cuts *facts.CutTable, p *serverPlace, part *side, gl *Glide) {
	part.set |= setOf(p.id)
	part.servers++
	part.formerPosition += float32(gl.formerSide(p))
	for i := range g.servers {
		if other := &g.servers[i]; !part.set.has(other.id) && !cuts.CutBothWays(p.id, other.id) {
			g.addConnected(cuts, other, part, gl)
		}
	}
}

// sideOf returns the side that has all servers of a set, or noSide.
func (g *Geometry) sideOf(set serverSet) int {
	for i := range g.sides {
		if set.subsetOf(g.sides[i].set) {
			return i
		}
	}
	return noSide
}

// findClientCuts lists the clients with their cut links.
func (g *Geometry) findClientCuts(v *cluster.View) {
	g.clients = g.clients[:0]
	for i := range v.Clients {
		g.clients = append(g.clients, clientPlace{id: v.Clients[i].ID, side: noSide})
	}
	for _, cut := range v.Network.Cuts {
		if cut.From.Server != raft.None && cut.To.Server != raft.None {
			continue
		}

		// One end is a client, and its Server is raft.None. So one of the two sets gets bit 0, which stands for no
		// server. The other end has the Client 0, so max selects the client.
		if c := g.client(max(cut.From.Client, cut.To.Client)); c != nil {
			c.cutTo |= setOf(cut.To.Server)
			c.cutFrom |= setOf(cut.From.Server)
		}
	}
}

// assignClients puts each client that reaches only one island there. It returns the number of the others.
func (g *Geometry) assignClients(all serverSet) (shared int) {
	for i := range g.clients {
		c := &g.clients[i]
		reached := all &^ (c.cutTo & c.cutFrom) // a link that works in one direction is enough
		c.cutOff = reached == 0
		if !c.cutOff && g.partitioned() {
			c.side = g.sideOf(reached)
		}
		if c.side == noSide {
			shared++
		} else {
			g.sides[c.side].clients++
		}
	}
	return shared
}
