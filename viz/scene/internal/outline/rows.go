package outline

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
)

// In the space-time view, each server and each client has a horizontal lane.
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
