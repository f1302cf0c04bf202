package rows

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// links answers questions about the cut links between the rows of a table.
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

// describe names the first group of servers that lack the same links, and the other ends of those. It leaves out the links
// that the walls of the rows show, and may return "".
func (l links) describe() string {
	var group, others []raft.ID
	for i := range l.rows {
		unreached := l.unreachedBy(i)
		if len(unreached) > 0 && (group == nil || slices.Equal(unreached, others)) {
			group = append(group, l.rows[i].node.Server)
			others = unreached
		}
	}
	if group == nil {
		return ""
	}
	return listOf(group) + " cannot reach " + listOf(others)
}

func (l links) isCut(a, b int) bool {
	return l.view.IsCut(l.rows[a].node, l.rows[b].node) && l.view.IsCut(l.rows[b].node, l.rows[a].node)
}

// isSplitAfter reports whether a wall belongs below a row. Between two servers, only the links of servers decide
// that, because most partitions leave those of clients alone.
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

// isBridge reports whether the server of a row has all its links, while no link joins a row above it to one below.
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

// unreachedBy returns the running servers to which the server of a row has no link, although no wall shows that.
func (l links) unreachedBy(from int) (ids []raft.ID) {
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
