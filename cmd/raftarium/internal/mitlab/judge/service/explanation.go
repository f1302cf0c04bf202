package service

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// explanation collects the evidence for a service or lock failure. Each addX method adds the facts about one subject.
// Facts are sorted and deduplicated, so they can be added in any order and repeatedly. But addUnsent and
// addRaftIrregularities can also change the layer, and the last change wins.
type explanation struct {
	history *history

	cause string // see judge.Verdict.Cause
	layer string // see judge.Verdict.Layer
	facts []job.Line
	calls []*tape.Event // the Call events of the operations involved
}

// add adds a fact unless it's already present. It takes the same arguments as judge.NewFact.
func (e *explanation) add(event *tape.Event, site, format string, args ...any) {
	fact := judge.NewFact(event, site, format, args...)
	isSame := func(old job.Line) bool {
		return old.Event == event && old.Text == fact.Text && slices.Equal(old.Site, fact.Site)
	}
	if !slices.ContainsFunc(e.facts, isSame) {
		e.facts = append(e.facts, fact)
	}
}

// lines returns the facts sorted by time. Ties keep their insertion order, except that replies go last, so that an
// apply precedes the reply that it triggers.
func (e *explanation) lines() []job.Line {
	repliesLast := func(l job.Line) int {
		if l.Event.Kind == tape.Reply {
			return 1
		}
		return 0
	}
	return slices.SortedStableFunc(slices.Values(e.facts), func(a, b job.Line) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(repliesLast(a), repliesLast(b)))
	})
}

// addOperation adds op's call, its important attempts and its result.
func (e *explanation) addOperation(op *operation) {
	e.add(op.call, "", "%v begins", op)
	important := op.importantAttempts()
	var first *attempt
	for _, t := range op.attempts {
		if slices.Contains(important, t) {
			e.addAttempt(t, first)
			first = cmp.Or(first, t)
		}
	}
	e.addResult(op)
}

// addWriteSummary adds a write's entry and result, without its attempts. op may be nil.
func (e *explanation) addWriteSummary(op *operation) {
	if op == nil {
		return
	}
	if t := op.answeredAttempt; t != nil && t.start != nil && !e.history.single {
		e.add(t.start, "", "%v reaches Start on %s and becomes entry %d", op, e.history.nameOf(t.start), t.index())
	}
	e.addResult(op)
}

// addLateAttempts adds the attempts at earlier operations of write's clerk whose entries lie between those of first and
// last. The service saw them after write, although the clerk had sent them before it.
func (e *explanation) addLateAttempts(write *operation, first, last *attempt) {
	for _, op := range e.history.operations {
		isEarlier := op.call.Op.Client == write.call.Op.Client && op.callPos < write.callPos
		if !isEarlier {
			continue
		}
		for _, t := range op.committedAttempts() {
			if first.order() < t.order() && t.order() < last.order() {
				e.add(t.start, "", "a late try of %v, sent at %s, reaches Start on %s and becomes entry %d",
					op, job.Time(t.request.At), e.history.nameOf(t.start), t.index())
			}
		}
	}
}

// addAttempt adds how far t's request got, and its reply. If first isn't nil, it also compares the two attempts' arguments.
func (e *explanation) addAttempt(t, first *attempt) {
	server := e.history.nameOf(t.request)
	from := judge.SourcePositionOf(t.request)
	comparison := ""
	if first != nil {
		comparison = ", with " + describeDifference(first.arguments().fields, t.arguments().fields) + ","
	}

	switch {
	case e.history.single && t.arrival != nil:
		e.add(t.arrival, t.arrival.Site, "%v (%v)%s reaches %s", t, from, comparison, server)
	case t.start != nil:
		e.add(t.start, "", "%v (%v)%s reaches Start on %s (%v) and becomes entry %d", t, from, comparison, server, judge.SourcePositionOf(t.start), t.index())
	case t.arrival == nil:
		e.add(t.request, "", "%v (%v)%s has not reached %s", t, from, comparison, server)
	case e.history.mayHaveEntry(t):
		e.add(t.arrival, t.arrival.Site, "%v (%v)%s reaches %s", t, from, comparison, server)
	default:
		e.add(t.arrival, t.arrival.Site, "%v (%v)%s reaches %s, but gets no entry from Start", t, from, comparison, server)
	}

	if t.reply == nil {
		return
	}
	if t.replyArrived {
		e.add(t.reply, "", "%s replies to %v with {%s}", server, t, t.reply.Text)
	} else {
		e.add(t.reply, "", "the reply to %v does not reach the clerk", t)
	}
}

