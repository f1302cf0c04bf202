package stage

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// This file turns the result of a gesture into an action on the network. It prefers the action that a
// person would have typed: one partition instead of many cuts, and a heal instead of a partition with a
// single side.
//
// A "side" is a group of servers and clients that a partition separates from the others. A "cut" breaks one link, and
// a "heal" removes all cuts.

// isolateAction returns the action that cuts the given servers off from the others, in a cluster of the
// given size. It returns nil if they are none or all of the servers.
func isolateAction(ids []raft.ID, servers int) script.Action {
	if len(ids) == 0 || len(ids) >= servers {
		return nil
	}
	ids = slices.Clone(ids)
	slices.Sort(ids)
	return script.Isolate{Servers: script.Target{IDs: ids}}
}

// sliceIntent returns the intent of a line that crosses the given links. If the network has no cuts yet and the line
// divides the servers in two, that is a partition. Otherwise it cuts each crossed link. Each link must occur once,
// with its ends in the order of v.Servers, as Geometry.CrossedLinks returns them.
func sliceIntent(v *cluster.View, crossed [][2]raft.ID) widget.Intent {
	if len(crossed) == 0 {
		return widget.Say{Text: "The line crosses no link between servers."}
	}

	// The first server is on one side, and the servers across the line from it are on the other.
	groups := make([][]script.Endpoint, 2)
	far := map[raft.ID]bool{}
	for i := range v.Servers {
		id, side := v.Servers[i].ID, 0
		far[id] = slices.Contains(crossed, [2]raft.ID{v.Servers[0].ID, id})
		if far[id] {
			side = 1
		}
		groups[side] = append(groups[side], script.Endpoint{Server: id})
	}

	// The line is a partition if it crosses all links between the two sides, and no other link.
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

// moveAction returns the action that moves a server or a client e to sides[to] of a partition. It returns
// nil if e is already there, or if to is out of range. If the last server leaves a side, the clients of
// that side follow it.
//
// Each side must list its servers before its clients. moveAction modifies sides.
func moveAction(sides [][]script.Endpoint, e script.Endpoint, to int) script.Action {
	if to < 0 || to >= len(sides) || slices.Contains(sides[to], e) {
		return nil
	}

	sides[to] = append(sides[to], e)
	for i := range sides {
		k := slices.Index(sides[i], e)
		if k < 0 || i == to {
			continue
		}
		sides[i] = slices.Delete(sides[i], k, k+1)

		// Servers come first, so the first member tells whether one is left. A side that becomes nil is removed
		// below.
		hasServer := len(sides[i]) > 0 && sides[i][0].Server != raft.None
		if !hasServer {
			sides[to] = append(sides[to], sides[i]...)
			sides[i] = nil
		}
	}

	// Servers have Client 0, so they come first.
	slices.SortFunc(sides[to], func(a, b script.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.Server, b.Server))
	})
	sides = slices.DeleteFunc(sides, func(side []script.Endpoint) bool { return side == nil })
	if len(sides) == 1 {
		return script.Heal{}
	}
	return script.Partition{Groups: sides}
}
