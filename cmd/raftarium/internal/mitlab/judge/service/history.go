package service

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// history holds the clerks' operations and attempts, and the entries that the servers applied. readHistory builds it
// from a tape and decodes the probe's remarks, so that the service checks needn't scan events. After that, only
// ignoreResultsFrom and readLockHistory modify it, each setting one field of its operations.
type history struct {
	operations   []*operation   // in call order
	incarnations []*incarnation // in start order

	untraced           []*tape.Event      // Propose events with no known attempt, such as batches
	misplacedSnapshots []restoredSnapshot // see isMisplaced
	drops              []drop             // in tape order
	lastApply          *tape.Event        // the last Apply of an index that no server had applied before

	// single means that the server has no Raft. The history then pretends that each handler appends and applies an
	// entry as it replies, so that the same diagnoses work with and without Raft.
	single    bool
	lockSteps []lockStep

	// These fields are only for a sharded service.
	sharded    bool
	groups     map[*tape.Event]int // the Raft group number of each server event
	gids       map[int]int         // the tester's gid for each group number
	shardMoves []*tape.Event       // remarks about calls that move shards; N is the shard
}

// firstWrongOnAnyKey returns the first operation to return a wrong result, or nil. Keys are independent, so each is
// checked separately. decided is false if the search for any key ran out of budget.
func (h *history) firstWrongOnAnyKey() (first *operation, decided bool) {
	consider := func(op *operation) {
		if op != nil && (first == nil || op.returnPos < first.returnPos) {
			first = op
		}
	}

	byKey := map[string][]*operation{}
	for _, op := range h.operations {
		byKey[op.call.Op.Key] = append(byKey[op.call.Op.Key], op)
		breaksInterface := op.returnsInvalidError() || op.returnsOKForMissingKey() || h.isNeedlessMaybe(op)
		if breaksInterface {
			consider(op)
		}
	}

	decided = true
	for _, operations := range byKey {
		if logOrderFits(operations) {
			continue
		}
		wrong, keyDecided := firstWrong(operations)
		consider(wrong)
		decided = decided && keyDecided
	}
	return first, decided
}

// isNeedlessMaybe reports whether a Put returned ErrMaybe although its only attempt got ErrVersion. Such a Put
// definitely had no effect, so the lab requires ErrVersion. With shards we can't tell, because the tape may be missing
// attempts.
func (h *history) isNeedlessMaybe(op *operation) bool {
	if h.sharded || !op.returned(tape.Maybe) {
		return false
	}
	return len(op.attempts) == 1 && op.answeredAttempt != nil && op.answeredAttempt.replyErrors.errVersion
}

// ignoreResultsFrom makes the search ignore Put errors and Append's old values on first's key, from first's result
// onwards. It returns all operations on that key.
func (h *history) ignoreResultsFrom(first *operation) []*operation {
	operations := h.operationsOn(first.call.Op.Key)
	for _, op := range operations {
		saysMoreThanOK := !op.returned(tape.OK) || op.returnsOldValue
		op.resultIgnored = op.isWrite() && op.returnPos >= first.returnPos && saysMoreThanOK
	}
	return operations
}

// operationReturningAt returns the operation whose result is at tape position pos.
func (h *history) operationReturningAt(pos int) *operation {
	i := slices.IndexFunc(h.operations, func(op *operation) bool { return op.returnPos == pos })
	return h.operations[i]
}

// operationsOn returns the operations on key, in call order.
func (h *history) operationsOn(key string) []*operation {
	return sliceutil.Filter(h.operations, func(op *operation) bool { return op.call.Op.Key == key })
}

// mayHaveEntry reports whether t's server appended an untraced entry while t's handler was running.
func (h *history) mayHaveEntry(t *attempt) bool {
	if t.arrival == nil {
		return false
	}
	return slices.ContainsFunc(h.untraced, func(e *tape.Event) bool {
		sameServer := e.Server == t.arrival.Server && h.groups[e] == h.groups[t.arrival]
		afterReply := t.reply != nil && e.At > t.reply.At
		return sameServer && e.At >= t.arrival.At && !afterReply
	})
}

// findSameIdentifiers returns the last operation other than op with an attempt that has t's identifiers and arrived no
// later than t, along with that attempt. Both are nil if there is none.
func (h *history) findSameIdentifiers(op *operation, t *attempt) (*operation, *attempt) {
	identifiers := t.arguments().identifiers
	if identifiers == "" || t.arrival == nil {
		return nil, nil
	}
	for _, other := range slices.Backward(h.operations) {
		if other == op {
			continue
		}
		for _, otherAttempt := range slices.Backward(other.attempts) {
			arrivedBefore := otherAttempt.arrival != nil && otherAttempt.arrival.At <= t.arrival.At
			if arrivedBefore && otherAttempt.arguments().identifiers == identifiers {
				return other, otherAttempt
			}
		}
	}
	return nil, nil
}

// sawErrVersion reports whether any server replied with ErrVersion.
func (h *history) sawErrVersion() bool {
	return slices.ContainsFunc(h.operations, func(op *operation) bool {
		return slices.ContainsFunc(op.attempts, func(t *attempt) bool { return t.replyErrors.errVersion })
	})
}

// describeEntry names the operation committed at index in inc's group, if known.
func (h *history) describeEntry(inc *incarnation, index int) string {
	for _, op := range slices.Backward(h.operations) {
		if slices.ContainsFunc(op.committedAttempts(), func(t *attempt) bool { return t.indexIn(inc) == index }) {
			return op.String()
		}
	}
	return "another command"
}

// nameOf names the server of an event, with its group if the service is sharded.
func (h *history) nameOf(e *tape.Event) judge.ServerName {
	if h.sharded {
		return judge.NameOf(e) + judge.ServerName(" of "+h.groupName(e))
	}
	return judge.NameOf(e)
}

// groupName names e's group by the tester's gid, falling back to start order.
func (h *history) groupName(e *tape.Event) string {
	gid, known := h.gids[h.groups[e]]
	if !known {
		gid = h.groups[e] + 1
	}
	return fmt.Sprint("group ", gid)
}

// mayHaveMovedBetween reports whether op's shard may have moved between two committed attempts.
func (h *history) mayHaveMovedBetween(op *operation, first, second *attempt) bool {
	if !first.inGroupOf(second.incarnation) {
		return true
	}
	return slices.ContainsFunc(h.shardMoves, func(move *tape.Event) bool {
		return move.N == op.shard && first.start.At <= move.At && move.At <= second.firstApply().At
	})
}

// crashOfGroup returns the Crash of a group's last server, or nil if any is still running.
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
