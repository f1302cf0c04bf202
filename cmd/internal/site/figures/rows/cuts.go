package rows

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// addCuts shows the cut links between the rows: as walls or as two overlapping sides where the order of the rows
// allows it, and else in words.
func (t *Table) addCuts(v *cluster.View) {
	if len(v.Network.Cuts) == 0 {
		return
	}
	for i := range len(t.rows) - 1 {
		t.rows[i].wall = t.isSplitAfter(v, i)
	}
	t.addMinorities(v)

	for i := 1; i < len(t.rows)-1; i++ {
		if t.isBridge(v, i) {
			t.bridge = i
			t.cuts = "only " + nameOf(t.rows[i].node) + " is on both sides of the partition"
			return
		}
	}

	// The words name the first group of servers that lack the same links, and the other ends of those.
	var group, others []raft.ID
	for i := range t.rows {
		unreached := t.unreachedBy(v, i)
		if len(unreached) > 0 && (group == nil || slices.Equal(unreached, others)) {
			group = append(group, t.rows[i].node.Server)
			others = unreached
		}
	}
	if group != nil {
		t.cuts = listOf(group) + " cannot reach " + listOf(others)
	}
}

func (t *Table) isCut(v *cluster.View, a, b int) bool {
	return v.IsCut(t.rows[a].node, t.rows[b].node) && v.IsCut(t.rows[b].node, t.rows[a].node)
}

// isSplitAfter reports whether a wall belongs below a row. Between two servers, only the links of servers decide
// that, because most partitions leave those of clients alone.
func (t *Table) isSplitAfter(v *cluster.View, last int) bool {
	betweenServers := !t.rows[last].isClient() && !t.rows[last+1].isClient()
	for above := range last + 1 {
		for below := last + 1; below < len(t.rows); below++ {
			a, b := &t.rows[above], &t.rows[below]
			ofClient := a.isClient() || b.isClient()
			isIgnored := (a.isClient() && b.isClient()) || (betweenServers && ofClient) || a.absent || b.absent
			if !isIgnored && !t.isCut(v, above, below) {
				return false
			}
		}
	}
	return true
}

// isBridge reports whether the server of a row has all its links, while no link joins a row above it to one below.
func (t *Table) isBridge(v *cluster.View, bridge int) bool {
	for above := range bridge + 1 {
		for below := max(bridge, above+1); below < len(t.rows); below++ {
			crosses := above != bridge && below != bridge
			if t.isCut(v, above, below) != crosses {
				return false
			}
		}
	}
	return true
}

// unreachedBy returns the running servers to which the server of a row has no link, although no wall shows that.
func (t *Table) unreachedBy(v *cluster.View, from int) (ids []raft.ID) {
	for to := range t.rows {
		a, b := &t.rows[from], &t.rows[to]
		areRunningServers := a.up && b.up && !a.isClient() && !b.isClient()
		behindWall := slices.ContainsFunc(t.rows[min(from, to):max(from, to)], func(r row) bool { return r.wall })
		if areRunningServers && !behindWall && t.isCut(v, from, to) {
			ids = append(ids, b.node.Server)
		}
	}
	return ids
}
