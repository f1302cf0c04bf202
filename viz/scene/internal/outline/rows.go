package outline

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster/chart"
)

// In the space-time view, each node (a server or client) has a horizontal lane. During a partition, the lanes on each
// side are kept together, so that a single red band can separate the sides.

// Rows holds the lanes' vertical positions, in units of the distance between two servers.
type Rows struct {
	Nodes  []netsim.NodeID          // from top to bottom
	Y      [chart.Nodes + 1]float32 // lane centres, indexed by node ID; 0 means no lane
	Height float32                  // total height
}

// The height of a client's lane, and the extra gap between the sides of a partition.
const (
	ClientRow    = 0.6
	partitionGap = 0.45
)

// Approach animates the lanes one step towards the given positions, and reports whether anything moved.
func (r *Rows) Approach(to *Rows) (moved bool) {
	const (
		snapDistance = 0.01 // a lane this close snaps into place
		remaining    = 0.75 // fraction of the distance left after each step
	)
	step := func(at *float32, goal float32) {
		d := goal - *at
		moved = moved || d != 0
		*at = goal
		if max(d, -d) > snapDistance {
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
