package stage

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// This file translates gestures into network actions. A cut breaks one link, and a heal removes all cuts. We prefer the
// action that a person would have typed: one partition rather than many cuts, and a heal rather than a partition with
// only one side.

// isolateAction returns an action that cuts ids off from the rest of a cluster of the given size. It returns nil if ids
// is empty or includes every server.
func isolateAction(ids []raft.ID, servers int) script.Action {
	if len(ids) == 0 || len(ids) >= servers {
		return nil
	}
	ids = slices.Clone(ids)
	slices.Sort(ids)
	return script.Isolate{Servers: script.Target{IDs: ids}}
}

// sliceIntent returns the intent for a line that crosses the given links. That's a partition if the line splits an
// intact network in two, and otherwise one cut per link. Each link must appear once, with its ends in v.Servers order,
// as Geometry.CrossedLinks returns them.
func sliceIntent(v *cluster.View, crossed [][2]raft.ID) widget.Intent {
	if len(crossed) == 0 {
		return widget.Say{Text: "Your line didn't cross any link between servers."}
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

// moveAction returns an action that moves server or client e to sides[to], or nil if e is already there or that side
// doesn't exist. If e is the last server on its side, that side's clients move with it.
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

		// Servers come first, so checking the first member is enough. Sides set to nil are removed below.
		hasServer := len(sides[i]) > 0 && sides[i][0].Server != raft.None
		if !hasServer {
			sides[to] = append(sides[to], sides[i]...)
			sides[i] = nil
		}
	}

	// Servers have Client 0, so they sort first.
	slices.SortFunc(sides[to], func(a, b script.Endpoint) int {
		return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.Server, b.Server))
	})
	sides = slices.DeleteFunc(sides, func(side []script.Endpoint) bool { return side == nil })
	if len(sides) == 1 {
		return script.Heal{}
	}
	return script.Partition{Groups: sides}
}
