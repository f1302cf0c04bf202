package judge

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
)

// The properties of a service.
const (
	Linearizability = string(check.Linearizability)
	ExactlyOnce     = string(check.ExactlyOnce)
)

// The layers of a lab.
const (
	RaftLayer    = "Raft"
	ServiceLayer = "service"
	LockLayer    = "lock"
	UnknownLayer = "Raft or service"
)

// The causes of a service's failure. Each names an observation, and not a mistake in the code.
const (
	ChangedRetry   = "the tries have different arguments"
	BothEntries    = "two entries of one operation both took effect"
	AcrossSnapshot = "two entries of one operation both took effect, with a snapshot restored between them"
	LocalRead      = "a stale result without Start"
	OtherCommand   = "success, but another command is at that index"
	EarlyReply     = "success before the entry is applied"
	NoEntry        = "success without an entry"
	NoEffect       = "an applied entry is missing from the result"
	LostState      = "an applied entry is missing from the result, after a snapshot with it is restored"
	IgnoredVersion = "success, but the key has another version"
	ClerkSuccess   = "the Clerk returns OK, but no reply has said OK"
	NeedlessMaybe  = "ErrMaybe after the ErrVersion of a first try"
	OldResult      = "the result of an entry from before the server's restart"
	DefiniteError  = "a definite error where ErrMaybe is due"
	LateWaiter     = "the entry is applied before its handler waits"
	MissedApply    = "the index is applied, but its handler still waits"
	SameServer     = "the clerk retries only at a server that it cannot reach"
)

// The causes that only the single server has.
const (
	BothTries  = "two tries of one operation both took effect"
	NoArrival  = "success, but no try has reached the server"
	LostWrite  = "a completed write is missing from the result"
	LaterValue = "a retry returns a later value than the first try"
)

// singleServerCauses has the names of some causes for the single server.
var singleServerCauses = map[string]string{BothEntries: BothTries, NoEntry: NoArrival, NoEffect: LostWrite}

// CheckService adds the verdict on the clerks' operations to that of Check. Only calls and results
// decide it, except in needlessMaybe. The entries, which can be traced wrongly, only explain a failure.
func (v *Verdict) CheckService(events []tape.Event) {
	h := readHistory(events[:v.EventsUntilFailure])
	wrong, decided := h.firstWrong()
	if h.single && wrong == nil {
		defer v.checkLocks(events, h)
	}
	if len(h.operations) == 0 {
		return
	}
	v.Judged = append(v.Judged, job.Progress)
	if decided {
		v.Judged = append(v.Judged, Linearizability, ExactlyOnce)
	} else if wrong == nil {
		v.Warnings = append(v.Warnings, tape.Finding{Rule: "history not judged", Warning: true,
			Text: "A run has too many concurrent operations on one key. The search for their order has reached its limit."})
	}
	v.Judged = slices.Compact(v.Judged)
	if wrong != nil && v.failAtResult(events, h, wrong) {
		return
	}
	switch {
	case h.groups != nil: // a clerk may wait for a group that is down, or for a shard
	case v.Failure != nil:
		for _, op := range h.operations {
			if op.result == nil && op.is(v.Failure.Finding.Stuck) {
				v.addExplanation(h.explainWait(op, v.Failure))
				break
			}
		}
	default:
		v.Warnings = append(v.Warnings, h.lateWaiterWarnings()...)
	}
}

// failAtResult makes a wrong result the failure. It returns false if its rule is tolerated. Later
// results are then not judged, because the state of the service is unknown.
func (v *Verdict) failAtResult(events []tape.Event, h *history, wrong *operation) bool {
	d := diagnose(readHistory(events[:wrong.returnPos+1]), wrong.returnPos)
	if (d.cause == "" || d.cause == LaterValue) && d.rule == Linearizability && wrong.writes() {
		d = cmp.Or(h.diagnoseLater(events, wrong), d)
	}
	f := &job.Finding{Rule: d.rule, Section: job.ClientSection, Text: d.text, Lines: d.lines()}
	if v.tolerate(f) {
		return false
	}

	wrong = d.wrong
	v.EventsUntilFailure = wrong.returnPos + 1
	v.Failure = &Failure{At: wrong.result.At, Server: tape.None, Finding: f}
	if wrong.answeredTry != nil {
		v.Failure.Server, v.Group = wrong.answeredTry.reply.Server, d.groups[wrong.answeredTry.reply]
	}
	v.adoptCause(&d.explanation)
	return true
}

// diagnoseLater looks for the cause of a write's wrong result in the next wrong result on its key.
// ErrVersion fits nearly all states, but the Get that usually follows reveals one. It returns nil
// if it finds no cause.
func (h *history) diagnoseLater(events []tape.Event, first *operation) *diagnosis {
	next, _ := firstWrong(h.ignoreResultsFrom(first))
	if next == nil || next == first {
		return nil
	}
	h = readHistory(events[:next.returnPos+1])
	first = h.operations[slices.IndexFunc(h.operations, func(op *operation) bool { return op.returnPos == first.returnPos })]
	h.ignoreResultsFrom(first)
	d := diagnose(h, next.returnPos)
	if d.cause == "" {
		return nil
	}
	d.addResult(first)
	return d
}

