package outline

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
)

// Rows has the places of the lanes, in units of the distance between two servers.
type Rows struct {
	Nodes  []netsim.NodeID // from top to bottom
	Y      [chart.Nodes + 1]float32
	Height float32
}

// The heights of a client's lane, and of the additional room between two sides.
const (
	ClientRow = 0.6
	cutRow    = 0.45
)

// Nodes returns the number of servers and clients in the run.
func (t *Timeline) Nodes() int {
	n := t.traffic.clients
	for i := range t.lanes {
		n += min(len(t.lanes[i].Spans), 1)
	}
	return n
}

// Rows orders the lanes by a partition. Clients are on the outer edge of their side.
func (t *Timeline) Rows(sides chart.Sides) (r Rows) {
	add := func(n netsim.NodeID, height float32) {
		r.Nodes = append(r.Nodes, n)
		r.Y[n] = r.Height + height/2
		r.Height += height
	}
	clients := func(side uint8) {
		for id := range t.traffic.clients {
			if n := chart.ClientNode(kv.ClientID(id + 1)); sides[n] == side && r.Y[n] == 0 {
				add(n, ClientRow)
			}
		}
	}
	clients(0)
	for i, side := range slices.Compact(slices.Sorted(slices.Values(sides[1 : len(t.lanes)+1]))) {
		if i == 0 {
			clients(side)
		} else {
			r.Height += cutRow
		}
		for k := range t.lanes {
			if sides[k+1] == side && len(t.lanes[k].Spans) > 0 {
				add(netsim.NodeID(k+1), 1)
			}
		}
		clients(side)
	}
	return r
}

// Approach moves the lanes a step towards their places in to. It reports whether one has moved.
func (r *Rows) Approach(to *Rows) (moved bool) {
	const (
		arrived   = 0.01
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
