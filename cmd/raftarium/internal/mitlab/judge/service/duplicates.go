package service

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/recording/tape"
)

// A clerk, the student's key-value client, resends its request if it gets no reply. Each attempt can get its own entry
// in the Raft log, so several entries for one write are normal, but only the first may take effect (§8).
//
// This file holds the knownMistakes for a service that fails to deduplicate them.

// duplicate is a write that took effect more than once.
type duplicate struct {
	write *operation
	times int // at least 2
}

func explainRepeatedValue(s *symptom) *diagnosis {
	if dup, found := findRepeatedValue(s.wrong.result.Op.Value, s.accesses); found {
		return diagnoseDuplicate(s, dup)
	}
	return nil
}

// findRepeatedValue looks for an Append whose value occurs several times in result, although the clerks wrote it only
// once. calls lists all operations on the key. This needs no knowledge of the log.
//
// After Append("[1]") and Append("[2]"), the result "[1][2][2]" shows that the second Append took effect twice. After
// Append("x") and Append("xy"), the result "xyx" proves nothing, because "x" was written twice.
func findRepeatedValue(result string, calls []access) (dup duplicate, found bool) {
	for _, a := range calls {
		value := a.call.Value
		if a.call.Method != tape.Append || value == "" {
			continue
		}
		timesInResult := strings.Count(result, value)
		if timesInResult >= 2 && timesWritten(value, calls) == 1 {
			return duplicate{write: a.op, times: timesInResult}, true
		}
	}
	return duplicate{}, false
}

// timesWritten counts the occurrences of text in the values that the calls write.
func timesWritten(text string, calls []access) (n int) {
	for _, a := range calls {
		n += strings.Count(a.call.Value, text)
	}
	return n
}

func explainRepeatedWrite(s *symptom) *diagnosis {
	if dup, found := findRepeatedWrite(s.wrong, s.executionsBefore(s.wrong), s.recentWrites); found {
		return diagnoseDuplicate(s, dup)
	}
	return nil
}

// findRepeatedWrite looks for a write that would account for wrong's result if it ran twice. log holds the write
// entries that the result should reflect, in order. suspects lists the writes to test, newest first.
//
// For example, C1 calls Put("a") and gets no reply. C2 reads "a" and then calls Put("b"). C1 retries, and C2 reads "a"
// again, which is the wrong result. We replay the log both ways:
//
//	entry                     value in a correct service  value if C1's Put repeats
//	C1's Put("a"), attempt 1  "a"                         "a"
//	C2's Put("b"), attempt 1  "b"                         "b"
//	C1's Put("a"), attempt 2  "b"                         "a"
//
// Only the last column ends in the wrong result, so C1's Put took effect twice.
func findRepeatedWrite(wrong *operation, log []execution, suspects []*operation) (dup duplicate, found bool) {
	if wrong.resultFits(stateAfter(log)) {
		return duplicate{}, false // a correct replay gives this result too, so it proves nothing
	}

	retried := sliceutil.Filter(suspects, func(op *operation) bool { return len(op.committedAttempts()) > 1 })
	for i, write := range retried {
		// The service may have repeated only this write, or also every newer write that was retried.
		onlyThis := retried[i : i+1]
		thisAndNewer := retried[:i+1]
		if fitsIfRepeated(wrong, log, onlyThis) || fitsIfRepeated(wrong, log, thisAndNewer) {
			return duplicate{write: write, times: 2}, true
		}
	}
	return duplicate{}, false
}

// fitsIfRepeated reports whether replaying log yields wrong's result when retries of the given writes take effect
// again. We can't see which retries a service executes, so we test two guesses: every retry that it didn't refuse, and
// only the one whose reply reached the clerk.
func fitsIfRepeated(wrong *operation, log []execution, writes []*operation) bool {
	everyRetry := func(e execution) bool { return slices.Contains(writes, e.op) && !e.attempt.refused() }
	answeredRetry := func(e execution) bool { return everyRetry(e) && e.attempt == e.op.answeredAttempt }
	return slices.ContainsFunc(statesWithRepeats(log, everyRetry), wrong.resultFits) ||
		slices.ContainsFunc(statesWithRepeats(log, answeredRetry), wrong.resultFits)
}