// ignoreResultsFrom ignores the refusals of the Puts on a key and the values of its Appends, from the result of
// first on. It returns the operations on this key.
func (h *history) ignoreResultsFrom(first *operation) (list []*operation) {
	for _, op := range h.operations {
		if op.call.Op.Key == first.call.Op.Key {
			op.resultIgnored, list = op.writes() && op.returnPos >= first.returnPos && (!op.returned(tape.OK) || op.returnsOldValue), append(list, op)
		}
	}
	return list
}

// addExplanation puts an explanation before the lines of the failure.
func (v *Verdict) addExplanation(e *explanation) {
	v.Failure.Finding.Lines = append(e.lines(), v.Failure.Finding.Lines...)
	v.adoptCause(e)
}

// adoptCause takes the cause, the layer and the operations of the failure from its explanation.
func (v *Verdict) adoptCause(e *explanation) {
	v.Cause, v.Layer, v.Operations = e.cause, e.layer, e.calls
}

// firstWrong returns the first operation with a wrong result on any key, or nil.
func (h *history) firstWrong() (first *operation, decided bool) {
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
		if h.logOrderFits(operations) {
			continue
		}
		op, ok := firstWrong(operations)
		consider(op)
		decided = decided && ok
	}
	return first, decided
}

// is reports whether op has the client and the sequence number of other, which may be nil.
func (op *operation) is(other *tape.Operation) bool {
	return other != nil && other.Client == op.call.Op.Client && other.Seq == op.call.Op.Seq
}

// returnsInvalidError reports whether an operation returns an error that the lab does not allow for it.
func (op *operation) returnsInvalidError() bool {
	return op.returned(tape.Uninterpreted) || !op.writes() && (op.returned(tape.WrongVersion) || op.returned(tape.Maybe))
}

// findsMissingKey reports whether a Get returns OK with the state of a key that has no version yet.
func (op *operation) findsMissingKey() bool {
	return !op.writes() && op.returned(tape.OK) && op.result.Text != "" && op.result.Op.Version == 0 && op.result.Op.Value == ""
}

// isNeedlessMaybe reports whether a Put returns ErrMaybe although its only try has got ErrVersion. With
// shards, the tape lacks the tries to groups that have not started.
func (h *history) isNeedlessMaybe(op *operation) bool {
	return h.groups == nil && op.returned(tape.Maybe) && len(op.tries) == 1 && op.answeredTry != nil && op.answeredTry.replyErrors.errVersion
}

// Overdue describes the oldest operation that has not returned for a long time at the end of a run.
// It judges nothing: a test of the course can make a clerk wait.
func Overdue(events []tape.Event, end time.Duration) []job.Line {
	const long = 20 * time.Second
	h := readHistory(events)
	list := slices.DeleteFunc(slices.Clone(h.operations), func(op *operation) bool { return op.result != nil || end-op.call.At < long })
	if len(list) == 0 {
		return nil
	}
	e, op := &explanation{history: h}, list[0]
	e.addOperation(op)
	if h.groups != nil && len(op.tries) > 0 {
		e.addDestination(op)
	}
	e.addShardMoves(op)
	last := job.Line{Kind: job.Fact, At: end, Text: fmt.Sprintf("%v has not returned", op)}
	if len(list) > 1 {
		last.Text += fmt.Sprintf(", as the oldest of %d operations", len(list))
	}
	lines := e.lines()
	for i := range lines {
		lines[i].Event = nil // the recording must not show them as evidence of a violation
	}
	return append(lines, last)
}

// explainWait describes an operation that does not return.
func (h *history) explainWait(op *operation, failure *Failure) *explanation {
	const recently = 10 * time.Second
	e := &explanation{history: h}
	e.addOperation(op)
	if failure.Finding.Rule == job.Deadlock || h.single {
		return e // the holders of the locks decide the layer, if there are two
	}
	e.layer = UnknownLayer
	if len(op.tries) == 0 {
		return e
	}
	starved := h.committedButNotApplied(op, failure.At-recently)
	unreached := op.unreachedTries()
	switch t := op.tries[len(op.tries)-1]; {
	case len(unreached) > 1 && failure.At-unreached[0].request.At > recently:
		e.layer = ServiceLayer
		e.cause = SameServer
		e.addUnreachedTries(op, unreached)
	case t.start != nil && t.reply == nil && t.incarnation.lastIndex >= t.index() && failure.At-t.start.At > recently:
		e.layer = ServiceLayer
		e.cause = MissedApply
		if t.appliedDuringDelay() {
			e.cause = LateWaiter
		}
		e.addFateOfEntry(t)
	case starved != nil:
		l := starved.incarnation
		e.add(l.lastAppendEntries, "", "%s still leads, and entry %d is committed, but its applyCh has got no index after %d", nameOf(l.boot), starved.index(), l.lastIndex)
		if last := l.applies[l.lastIndex]; last != nil && namesSite(failure.Finding, job.DecodeSite(last.Site)) {
			e.layer = ServiceLayer // Raft waits at its send
		}
	case h.lastApply != nil && failure.At-h.lastApply.At < recently:
		e.layer = ServiceLayer
		e.add(h.lastApply, "", "Raft still commits: %s applies entry %d", nameOf(h.lastApply), h.lastApply.N)
	default:
		if t := h.uncommittedTry(op, failure.At-recently); t != nil {
			sent := t.incarnation.lastAppendEntries
			e.layer = RaftLayer
			e.add(sent, "", "%s still leads, but has not committed entry %d of %s: its leaderCommit is %d", nameOf(sent), t.index(), job.Time(t.start.At), sent.Message.Commit)
		}
	}
	if e.layer != UnknownLayer { // the blocked goroutines explain the service, and the states explain Raft
		failure.Finding.Lines = slices.DeleteFunc(failure.Finding.Lines, func(l job.Line) bool {
			explainsRaft := l.Kind != job.Goroutines
			return explainsRaft != (e.layer == RaftLayer)
		})
	}
	if e.layer != RaftLayer {
		e.addRaftIrregularities(op.tries[len(op.tries)-1])
	}
	return e
}

