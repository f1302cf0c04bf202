package logs

import (
	"cmp"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// maxFullyShownLog is the length of the longest log that the cells will narrow to show in full.
const maxFullyShownLog = 16

// extent is the range of indexes that need a column, from leading+1 through last.
type extent struct {
	// last is the highest index in any log. It also covers overwritten entries, incoming snapshots, the other future in
	// a pair, the cell named by a failed test or a violation, and the room that a lesson reserves.
	last raft.Index
	// lastShared is the index up to which a pair's futures agree, or 0. Those entries collapse into one cell.
	lastShared raft.Index
	// leading is the number of entries at the start that need no column, because a pair shares them or, failing that,
	// every server has them in its snapshot. The last one or two such entries keep their columns, to hold the block
	// that represents them all.
	leading raft.Index
}

func measureExtent(v *cluster.View, in *In, o *overwrites) extent {
	const snapshotColumns = 2
	evidence := in.evidenceCell().Index
	e := extent{last: max(in.Pair.Last, evidence, in.Focus.Room.Last)}
	e.lastShared = min(in.Pair.Shared, max(e.last, 1)-1) // the last entry keeps its own cell
	for i := range v.Servers {
		s := &v.Servers[i]
		e.last = max(e.last, o.lastOccupied(s), s.Raft.Incoming.Index)
	}
	if e.lastShared > 0 {
		e.leading = e.lastShared - 1
		return e
	}

	inSnapshots := cmp.Or(evidence, e.last) // the evidence must keep its column
	for i := range v.Servers {
		inSnapshots = min(inSnapshots, v.Servers[i].Raft.FirstIndex()-1)
	}
	e.leading = max(inSnapshots, snapshotColumns) - snapshotColumns
	return e
}

// has reports whether index i needs a column.
func (e extent) has(i raft.Index) bool { return e.leading < i && i <= e.last }

// entries returns the number of indexes that need a column.
func (e extent) entries() int { return int(e.last - e.leading) }
