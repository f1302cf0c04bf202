package stage

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// isolating returns the action that cuts a group off from the other servers. It returns nil if one
// side is empty.
func isolating(ids []raft.ID, servers int) script.Action {
	if len(ids) == 0 || len(ids) >= servers {
		return nil
	}
	ids = slices.Clone(ids)
	slices.Sort(ids)
	return script.Isolate{Servers: script.Target{IDs: ids}}
}

// slicing returns the intent of a line across links. If the line divides a whole network in two, that
// is a partition; otherwise it cuts single links.
func slicing(v *cluster.View, crossed [][2]raft.ID) widget.Intent {
	if len(crossed) == 0 {
		return widget.Say{Text: "The line crosses no link between servers."}
	}
	// The first server is on one side, and the servers across the line from it are on the other.
	groups, far := make([][]script.Endpoint, 2), map[raft.ID]bool{}
	for i := range v.Servers {
		id, side := v.Servers[i].ID, 0
		far[id] = slices.Contains(crossed, [2]raft.ID{v.Servers[0].ID, id})
		if far[id] {
			side = 1
		}
		groups[side] = append(groups[side], script.Endpoint{Server: id})
	}
	var cuts widget.Actions
	isPartition := len(v.Network.Cuts) == 0 && len(crossed) == len(groups[0])*len(groups[1])
	for _, link := range crossed {
		isPartition = isPartition && far[link[0]] != far[link[1]]
		cuts = append(cuts, script.Cut{From: script.Endpoint{Server: link[0]}, To: script.Endpoint{Server: link[1]}})
	}
	if isPartition {
		return script.Partition{Groups: groups}
	}
	return cuts
}

// moving returns the action that puts e on one of the sides, or nil if it is there or to is no side.
// If the last server leaves a side, its clients follow it.
func moving(sides [][]script.Endpoint, e script.Endpoint, to int) script.Action {
	if to < 0 || to >= len(sides) || slices.Contains(sides[to], e) {
		return nil
	}
	sides[to] = append(sides[to], e)
	for i := range sides {
		if k := slices.Index(sides[i], e); k >= 0 && i != to {
			sides[i] = slices.Delete(sides[i], k, k+1)
			if len(sides[i]) == 0 || sides[i][0].Server == raft.None {
				sides[to], sides[i] = append(sides[to], sides[i]...), nil
			}
		}
	}
	slices.SortFunc(sides[to], func(a, b script.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.Server, b.Server))
	})
	sides = slices.DeleteFunc(sides, func(side []script.Endpoint) bool { return side == nil })
	if len(sides) == 1 {
		return script.Heal{}
	}
	return script.Partition{Groups: sides}
}