// namesSite reports whether a line of a finding has the calls of a site.
func namesSite(f *job.Finding, site job.Site) bool {
	return slices.ContainsFunc(f.Lines, func(l job.Line) bool { return l.Site.Contains(site) })
}

// unreachedTries returns the last tries of an operation that all go to one server and have not
// arrived there.
func (op *operation) unreachedTries() []*try {
	first := len(op.tries)
	for ; first > 0; first-- {
		t, last := op.tries[first-1], op.tries[len(op.tries)-1]
		if t.arrival != nil || t.request.Server != last.request.Server {
			break
		}
	}
	return op.tries[first:]
}

// addUnreachedTries adds the unreached tries of an operation, and the crash of their server if it is down.
func (e *explanation) addUnreachedTries(op *operation, tries []*try) {
	first := tries[0].request
	var crash *tape.Event
	for _, l := range e.incarnations {
		if l.boot.Server == first.Server {
			crash = l.crash // a later life replaces it
		}
	}
	if crash != nil {
		e.add(crash, "", "%s crashes, and stays down", nameOf(crash))
	}
	which := fmt.Sprintf("all its %d tries", len(tries))
	if len(tries) < len(op.tries) {
		which = fmt.Sprintf("all its tries from try %d on", first.Op.Try)
	}
	e.add(first, first.Site, "C%d sends %s to %s, and none arrives", first.Op.Client+1, which, nameOf(first))
}

// committedButNotApplied returns a try from before a time whose entry is committed, but has not reached the applyCh
// of its server, which still leads after that time. Otherwise it returns nil.
func (h *history) committedButNotApplied(op *operation, at time.Duration) *try {
	for _, t := range op.tries {
		if h.isCommitted(t) && t.incarnation.applied[t.index()].At < at && t.incarnation.lastIndex < t.index() && t.incarnation.lastAppendEntries != nil && t.incarnation.lastAppendEntries.At > at {
			return t
		}
	}
	return nil
}

// uncommittedTry returns a try from before a time whose leader replicates after it without a commit, or nil.
func (h *history) uncommittedTry(op *operation, at time.Duration) *try {
	for _, t := range op.tries {
		if t.start == nil || t.start.At > at || t.incarnation.applied[t.index()] != nil {
			continue
		}
		if sent := t.incarnation.lastAppendEntries; sent != nil && sent.At > at && sent.Message.Term == t.start.Op.Term && sent.Message.Commit < t.index() {
			return t
		}
	}
	return nil
}

// appliedDuringDelay reports whether the entry of a try was applied while the test delayed its handler.
func (t *try) appliedDuringDelay() bool {
	return t.delayEnd != nil && t.incarnation.applies[t.index()] != nil && t.incarnation.applies[t.index()].At < t.delayEnd.At
}

// repliedPromptly reports whether the reply to a try directly follows the apply of its entry.
func (t *try) repliedPromptly() bool {
	const longestPoll = 25 * time.Millisecond
	if t.start == nil || t.reply == nil || t.incarnation.applies[t.index()] == nil {
		return false
	}
	return t.reply.At-t.incarnation.applies[t.index()].At <= longestPoll && !t.appliedDuringDelay()
}

// lateWaiterWarnings warns of a handler that misses its entry, if a timeout and a retry repair this.
func (h *history) lateWaiterWarnings() []tape.Finding {
	for _, op := range h.operations {
		for _, t := range op.tries[:max(len(op.tries)-1, 0)] {
			if !t.appliedDuringDelay() || !h.isCommitted(t) || t.reply == nil || t.reply.At-t.delayEnd.At < lateAfter {
				continue
			}
			e := &explanation{history: h}
			e.addTry(t, nil)
			e.addFateOfEntry(t)
			return []tape.Finding{{Rule: "late waiter", Warning: true, Lines: job.Texts(e.lines()), Text: fmt.Sprintf(
				"A handler misses its entry if that is applied directly after Start. %v needs a retry for this.", op)}}
		}
	}
	return nil
}
