package rows

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// links analyses the cut links between a table's rows.
type links struct {
	view *cluster.View
	rows []row
}

// bridge returns the row that belongs to both sides of a partition, or 0.
func (l links) bridge() int {
	for i := 1; i < len(l.rows)-1; i++ {
		if l.isBridge(i) {
			return i
		}
	}
	return 0
}

// describe returns a sentence such as "S1 cannot reach S3" for the first group of servers with the same cut links. It
// ignores cuts that walls already show, and returns "" if none remain.
func (l links) describe() string {
	var group, others []raft.ID
	for i := range l.rows {
		unreached := l.unreachableFrom(i)
		if len(unreached) > 0 && (group == nil || slices.Equal(unreached, others)) {
			group = append(group, l.rows[i].node.Server)
			others = unreached
		}
	}
	if group == nil {
		return ""
	}
	return formatServers(group) + " cannot reach " + formatServers(others)
}

func (l links) isCut(a, b int) bool {
	return l.view.IsCut(l.rows[a].node, l.rows[b].node) && l.view.IsCut(l.rows[b].node, l.rows[a].node)
}

// isSplitAfter reports whether a wall belongs below row last. For a wall between two servers it ignores client links,
// because most partitions leave those intact.
func (l links) isSplitAfter(last int) bool {
	betweenServers := !l.rows[last].isClient() && !l.rows[last+1].isClient()
	for above := range last + 1 {
		for below := last + 1; below < len(l.rows); below++ {
			a, b := &l.rows[above], &l.rows[below]
			ofClient := a.isClient() || b.isClient()
			isIgnored := (a.isClient() && b.isClient()) || (betweenServers && ofClient) || a.absent || b.absent
			if !isIgnored && !l.isCut(above, below) {
				return false
			}
		}
	}
	return true
}

// isBridge reports whether the given row is connected to every other row, while the rows above it are all cut off from
// those below.
func (l links) isBridge(bridge int) bool {
	for above := range bridge + 1 {
		for below := max(bridge, above+1); below < len(l.rows); below++ {
			crosses := above != bridge && below != bridge
			if l.isCut(above, below) != crosses {
				return false
			}
		}
	}
	return true
}

// unreachableFrom returns the running servers that are cut off from the given row without a wall to show it.
func (l links) unreachableFrom(from int) (ids []raft.ID) {
	for to := range l.rows {
		a, b := &l.rows[from], &l.rows[to]
		areRunningServers := a.up && b.up && !a.isClient() && !b.isClient()
		behindWall := slices.ContainsFunc(l.rows[min(from, to):max(from, to)], func(r row) bool { return r.wall })
		if areRunningServers && !behindWall && l.isCut(from, to) {
			ids = append(ids, b.node.Server)
		}
	}
	return ids
}