// diagnoseDuplicate returns the diagnosis for dup, with its attempts as evidence and its cause, if known.
func diagnoseDuplicate(s *symptom, dup duplicate) *diagnosis {
	d := newDiagnosis(s, "", fmt.Sprintf("%v took effect %s: %s", dup.write, words.Times(dup.times), s.wrongResultText()))
	d.rule = judge.ExactlyOnce
	d.addOperation(dup.write)

	// To name a cause, we need two of the write's entries and the server that gave the wrong result.
	first, last, found := findTwoEntries(dup.write)
	if !found || s.wrong.answeredAttempt == nil {
		return d
	}
	switch {
	case isChangedRetry(first, last):
		d.cause = judge.ChangedRetry
	case !first.inGroupOf(last.incarnation):
		d.cause = judge.AcrossGroups // the key moved to another Raft group between the entries
	default:
		d.cause = judge.BothEntries
		replier := s.wrong.answeredAttempt.incarnation
		if server, snapshot, found := findSnapshotBetween(first, last, replier, s.history.incarnations); found {
			d.cause = judge.AcrossSnapshot // the snapshot probably omits the duplicate table
			d.addSnapshot(server, snapshot, first.index())
		} else if next := findWriteBetween(dup.write, first, last, s.history.operations); next != nil {
			d.text += fmt.Sprintf(" C%d had already moved on to a later operation when an old try took effect again. "+
				"When a server applies an entry, it must recognize all of the clerk's earlier operations, and not just the latest (§8). "+
				"If the clerk numbers its operations in increasing order, compare the numbers with <= instead of ==. "+
				"If it uses random IDs, switch to increasing numbers first, or have the server remember every ID.", next.call.Op.Client+1)
			d.addWriteSummary(next)
		} else {
			d.addLateAttempts(dup.write, first, last)
		}
	}
	return d
}

// findWriteBetween returns a later write of write's clerk that has an entry between those of first and last, or nil. A
// duplicate table that compares sequence numbers with == has forgotten write by then.
func findWriteBetween(write *operation, first, last *attempt, all []*operation) *operation {
	isBetween := func(t *attempt) bool { return first.order() < t.order() && t.order() < last.order() }
	for _, op := range all {
		isLater := op.call.Op.Client == write.call.Op.Client && op.callPos > write.callPos
		if isLater && op.isWrite() && slices.ContainsFunc(op.committedAttempts(), isBetween) {
			return op
		}
	}
	return nil
}

// findTwoEntries returns the attempts behind a write's first and last committed entries. found is false if it has fewer
// than two.
func findTwoEntries(write *operation) (first, last *attempt, found bool) {
	// An attempt that got ErrWrongGroup should have had no effect, so prefer the others. If there aren't enough, a
	// group must have executed an attempt despite that reply.
	attempts := write.acceptedAttempts()
	if len(attempts) < 2 {
		attempts = write.committedAttempts()
	}
	if len(attempts) < 2 {
		return nil, nil, false
	}
	return attempts[0], attempts[len(attempts)-1], true
}

// isChangedRetry reports whether the clerk changed its request between two attempts, for example its sequence number,
// so that the service couldn't recognize the retry. Both the requests and the logged commands must differ. Either alone
// proves nothing, because a request may have fields that the server ignores, and a server may add its own fields to a
// command.
func isChangedRetry(first, last *attempt) bool {
	requestsDiffer := first.request.Text != last.request.Text
	commandsDiffer := first.start.Text != last.start.Text
	return requestsDiffer && commandsDiffer
}

// findSnapshotBetween looks for a server that restored a snapshot containing first's entry, and executed last's entry
// itself. With entries at indexes 5 and 9, the snapshot must end somewhere from 5 to 8.
//
// replier is the server that gave the wrong result. If it executed last's entry, only its own snapshots count.
// Otherwise it may have received both entries in another server's snapshot, so all servers count.
func findSnapshotBetween(first, last *attempt, replier *incarnation, all []*incarnation) (*incarnation, restoredSnapshot, bool) {
	servers := all
	if replier.hasApplied(last) {
		servers = []*incarnation{replier}
	}
	for _, server := range servers {
		snapshot, restored := server.snapshotBetween(first.index(), last.index())
		if restored && server.hasApplied(last) {
			return server, snapshot, true
		}
	}
	return nil, restoredSnapshot{}, false
}

func explainLaterValue(s *symptom) *diagnosis {
	if !returnsLaterValue(s.wrong, s.executionsBefore(s.wrong)) {
		return nil
	}
	d := newDiagnosis(s, judge.LaterValue, "A retried Append returned the key's newer value, instead of the first try's result: "+s.wrongResultText())
	d.addOperation(s.wrong)
	return d
}

// returnsLaterValue reports whether wrong is a retried Append that returned the key's value as of the retry. log holds
// the entries before that retry.
//
// This applies to the single server, where each handled attempt counts as an entry. Append returns the old value there,
// and a retry must get the same reply as the first attempt. If the key holds "x", both attempts at Append("y") must
// return "x". The mistake is to return "xy".
func returnsLaterValue(wrong *operation, log []execution) bool {
	isRetriedAppend := wrong.returnsOldValue && len(wrong.committedAttempts()) > 1
	return isRetriedAppend && wrong.resultFits(stateAfter(log))
}
