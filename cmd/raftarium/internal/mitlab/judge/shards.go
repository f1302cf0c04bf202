package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A sharded service has one history of operations, but a log in each Raft group. This file has the diagnoses and the
// evidence that only such a service needs.

// The causes that only a sharded service has.
const (
	AcrossGroups = "two entries of one operation both took effect, in different groups"
	LostInMove   = "a group lacks a write that another group has acknowledged"
)

// nameOf names the server of an event, with its group if the service is sharded.
func (h *history) nameOf(e *tape.Event) serverName {
	if h.sharded {
		return nameOf(e) + serverName(" of "+h.groupName(e))
	}
	return nameOf(e)
}

// groupName names the group of an event by the tester's gid, or else by the order in which the groups have started.
func (h *history) groupName(e *tape.Event) string {
	gid, known := h.gids[h.groups[e]]
	if !known {
		gid = h.groups[e] + 1
	}
	return fmt.Sprint("group ", gid)
}

// mayHaveMovedBetween reports whether the shard of an operation may have moved between the entries of two committed
// tries.
func (h *history) mayHaveMovedBetween(op *operation, first, second *try) bool {
	if !first.inGroupOf(second.incarnation) {
		return true
	}
	return slices.ContainsFunc(h.shardMoves, func(move *tape.Event) bool {
		return move.N == op.shard && first.start.At <= move.At && move.At <= second.firstApply().At
	})
}

// explainHiddenWrongGroup finds a write for which the Clerk returns OK, although its last reply was ErrWrongGroup.
func (d *diagnosis) explainHiddenWrongGroup() bool {
	op := d.findConflictingWrite(func(op *operation) bool {
		refused := op.answeredTry != nil && op.answeredTry.wrongGroup()
		return op.returned(tape.OK) && refused && !op.gotOK()
	})
	if op == nil {
		return false
	}
	d.cause = ClerkSuccess
	d.text = fmt.Sprintf("%v returned OK, but %s has replied ErrWrongGroup: %s", op, d.nameOf(op.answeredTry.reply), d.wrongResultText())
	d.addOperation(op)
	return true
}

// explainLostInMove finds a shard that has arrived at its new group without the last writes of its old group.
//
// The witness is the operation whose result shows the loss. Usually that is the wrong operation. But if both groups
// accept a Put with the same version, the Put of the new group can return first, and the rightful Put then looks
// wrong.
func (d *diagnosis) explainLostInMove() bool {
	if !d.sharded {
		return false
	}
	for _, witness := range []*operation{d.wrong, d.findPutWithWrongVersion()} {
		if witness == nil || !d.canShowLossInMove(witness) {
			continue
		}
		list := filter(d.executionsBefore(witness), func(e execution) bool { return e.try != nil && !e.try.wrongGroup() })
		lost, found := findWriteLostInMove(witness, list)
		if !found || d.mayBeTakenForDuplicate(lost, witness) {
			continue
		}

		result := d.wrongResultText()
		if witness.call.Op.Method == tape.PutIf && witness.returned(tape.OK) {
			result = fmt.Sprintf("%v returned OK, but the key had version %d.", witness, stateAfter(list).version)
		}
		d.cause = LostInMove
		d.text = fmt.Sprintf("%v is missing in %s, although %s has acknowledged it: %s",
			lost.op, d.groupName(witness.answeredTry.reply), d.groupName(lost.try.start), result)
		d.addOperation(lost.op)
		d.addOperation(witness)
		return true
	}
	return false
}

// canShowLossInMove reports whether a missing write in the result of an operation would point to a move. It does
// not if the server has restored a snapshot, which can lose a write too. And a Put proves nothing if the servers
// may ignore all versions.
func (d *diagnosis) canShowLossInMove(witness *operation) bool {
	if !witness.resultIsFromState() || len(witness.answeredTry.incarnation.restores) > 0 {
		return false
	}
	return !witness.writes() || d.sawErrVersion()
}

// findWriteLostInMove tests whether the result of witness fits only if its group has begun with an outdated copy of
// the shard. list has the entries before that result. It returns the last successful write of the previous group,
// which that copy lacks.
func findWriteLostInMove(witness *operation, list []execution) (lost execution, found bool) {
	server := witness.answeredTry.incarnation
	split := len(list)
	for split > 0 && list[split-1].try.inGroupOf(server) {
		split--
	}
	beforeMove, afterMove := list[:split], list[split:]

	lost, found = lastEffective(beforeMove)
	if !found || lost.try.inGroupOf(server) || !lost.succeeded() {
		return execution{}, false
	}
	return lost, !witness.resultFits(stateAfter(list)) && witness.fitsAfterAny(earlierStates(beforeMove), afterMove)
}

// mayBeTakenForDuplicate reports whether the lost write, or a writing witness, has the identifiers of another
// operation. A server may then have skipped it as a duplicate, and the move is not to blame.
func (d *diagnosis) mayBeTakenForDuplicate(lost execution, witness *operation) bool {
	if other, _ := d.sameIdentifiers(lost.op, lost.try); other != nil {
		return true
	}
	other, _ := d.sameIdentifiers(witness, witness.answeredTry)
	return other != nil && witness.writes()
}

// sawErrVersion reports whether any server has refused a Put for its version.
func (h *history) sawErrVersion() bool {
	return slices.ContainsFunc(h.operations, func(op *operation) bool {
		return slices.ContainsFunc(op.tries, func(t *try) bool { return t.replyErrors.errVersion })
	})
}

// addDestination adds the group to which the last tries of an operation go, and says if that group is down.
func (e *explanation) addDestination(op *operation) {
	group := e.groups[op.lastTry().request]
	i := len(op.tries) - 1
	for i > 0 && e.groups[op.tries[i-1].request] == group {
		i--
	}
	first := op.tries[i].request
	e.add(first, "", "from try %d on, C%d calls only %s", first.Op.Try, first.Op.Client+1, e.groupName(first))

	if crash := e.crashOfGroup(group); crash != nil {
		e.add(crash, "", "the test stops the last server of %s", e.groupName(crash))
	}
}

// crashOfGroup returns the crash of a group's last server, or nil if one of its servers still runs.
func (h *history) crashOfGroup(group int) (last *tape.Event) {
	for _, inc := range h.incarnations {
		if h.groups[inc.boot] != group {
			continue
		}
		if inc.crash == nil {
			return nil
		}
		if last == nil || inc.crash.At > last.At {
			last = inc.crash
		}
	}
	return last
}

// maxMoves limits the calls that addShardMoves adds. One move has three calls: Freeze, Install and Delete.
const maxMoves = 6

// addShardMoves adds the last calls that have moved the shard of an operation. It omits repeated ones.
func (e *explanation) addShardMoves(op *operation) {
	var moves []*tape.Event
	for _, move := range e.shardMoves {
		sameCall := func(earlier *tape.Event) bool {
			return earlier.Text == move.Text && e.groups[earlier] == e.groups[move]
		}
		if move.N == op.shard && !slices.ContainsFunc(moves, sameCall) {
			moves = append(moves, move)
		}
	}
	for _, move := range moves[max(len(moves)-maxMoves, 0):] {
		e.add(move, "", "shard %d: %s answers %s", move.N, e.nameOf(move), strings.TrimPrefix(move.Text, job.MoveRemark))
	}
}
