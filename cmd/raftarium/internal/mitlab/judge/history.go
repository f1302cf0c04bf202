package judge

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// history has the operations of the clerks with their tries, and the entries that the servers have applied. readHistory
// builds it from a tape, and decodes the probe's remarks, so that the checks of a service need not read events.
// Only ignoreResultsFrom and readLockHistory change it afterwards, each in one field of its operations.
type history struct {
	operations   []*operation   // in the order of their calls
	incarnations []*incarnation // in the order of their starts

	untraced           []*tape.Event      // the Propose events that belong to no known try, such as those of batches
	misplacedSnapshots []restoredSnapshot // see isMisplaced
	drops              []drop             // in the order of the tape
	lastApply          *tape.Event        // the last Apply of an index that no server had applied before

	// single reports a server without Raft. The history then pretends that each handler has appended and applied an
	// entry at the moment of its reply. So the same diagnoses work with and without Raft.
	single    bool
	lockSteps []lockStep

	// These fields are only for a sharded service.
	sharded    bool
	groups     map[*tape.Event]int // the number of the Raft group of a server's event
	gids       map[int]int         // the tester's gid for each such number
	shardMoves []*tape.Event       // the remarks on the calls that move shards; N is the shard
}

// firstWrongOnAnyKey returns the operation that first returns a wrong result, on any key, or nil. decided is false
// if the search for some key has reached its limit. Operations on different keys are independent, so it checks each
// key by itself.
func (h *history) firstWrongOnAnyKey() (first *operation, decided bool) {
	consider := func(op *operation) {
		if op != nil && (first == nil || op.returnPos < first.returnPos) {
			first = op
		}
	}

	byKey := map[string][]*operation{}
	for _, op := range h.operations {
		byKey[op.call.Op.Key] = append(byKey[op.call.Op.Key], op)
		breaksInterface := op.returnsInvalidError() || op.findsMissingKey() || h.isNeedlessMaybe(op)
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

// isNeedlessMaybe reports whether a Put returns ErrMaybe although its only try has got ErrVersion. Such a Put has
// surely had no effect, and the lab requires ErrVersion. With shards the tape can lack tries, so the judge cannot
// tell.
func (h *history) isNeedlessMaybe(op *operation) bool {
	if h.sharded || !op.returned(tape.Maybe) {
		return false
	}
	return len(op.tries) == 1 && op.answeredTry != nil && op.answeredTry.replyErrors.errVersion
}

// ignoreResultsFrom lets the search ignore some results of writes on the key of first, from the result of first on: the
// errors of Puts, and the old values that Appends return. It returns all operations on this key.
func (h *history) ignoreResultsFrom(first *operation) []*operation {
	operations := h.operationsOn(first.call.Op.Key)
	for _, op := range operations {
		saysMoreThanOK := !op.returned(tape.OK) || op.returnsOldValue
		op.resultIgnored = op.writes() && op.returnPos >= first.returnPos && saysMoreThanOK
	}
	return operations
}

// operationReturningAt returns the operation whose result is at a position of the tape.
func (h *history) operationReturningAt(pos int) *operation {
	i := slices.IndexFunc(h.operations, func(op *operation) bool { return op.returnPos == pos })
	return h.operations[i]
}

// operationsOn returns the operations on a key, in the order of their calls.
func (h *history) operationsOn(key string) []*operation {
	return filter(h.operations, func(op *operation) bool { return op.call.Op.Key == key })
}

// mayHaveEntry reports whether the server of a try has appended an untraced entry while the try's handler ran.
func (h *history) mayHaveEntry(t *try) bool {
	if t.arrival == nil {
		return false
	}
	return slices.ContainsFunc(h.untraced, func(e *tape.Event) bool {
		sameServer := e.Server == t.arrival.Server && h.groups[e] == h.groups[t.arrival]
		afterReply := t.reply != nil && e.At > t.reply.At
		return sameServer && e.At >= t.arrival.At && !afterReply
	})
}

// sameIdentifiers looks for a try of another operation than op that has the identifiers of t, and has not arrived
// later than t. It returns the last such operation with that try, or nil for both.
func (h *history) sameIdentifiers(op *operation, t *try) (*operation, *try) {
	identifiers := t.arguments().identifiers
	if identifiers == "" || t.arrival == nil {
		return nil, nil
	}
	for _, other := range slices.Backward(h.operations) {
		if other == op {
			continue
		}
		for _, otherTry := range slices.Backward(other.tries) {
			arrivedBefore := otherTry.arrival != nil && otherTry.arrival.At <= t.arrival.At
			if arrivedBefore && otherTry.arguments().identifiers == identifiers {
				return other, otherTry
			}
		}
	}
	return nil, nil
}

// sawErrVersion reports whether any server has refused a Put for its version.
func (h *history) sawErrVersion() bool {
	return slices.ContainsFunc(h.operations, func(op *operation) bool {
		return slices.ContainsFunc(op.tries, func(t *try) bool { return t.replyErrors.errVersion })
	})
}

// describeEntry names the operation that has committed an index in the log of a server's group, if that is known.
func (h *history) describeEntry(inc *incarnation, index int) string {
	for _, op := range slices.Backward(h.operations) {
		if slices.ContainsFunc(op.committedTries(), func(t *try) bool { return t.indexIn(inc) == index }) {
			return op.String()
		}
	}
	return "another command"
}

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

// filter returns a new slice with the elements that meet a condition.
func filter[T any](list []T, keep func(T) bool) (kept []T) {
	for _, element := range list {
		if keep(element) {
			kept = append(kept, element)
		}
	}
	return kept
}
