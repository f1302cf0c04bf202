package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A sharded service has one history of operations, but a log in each Raft group.

// The causes that only a sharded service has.
const (
	AcrossGroups = "two entries of one operation both took effect, in different groups"
	LostInMove   = "a group lacks a write that another group has acknowledged"
)

// groupLog has the entries that the servers of one group have applied.
type groupLog struct {
	applied map[int]*tape.Event // the first Apply of each index
	// positions has the positions of those events on the tape. Unlike indexes, they also order the
	// entries of different groups. It is nil without shards.
	positions map[int]int
}

// order returns the place of an applied index in the order of all entries. An index that the service
// has not seen has the place of the one before it.
func (g *groupLog) order(index int) int {
	if g.positions == nil {
		return index
	}
	for index > 0 && g.applied[index] == nil {
		index--
	}
	return g.positions[index]
}

// order returns the place of a committed try in the order of all entries.
func (t *try) order() int { return t.incarnation.order(t.index()) }

// indexIn returns the index of a try's entry if it is in the log of a server's group, and otherwise 0.
func (t *try) indexIn(l *incarnation) int {
	if t == nil || t.incarnation.groupLog != l.groupLog {
		return 0
	}
	return t.index()
}

// wrongGroup reports whether a group has refused a try, which it may do after the commit.
func (t *try) wrongGroup() bool { return t.replyErrors.errWrongGroup }

// explainHiddenWrongGroup finds a write that returns OK, although its last group has refused it.
func (d *diagnosis) explainHiddenWrongGroup() bool {
	op := d.findConflictingWrite(func(op *operation) bool {
		return op.returned(tape.OK) && op.answeredTry != nil && op.answeredTry.wrongGroup() &&
			!slices.ContainsFunc(op.tries, func(t *try) bool { return !t.auxiliary && t.replyErrors.ok })
	})
	if op == nil {
		return false
	}
	d.cause, d.text = ClerkSuccess, fmt.Sprintf("%v returned OK, but %s has replied ErrWrongGroup: %s", op, d.nameOf(op.answeredTry.reply), d.wrongResultText())
	d.addOperation(op)
	return true
}

// nameOf names the server of an event, with its group if the service is sharded.
func (h *history) nameOf(e *tape.Event) serverName {
	if h.groups != nil {
		return nameOf(e) + serverName(" of "+h.groupName(e))
	}
	return nameOf(e)
}

// groupName names the group of an event by its gid, or else by the order of the starts.
func (h *history) groupName(e *tape.Event) string {
	gid, ok := h.gids[h.groups[e]]
	if !ok {
		gid = h.groups[e] + 1
	}
	return fmt.Sprint("group ", gid)
}

// mayHaveMovedBetween reports whether the shard of an operation may have moved between two committed tries.
func (h *history) mayHaveMovedBetween(op *operation, first, second *try) bool {
	return first.indexIn(second.incarnation) == 0 || slices.ContainsFunc(h.shardMoves, func(m *tape.Event) bool {
		return m.N == op.shard && m.At >= first.start.At && m.At <= second.incarnation.applied[second.index()].At
	})
}

// explainLostInMove finds a result that fits the state before the last writes of another group. Of two
// concurrent Puts, the one with this result can return first.
func (d *diagnosis) explainLostInMove() bool {
	if d.groups == nil {
		return false
	}
	for _, reader := range []*operation{d.wrong, d.findPutWithWrongVersion()} {
		// Without any ErrVersion, the group may ignore versions. A snapshot can lose the write too.
		if reader == nil || !reader.resultIsFromState() || len(reader.answeredTry.incarnation.restores) > 0 || reader.writes() && !d.sawErrVersion() {
			continue
		}
		list := slices.DeleteFunc(slices.Clone(d.executionsBefore(reader)), func(e execution) bool { return e.try == nil || e.try.wrongGroup() })
		n := len(list)
		for n > 0 && list[n-1].try.indexIn(reader.answeredTry.incarnation) > 0 {
			n--
		}
		last, ok := lastEffective(list[:n])
		if !ok || reader.resultFits(register{}.replay(list)) || last.try.indexIn(reader.answeredTry.incarnation) > 0 || !last.succeeded() ||
			!slices.ContainsFunc(earlierStates(list[:n]), func(s register) bool { return reader.resultFits(s.replay(list[n:])) }) {
			continue
		}
		// A server may have taken one of the two for a duplicate.
		if other, _ := d.sameIdentifiers(last.op, last.try); other != nil {
			continue
		}
		if other, _ := d.sameIdentifiers(reader, reader.answeredTry); other != nil && reader.writes() {
			continue
		}
		symptom := d.wrongResultText()
		if reader.call.Op.Method == tape.PutIf && reader.returned(tape.OK) {
			symptom = fmt.Sprintf("%v returned OK, but the key had version %d.", reader, register{}.replay(list).version)
		}
		d.cause, d.text = LostInMove, fmt.Sprintf("%v is missing in %s, although %s has acknowledged it: %s",
			last.op, d.groupName(reader.answeredTry.reply), d.groupName(last.try.start), symptom)
		d.addOperation(last.op)
		d.addOperation(reader)
		return true
	}
	return false
}

// sawErrVersion reports whether a server has refused a Put for its version.
func (h *history) sawErrVersion() bool {
	return slices.ContainsFunc(h.operations, func(op *operation) bool {
		return slices.ContainsFunc(op.tries, func(t *try) bool { return t.replyErrors.errVersion })
	})
}

// addDestination adds the group to which the last tries of an operation go, and says if it is down.
func (e *explanation) addDestination(op *operation) {
	last, n := op.tries[len(op.tries)-1].request, 1
	for n < len(op.tries) && e.groups[op.tries[len(op.tries)-n-1].request] == e.groups[last] {
		n++
	}
	first := op.tries[len(op.tries)-n].request
	e.add(first, "", "from try %d on, C%d calls only %s", first.Op.Try, first.Op.Client+1, e.groupName(first))
	var crash *tape.Event
	for _, l := range e.incarnations {
		if e.groups[l.boot] != e.groups[last] {
			continue
		}
		if l.crash == nil {
			return
		}
		if crash == nil || l.crash.At > crash.At {
			crash = l.crash
		}
	}
	if crash != nil {
		e.add(crash, "", "the test stops the last server of %s", e.groupName(crash))
	}
}

// maxMoves is the number of calls in two moves of a shard.
const maxMoves = 6

// addShardMoves adds the last calls that have moved the shard of an operation. It omits repeated ones.
func (e *explanation) addShardMoves(op *operation) {
	var list []*tape.Event
	for _, m := range e.shardMoves {
		if m.N == op.shard && !slices.ContainsFunc(list, func(old *tape.Event) bool { return old.Text == m.Text && e.groups[old] == e.groups[m] }) {
			list = append(list, m)
		}
	}
	for _, m := range list[max(len(list)-maxMoves, 0):] {
		e.add(m, "", "shard %d: %s answers %s", m.N, e.nameOf(m), strings.TrimPrefix(m.Text, job.MoveRemark))
	}
}
