package outline

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
)

// This file orders the lanes of the space-time view, in which each server and each client has a horizontal lane.
// During a partition, the lanes of one side are neighbours, so that one red band can separate the sides.
//
// A node is a server or a client. A side is a group of nodes that a partition separates from the others.

// Rows has the places of the lanes, in units of the distance between two servers.
type Rows struct {
	Nodes  []netsim.NodeID          // from top to bottom
	Y      [chart.Nodes + 1]float32 // the middle of each node's lane, by its ID; 0 if it has no lane
	Height float32                  // of all lanes together
}

// The heights of a client's lane, and of the additional room between two sides.
const (
	ClientRow    = 0.6
	partitionGap = 0.45
)

// Nodes returns the number of servers and clients in the run.
func (t *Timeline) Nodes() int {
	n := t.traffic.clients
	for i := range t.lanes {
		n += min(len(t.lanes[i].Spans), 1) // a server without spans has never been in the run
	}
	return n
}

// Rows orders the lanes by a partition. sides has the side of each node, by its ID. A side's number is the lowest ID of
// its servers. The number is 0 for a client that reaches several sides or none, and for all nodes if there is no
// partition.
//
// Clients on no side come first. The clients of the first side are above its servers, and those of the other sides are
// below theirs.
func (t *Timeline) Rows(sides chart.Sides) (r Rows) {
	add := func(n netsim.NodeID, height float32) {
		r.Nodes = append(r.Nodes, n)
		r.Y[n] = r.Height + height/2
		r.Height += height
	}

	// addClients adds the clients of a side that have no lane yet.
	addClients := func(side uint8) {
		for id := range t.traffic.clients {
			if n := chart.ClientNode(kv.ClientID(id + 1)); sides[n] == side && r.Y[n] == 0 {
				add(n, ClientRow)
			}
		}
	}

	addClients(0)
	// The servers have the node IDs from 1 to len(t.lanes), so t.lanes[k] belongs to node k+1.
	sidesWithServers := slices.Compact(slices.Sorted(slices.Values(sides[1 : len(t.lanes)+1])))
	for i, side := range sidesWithServers {
		if i == 0 {
			addClients(side)
		} else {
			r.Height += partitionGap
		}
		for k := range t.lanes {
			if sides[k+1] == side && len(t.lanes[k].Spans) > 0 {
				add(netsim.NodeID(k+1), 1)
			}
		}
		addClients(side) // adds nothing for the first side
	}
	return r
}

// Approach moves the lanes a step towards their places in to. It reports whether one has moved.
func (r *Rows) Approach(to *Rows) (moved bool) {
	const (
		arrived   = 0.01 // a lane this close jumps to its place
		remaining = 0.75 // the part of the way that is left after a step
	)
	step := func(at *float32, goal float32) {
		d := goal - *at
		moved = moved || d != 0
		*at = goal
		if max(d, -d) > arrived {
			*at -= d * remaining
		}
	}
	r.Nodes = to.Nodes
	step(&r.Height, to.Height)
	for _, n := range r.Nodes {
		step(&r.Y[n], to.Y[n])
	}
	return moved
}