// describeDifference compares a retry's fields with the first attempt's, as in `{Seq: 4} instead of {Seq: 3}`.
func describeDifference(first, retry []string) string {
	if slices.Equal(first, retry) {
		return "the same arguments"
	}
	onlyIn := func(fields, others []string) string {
		own := sliceutil.Filter(fields, func(f string) bool { return !slices.Contains(others, f) })
		return strings.Join(own, job.FieldSeparator)
	}
	return fmt.Sprintf("{%s} instead of {%s}", onlyIn(retry, first), onlyIn(first, retry))
}

// addArguments adds the arguments of a write that had no effect. If an earlier operation sent the same identifiers, the
// server may have mistaken the write for a duplicate, so addArguments adds that operation too and returns true.
func (e *explanation) addArguments(write *operation) (looksLikeDuplicate bool) {
	t := write.lastAttempt()
	if attempts := write.committedAttempts(); len(attempts) > 0 {
		t = attempts[0]
	}
	e.add(t.request, "", "%v has the arguments {%s}", t, t.request.Text)

	other, otherAttempt := e.history.findSameIdentifiers(write, t)
	if other == nil {
		return false
	}
	e.add(otherAttempt.request, "", "%v sends the same identifiers {%s}", other, t.arguments().identifiers)
	return true
}

// addResult marks op as involved in the failure, and adds its result if it has returned.
func (e *explanation) addResult(op *operation) {
	if !slices.Contains(e.calls, op.call) {
		e.calls = append(e.calls, op.call)
	}
	if op.result != nil {
		text := strings.TrimSpace(fmt.Sprintf("%v returns %s", op, op.resultText()))
		e.add(op.result, op.lockSite, "%s", text)
	}
}

// addFateOfEntry adds what t's server applied at t's index: its command, another command, or a snapshot.
func (e *explanation) addFateOfEntry(t *attempt) {
	if t.stallEnd != nil {
		e.add(t.stallBegin, "", "the test delays the handler after Start until %s; the handler holds no lock", job.Time(t.stallEnd.At))
	}
	apply := t.localApply()
	switch {
	case apply == nil:
		e.addSnapshotBetween(t.incarnation, t.index(), never)
	case apply.Text == t.start.Text:
		e.add(apply, "", "%s applies entry %d", e.history.nameOf(apply), apply.N)
	default:
		e.add(apply, "", "%s applies entry %d, which is %s", e.history.nameOf(apply), apply.N, e.history.describeEntry(t.incarnation, apply.N))
	}
}

// addSnapshotBetween adds the first snapshot restored by inc whose last index is in [from, to), and reports whether
// there is one.
func (e *explanation) addSnapshotBetween(inc *incarnation, from, to int) bool {
	snapshot, found := inc.snapshotBetween(from, to)
	if found {
		e.addSnapshot(inc, snapshot, from)
	}
	return found
}

// addSnapshot adds a snapshot that inc restored. If entry isn't 0, the fact points out that the snapshot covers it.
func (e *explanation) addSnapshot(inc *incarnation, snapshot restoredSnapshot, entry int) {
	verb := "continues"
	if snapshot.event == inc.boot {
		verb = "restarts"
	}
	contents := ""
	if entry > 0 {
		contents = fmt.Sprint(", which contains entry ", entry)
	}
	e.add(snapshot.event, "", "%s %s from a snapshot up to index %d%s", e.history.nameOf(snapshot.event), verb, snapshot.index, contents)
}

