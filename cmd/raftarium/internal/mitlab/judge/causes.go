package judge

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A broken rule of Raft is often the result of a delay or a restart that the student's code does not expect. This file
// finds such an event, and adds it to the evidence as the likely cause. It never decides whether a run fails.

// stall is a delay that our test has imposed on one goroutine of a server.
type stall struct {
	start *tape.Event
	end   *tape.Event // nil while it lasts
	state *tape.State // of its server at the start, or nil
	// delivery is that of the message whose handling it has probably delayed, or nil.
	delivery *tape.Event
}

// onStall handles the start of a stall, whose N is 0, or its end, whose N is its length in µs.
func (j *judge) onStall(e *tape.Event) {
	s := &j.servers[e.Server]
	if e.N == 0 {
		j.openStalls = append(j.openStalls, stall{start: e, state: s.presentState(), delivery: s.deliveryHandledAt(e.At)})
		return
	}

	began := e.At - time.Duration(e.N)*time.Microsecond
	i := slices.IndexFunc(j.openStalls, func(open stall) bool {
		return open.start.Server == e.Server && open.start.Site == e.Site && open.start.At == began
	})
	if i < 0 { // its server has crashed in between
		return
	}
	s.lastEndedStall = j.openStalls[i]
	s.lastEndedStall.end = e
	j.openStalls = slices.Delete(j.openStalls, i, i+1)
}

// dropStalls forgets the stalls of a server that has crashed.
func (j *judge) dropStalls(server int) {
	j.openStalls = slices.DeleteFunc(j.openStalls, func(open stall) bool { return open.start.Server == server })
}

// deliveryHandledAt returns the Deliver of the message on which the server works at the present time, or nil. That
// message has just arrived, or a stall of its goroutine has just ended.
func (s *server) deliveryHandledAt(now time.Duration) *tape.Event {
	if end := s.lastEndedStall.end; end != nil && end.At == now {
		return s.lastEndedStall.delivery
	}
	if s.lastDelivery != nil && s.lastDelivery.At == now {
		return s.lastDelivery
	}
	return nil
}

// delayCauses describes the delays that have led to the failure at an event.
func (j *judge) delayCauses(failure *tape.Event) (causes []job.Line) {
	if failure.Server == tape.None {
		return nil
	}
	s := &j.servers[failure.Server]

	// This apply has overtaken another goroutine on the way to applyCh.
	if failure.Kind == tape.Apply {
		for _, open := range j.openStalls {
			if open.start.Server == failure.Server && open.start.Text == job.ApplySend {
				return []job.Line{j.stallFact(open)}
			}
		}
	}
	// A goroutine has just continued after a stall, perhaps with outdated values.
	if end := s.lastEndedStall.end; end != nil && end.At == failure.At {
		causes = append(causes, j.stallFact(s.lastEndedStall))
	}
	// The server works on a message, which may be outdated.
	if delivery := s.deliveryHandledAt(failure.At); delivery != nil {
		cause := j.overtakenCause(delivery)
		if cause == nil && len(causes) == 0 {
			cause = j.lateMessageCause(delivery)
		}
		if cause != nil {
			causes = append(causes, *cause)
		}
	}
	return causes
}

func (j *judge) stallFact(s stall) job.Line {
	state := ""
	if hasRole(s.state) {
		state = fmt.Sprintf("is %s in term %d, and ", roleNames[s.state.Role], s.state.Term)
	}
	until := ""
	if s.end != nil {
		until = " until " + job.Time(s.end.At)
	}
	return j.fact(s.start, s.start.Site, "%shas a goroutine that the test delays%s before a %s", state, until, s.start.Text)
}

// overtakenCause describes the delivery of a leader's request, if its receiver has first answered a request of the same
// leader and term that reaches further. It returns nil for any other delivery.
//
// Such a request was overtaken if the leader has sent it earlier, however short its delay. But the leader's own
// goroutines can also send two requests in another order than they were made. The tape cannot tell that from a leader
// that goes back on purpose, so this order is named only if the follower has removed acknowledged entries.
func (j *judge) overtakenCause(delivery *tape.Event) *job.Line {
	send := j.sent[delivery.N]
	request := send.Message
	_, ofLeader := leaderRPCs[request.RPC]
	if !ofLeader || !isRequest(request) || !hasIndex(request) || send.Site == tape.Copy {
		return nil
	}
	if state := j.servers[delivery.Server].presentState(); state != nil && request.Term < state.Term {
		return nil // the term says more than the order
	}

	var order string
	sentLater, sentEarlier := j.furtherRequests(delivery)
	switch {
	case sentLater != nil && delivery.At < j.event.At: // at the delivery, the later request may not even have left
		order = fmt.Sprintf(". Before its handler finishes, it is overtaken by a later request up to index %d", lastIndex(sentLater))
	case sentLater != nil:
		order = fmt.Sprintf(". A later request up to index %d has overtaken it", lastIndex(sentLater))
	case sentEarlier != nil && j.failure.Rule == Acknowledged:
		order = fmt.Sprintf(". A request up to index %d has left before it", lastIndex(sentEarlier))
	default:
		return nil
	}

	fact := j.lateMessageCause(delivery)
	if fact == nil {
		fact = new(j.fact(delivery, "", "gets %s, which %s has sent at %s", describeRequest(request), nameOf(send), job.Time(send.At)))
	}
	fact.Text += order
	return fact
}

