package judge

import (
	"raftarium/netsim/cluster/recording/tape"
)

// A sharded service has a log in each Raft group. When a shard moves, the later writes to its keys are in another log
// than the earlier ones. This file makes the entries of all logs comparable.

// groupLog has the entries that the servers of one Raft group have applied. A service without shards has one groupLog.
type groupLog struct {
	firstInGroup map[int]*tape.Event // by index, the first Apply on any server
	// positions has the positions of those events on the tape. Unlike indexes, they also order the entries of different
	// groups. It is nil without shards.
	positions map[int]int
}

// order returns a number by which the entries of all groups can be compared: the index itself, or with shards the
// position of its first Apply. An index that no service has seen, such as a no-op, has the number of the index
// before it.
func (g *groupLog) order(index int) int {
	if g.positions == nil {
		return index
	}
	for index > 0 && g.firstInGroup[index] == nil {
		index--
	}
	return g.positions[index]
}
