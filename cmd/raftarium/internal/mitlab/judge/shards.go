package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A sharded service has one history of operations, but a log in each Raft group.

// AcrossGroups is the cause that only a sharded service has.
const AcrossGroups = "two entries of one operation both took effect, in different groups"

// groupLog has the entries that the servers of one group have applied.
type groupLog struct {
	applied map[int]*tape.Event // the first Apply of each index
	// positions has the positions of those events on the tape. Unlike indexes, they also order the
	// entries of different groups. It is nil without shards.
	positions map[int]int
}

// rank returns the place of an applied index in the order of all entries. An index that the service
// has not seen has the place of the one before it.
func (g *groupLog) rank(index int) int {
	if g.positions == nil {
		return index
	}
	for index > 0 && g.applied[index] == nil {
		index--
	}
	return g.positions[index]
}

// rank returns the place of a committed try in the order of all entries.
func (t *try) rank() int { return t.life.rank(t.index()) }

// indexIn returns the index of a try's entry if it is in the log of a server's group, and otherwise 0.
func (t *try) indexIn(l *life) int {
	if t == nil || t.life.groupLog != l.groupLog {
		return 0
	}
	return t.index()
}

// wrongGroup reports whether a group has refused a try, which it may do after the commit.
func (t *try) wrongGroup() bool {
	return t.reply != nil && strings.Contains(t.reply.Text, "WrongGroup")
}

// name names the server of an event, with its group if the service is sharded.
func (h *history) name(e *tape.Event) string {
	if g, ok := h.groups[e]; ok {
		return fmt.Sprintf("%s of group %d", name(e), g+1)
	}
	return name(e)
}

// maxMoves is the number of calls in two moves of a shard.
const maxMoves = 6

// moves adds the last calls that have moved the shard of an operation. It omits repeated ones.
func (e *explanation) moves(op *operation) {
	var list []*tape.Event
	for _, m := range e.moved {
		if m.N == op.shard && !slices.ContainsFunc(list, func(old *tape.Event) bool { return old.Text == m.Text && e.groups[old] == e.groups[m] }) {
			list = append(list, m)
		}
	}
	for _, m := range list[max(len(list)-maxMoves, 0):] {
		e.add(m, "", "shard %d: %s answers %s", m.N, e.name(m), strings.TrimPrefix(m.Text, job.MoveRemark))
	}
}
