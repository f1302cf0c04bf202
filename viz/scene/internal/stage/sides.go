package stage

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
)

// side is a set of servers that are connected by links that are open in at least one direction. In a
// partition, each side is an island.
type side struct {
	set              serverSet
	servers, clients int
	former           float32 // the mean side of its servers in the last frame

	rect, head, ring draw.Rect // the island, its heading and the area of its servers
	formation        int
	deck             deck
	mirrored         bool // its clients are at the right of its servers
}

// findSides lists the sides, the servers and the clients. The largest side is first, but sides keep
// their order while a partition lasts. It returns the number of clients that belong to no island.
func (g *Geometry) findSides(v *cluster.View, cuts *facts.CutTable, gl *Glide) (shared int) {
	g.servers = g.servers[:0]
	for i := range v.Servers {
		g.servers = append(g.servers, serverPlace{id: v.Servers[i].ID})
	}

	g.sides = g.sides[:0]
	var all serverSet
	for i := range g.servers {
		if all.has(g.servers[i].id) {
			continue
		}
		var d side
		g.join(cuts, &g.servers[i], &d, gl)
		d.former /= float32(d.servers)
		g.sides = append(g.sides, d)
		all |= d.set
	}
	slices.SortStableFunc(g.sides, func(a, b side) int { return cmp.Or(cmp.Compare(a.former, b.former), b.servers-a.servers) })
	for i := range g.servers {
		g.servers[i].side = g.sideOf(setOf(g.servers[i].id))
	}

	g.findClientCuts(v)
	return g.assignClients(all)
}

// join adds a server and all servers that are connected to it to a side.
func (g *Geometry) join(cuts *facts.CutTable, p *serverPlace, d *side, gl *Glide) {
	d.set |= setOf(p.id)
	d.servers++
	d.former += float32(gl.formerSide(p))
	for i := range g.servers {
		if q := &g.servers[i]; !d.set.has(q.id) && !cuts.CutBothWays(p.id, q.id) {
			g.join(cuts, q, d, gl)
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
		if c := g.client(max(cut.From.Client, cut.To.Client)); c != nil {
			c.to |= setOf(cut.To.Server)
			c.from |= setOf(cut.From.Server)
		}
	}
}

// assignClients puts each client that reaches only one island there. It returns the number of the others.
func (g *Geometry) assignClients(all serverSet) (shared int) {
	for i := range g.clients {
		c := &g.clients[i]
		reached := all &^ (c.to & c.from)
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
