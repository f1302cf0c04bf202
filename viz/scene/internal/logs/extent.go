package logs

import (
	"cmp"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// maxWholeLog is the length of the longest log for which the cells narrow so that all its entries show.
const maxWholeLog = 16

// extent is the range of indexes that need a column: those after folded, up to last.
type extent struct {
	// last is the last index of any log. It also covers overwritten entries, a snapshot that a server is receiving, the
	// other future of a pair, and the cell that a failed test names.
	last raft.Index
	// lastShared is the index up to which the futures of a pair are equal, or 0. Those entries show as one cell.
	lastShared raft.Index
	// folded is the number of entries at the start of the logs that need no column: those that a pair shares, or else
	// those that all servers have in their snapshots. The last of these entries keep their columns, so that there is room
	// for the block that stands for them all.
	folded raft.Index
}

func measureExtent(v *cluster.View, in *In, o *overwrites) extent {
	const snapshotColumns = 2
	failed := in.failedCell().Index
	e := extent{last: max(in.Pair.Last, failed)}
	e.lastShared = min(in.Pair.Shared, max(e.last, 1)-1) // the last entry keeps its own cell
	for i := range v.Servers {
		s := &v.Servers[i]
		e.last = max(e.last, o.lastPlace(s), s.Raft.Incoming.Index)
	}
	if e.lastShared > 0 {
		e.folded = e.lastShared - 1
		return e
	}

	inSnapshots := cmp.Or(failed, e.last) // the cell that a failed test names must keep its column
	for i := range v.Servers {
		inSnapshots = min(inSnapshots, v.Servers[i].Raft.FirstIndex()-1)
	}
	e.folded = max(inSnapshots, snapshotColumns) - snapshotColumns
	return e
}

// entries returns the number of indexes that need a column.
func (e extent) entries() int { return int(e.last - e.folded) }
