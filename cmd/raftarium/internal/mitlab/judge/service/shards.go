package service

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// A sharded service has one history of operations, but a log in each Raft group. This file holds the knownMistakes
// specific to such a service.

// explainHiddenWrongGroup finds a write for which the Clerk returns OK, although its last reply was ErrWrongGroup.
func explainHiddenWrongGroup(s *symptom) *diagnosis {
	op := s.findConflictingWrite(func(op *operation) bool {
		refused := op.answeredAttempt != nil && op.answeredAttempt.wrongGroup()
		return op.returned(tape.OK) && refused && !op.gotOK()
	})
	if op == nil {
		return nil
	}
	text := fmt.Sprintf("%v returned OK, but %s had replied ErrWrongGroup: %s", op, s.history.nameOf(op.answeredAttempt.reply), s.wrongResultText())
	d := newDiagnosis(s, judge.ClerkSuccess, text)
	d.addOperation(op)
	return d
}

// explainLostInMove detects a shard that reached its new group without the old group's latest writes.
//
// The witness is the operation whose result reveals the loss. That is usually the wrong operation. But if both groups
// accept a Put with the same version, the new group's Put can return first, making the legitimate Put look wrong.
func explainLostInMove(s *symptom) *diagnosis {
	if !s.history.sharded {
		return nil
	}
	for _, witness := range []*operation{s.wrong, findPutWithWrongVersion(s)} {
		if witness == nil || !canShowLossInMove(s.history, witness) {
			continue
		}
		list := sliceutil.Filter(s.executionsBefore(witness), func(e execution) bool { return e.attempt != nil && !e.attempt.wrongGroup() })
		lost, found := findWriteLostInMove(witness, list)
		if !found || mayBeTakenForDuplicate(s.history, lost, witness) {
			continue
		}

		result := s.wrongResultText()
		if witness.call.Op.Method == tape.PutIf && witness.returned(tape.OK) {
			result = fmt.Sprintf("%v returned OK, but the key had version %d.", witness, stateAfter(list).version)
		}
		text := fmt.Sprintf("%v is missing from %s, although %s had acknowledged it: %s",
			lost.op, s.history.groupName(witness.answeredAttempt.reply), s.history.groupName(lost.attempt.start), result)
		d := newDiagnosis(s, judge.LostInMove, text)
		d.addOperation(lost.op)
		d.addOperation(witness)
		return d
	}
	return nil
}

// canShowLossInMove reports whether a write missing from witness's result would implicate a move. It wouldn't if the
// server has restored a snapshot, which can also lose writes. Nor does a Put prove anything if the servers might be
// ignoring versions altogether.
func canShowLossInMove(h *history, witness *operation) bool {
	if !witness.resultIsFromState() || len(witness.answeredAttempt.incarnation.restores) > 0 {
		return false
	}
	return !witness.isWrite() || h.sawErrVersion()
}

// findWriteLostInMove tests whether witness's result fits only if its group started from a stale copy of the shard.
// list holds the entries before that result. It returns the previous group's last successful write, which the copy is
// missing.
func findWriteLostInMove(witness *operation, list []execution) (lost execution, found bool) {
	server := witness.answeredAttempt.incarnation
	split := len(list)
	for split > 0 && list[split-1].attempt.inGroupOf(server) {
		split--
	}
	beforeMove, afterMove := list[:split], list[split:]

	lost, found = lastEffective(beforeMove)
	if !found || lost.attempt.inGroupOf(server) || !lost.succeeded() {
		return execution{}, false
	}
	return lost, !witness.resultFits(stateAfter(list)) && witness.fitsAfterAny(earlierStates(beforeMove), afterMove)
}

// mayBeTakenForDuplicate reports whether the lost write, or witness if it's a write, shares its identifiers with
// another operation. If so, a server may have skipped it as a duplicate, and the move isn't to blame.
func mayBeTakenForDuplicate(h *history, lost execution, witness *operation) bool {
	if other, _ := h.findSameIdentifiers(lost.op, lost.attempt); other != nil {
		return true
	}
	other, _ := h.findSameIdentifiers(witness, witness.answeredAttempt)
	return other != nil && witness.isWrite()
}