// furtherRequests returns two requests that a server has answered before the one of a delivery, and that have the same
// sender and term, but a higher last index. Each is the last of its kind, or nil.
func (j *judge) furtherRequests(delivery *tape.Event) (sentLater, sentEarlier *tape.Message) {
	send := j.sent[delivery.N]
	for _, number := range j.servers[delivery.Server].answered {
		if number == delivery.N {
			break
		}
		other := j.sent[number]
		_, ofLeader := leaderRPCs[other.Message.RPC]
		sameLeader := ofLeader && other.Server == send.Server && other.Message.Term == send.Message.Term
		if !sameLeader || lastIndex(other.Message) <= lastIndex(send.Message) || other.Site == tape.Copy {
			continue
		}
		if number > delivery.N {
			sentLater = other.Message
		} else {
			sentEarlier = other.Message
		}
	}
	return sentLater, sentEarlier
}

// lateAfter is the delay from which a message or a reply counts as late. It is the usual interval between heartbeats.
const lateAfter = 100 * time.Millisecond

// lateMessageCause describes the delivery of a leader's request from an earlier term, or of a late request or reply.
// It returns nil for any other delivery.
func (j *judge) lateMessageCause(delivery *tape.Event) *job.Line {
	send := j.sent[delivery.N]
	request := j.requestOf(send)
	kind, ofLeader := leaderRPCs[request.RPC]
	if !ofLeader {
		return nil
	}

	state := j.servers[delivery.Server].presentState()
	if isRequest(send.Message) && state != nil && request.Term < state.Term {
		return new(j.fact(delivery, "", "is in term %d, and gets an %s of the earlier term %d from %s", state.Term, kind, request.Term, nameOf(send)))
	}

	if !hasIndex(request) || delivery.At-send.At < lateAfter {
		return nil
	}
	if !isRequest(send.Message) {
		kind = "reply to an " + kind
	}
	return new(j.fact(delivery, "", "gets a late %s of term %d up to index %d, which %s has sent at %s",
		kind, request.Term, lastIndex(request), nameOf(send), job.Time(send.At)))
}

// rulesAfterRestart has the rules that a server can break by restarting with too little state.
var rulesAfterRestart = []string{LogMatching, LeaderCompleteness, StateMachineSafety, ApplyOrder}

// restartCause describes a restart that may have led to the failure at an event, or returns nil.
func (j *judge) restartCause(failure *tape.Event) *job.Line {
	rule := j.failure.Rule
	if failure.Server == tape.None || !slices.Contains(rulesAfterRestart, rule) {
		return nil
	}
	s := &j.servers[failure.Server]
	snapshotEnd := s.logBeforeCrash.Base
	gapAfterRestart := rule == ApplyOrder && s.stateBeforeCrash != nil && s.applyCount == 1

	// The server has saved lastApplied, and continues after it although its snapshot ends earlier.
	continuesAfterLastApplied := s.lastAppliedAtBoot == failure.N-1
	beyondSnapshot := isReadable(&s.logBeforeCrash) && s.lastAppliedAtBoot > snapshotEnd
	if gapAfterRestart && continuesAfterLastApplied && beyondSnapshot {
		return new(j.fact(s.boot, "", "restarts with lastApplied %d from its Persister. lastApplied is volatile (Figure 2): "+
			"a crash erases the service's state, so it needs these entries again", s.lastAppliedAtBoot))
	}

	// The server has lost its snapshot. That shows as a gap, or the probe finds a snapshot without data.
	snapshotMissing := j.appliesInOrder && snapshotEnd > 0 && !s.restored
	if snapshotMissing && (rule == ApplyOrder || failure.Kind == tape.Found) {
		return new(j.fact(s.boot, "", "restarts, and its service gets no snapshot, although its log was compacted up to index %d", snapshotEnd))
	}

	// No log has lost entries, so the server has probably saved lastApplied in a field that the probe does not know.
	if gapAfterRestart && j.lostEntries == nil {
		return new(j.fact(s.boot, "", "restarts, and its service loses all entries that are not in a snapshot. lastApplied is volatile (Figure 2)"))
	}
	return j.lostEntries
}

// explainByReplacedEntry explains a failed test of the course, or a panic, by a Submit of rsm that has returned OK for
// a replaced entry. A panic must follow at once, as it does if the result has the wrong type.
func (j *judge) explainByReplacedEntry(failure *tape.Event) {
	remark := j.replaced
	if remark == nil || (j.failure.Rule == job.Panic && remark.At != failure.At) {
		return
	}
	fact := j.fact(remark, siteOfRemark(remark).String(),
		"returns OK from Submit, but it has applied another command at index %d, which Start had returned to this call", remark.N)
	j.failure.Lines = slices.Insert(j.failure.Lines, 0, fact)
	if j.failure.FromTest {
		j.failure.Text = "The test fails. Submit has given a caller the result of another command, which took its index (§5.3)."
	}
	j.verdict.Cause = OtherCommand
	j.verdict.Layer = ServiceLayer
}

// addCause inserts a fact into the evidence of the failure. It does nothing if cause is nil.
func (j *judge) addCause(cause *job.Line) {
	if cause != nil {
		j.failure.Lines = insertFact(j.failure.Lines, *cause)
	}
}
