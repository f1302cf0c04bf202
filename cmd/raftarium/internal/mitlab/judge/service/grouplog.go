package service

import (
	"raftarium/netsim/cluster/recording/tape"
)

// A sharded service has one log per Raft group. When a shard moves, later writes to its keys land in a different log.
// This file makes entries comparable across logs.

// groupLog holds the entries applied by one Raft group's servers. An unsharded service has just one.
type groupLog struct {
	firstInGroup map[int]*tape.Event // the first Apply of each index on any server
	// positions holds those events' tape positions. Unlike indexes, they are comparable across groups. It is nil
	// without shards.
	positions map[int]int
}

// order returns a sort key that is comparable across groups: the index itself or, with shards, the position of its
// first Apply. An index that no service saw, such as a no-op, shares the previous index's key.
func (g *groupLog) order(index int) int {
	if g.positions == nil {
		return index
	}
	for index > 0 && g.firstInGroup[index] == nil {
		index--
	}
	return g.positions[index]
}