// addRaftIrregularities adds Raft mistakes that can break a correct service: a snapshot holding another index's data, a
// dropped message, and an out-of-order message on the applyCh of t's server. Some services tolerate the first and the
// last, so those only make the layer unknown. t may be nil.
func (e *explanation) addRaftIrregularities(t *attempt) {
	if len(e.history.misplacedSnapshots) > 0 { // on any server, because later snapshots can spread the corruption
		snapshot := e.history.misplacedSnapshots[0]
		e.layer = judge.UnknownLayer
		e.add(snapshot.event, snapshot.event.Site, "Raft on %s treats a snapshot taken at index %d as if it were taken at index %d",
			e.history.nameOf(snapshot.event), snapshot.dataIndex, snapshot.index)
	}

	var server *incarnation
	if t != nil {
		server = t.incarnation
	}
	e.addSaveCrash(server)
	if server != nil && server.outOfOrder != nil {
		message := server.outOfOrder
		e.layer = judge.UnknownLayer
		e.add(message, message.Site, "Raft on %s sends %s on applyCh after index %d",
			e.history.nameOf(message), describeApplyMsg(message), server.indexBeforeOutOfOrder)
	}

	named := sliceutil.Filter(e.history.operations, func(op *operation) bool { return slices.Contains(e.calls, op.call) })
	if d, found := likeliestDrop(e.history.drops, server, named); found {
		e.addUnsent(d.message)
		if d.certain && d.server == server {
			e.layer = judge.RaftLayer
			e.cause = judge.DroppedMessage
		}
	}
}

// addSaveCrash adds the crash that inc restarted from, if it came right after a save. inc may be nil.
func (e *explanation) addSaveCrash(inc *incarnation) {
	if inc != nil && inc.previous != nil && inc.previous.saveCrash != nil {
		fact := judge.SaveCrashFact(inc.previous.saveCrash)
		e.add(fact.Event, fact.Site.String(), "%s", fact.Text)
	}
}

// addUnsent adds a message that a select didn't send on applyCh, and makes the layer unknown.
func (e *explanation) addUnsent(message *tape.Event) {
	e.layer = judge.UnknownLayer
	e.add(message, message.Site, "Raft on %s doesn't send %s on applyCh, because its select takes another branch",
		e.history.nameOf(message), describeApplyMsg(message))
}

// describeApplyMsg names the contents of an Apply or a Restore.
func describeApplyMsg(message *tape.Event) string {
	if message.Kind == tape.Restore {
		return fmt.Sprint("a snapshot up to index ", message.N)
	}
	return fmt.Sprint("entry ", message.N)
}

// addDestination adds the group that op's latest attempts went to, and whether it is down.
func (e *explanation) addDestination(op *operation) {
	group := e.history.groups[op.lastAttempt().request]
	i := len(op.attempts) - 1
	for i > 0 && e.history.groups[op.attempts[i-1].request] == group {
		i--
	}
	first := op.attempts[i].request
	e.add(first, "", "starting with try %d, C%d sends requests only to %s", first.Op.Attempt, first.Op.Client+1, e.history.groupName(first))

	if crash := e.history.crashOfGroup(group); crash != nil {
		e.add(crash, "", "the test stops the last server of %s", e.history.groupName(crash))
	}
}

// maxMoves limits the number of calls that addShardMoves adds. One move has three calls: Freeze, Install and Delete.
const maxMoves = 6

// addShardMoves adds the most recent calls that moved op's shard, omitting repeats.
func (e *explanation) addShardMoves(op *operation) {
	var moves []*tape.Event
	for _, move := range e.history.shardMoves {
		sameCall := func(earlier *tape.Event) bool {
			return earlier.Text == move.Text && e.history.groups[earlier] == e.history.groups[move]
		}
		if move.N == op.shard && !slices.ContainsFunc(moves, sameCall) {
			moves = append(moves, move)
		}
	}
	for _, move := range moves[max(len(moves)-maxMoves, 0):] {
		e.add(move, "", "shard %d: %s answers %s", move.N, e.history.nameOf(move), strings.TrimPrefix(move.Text, job.MoveRemark))
	}
}
