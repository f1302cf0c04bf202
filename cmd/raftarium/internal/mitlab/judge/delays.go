package judge

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// delays finds the stall or the late message that has led to a failure. A broken rule of Raft is often the result of a
// delay that the student's code does not expect.
type delays struct {
	cluster *cluster

	openStalls     []stall // the stalls that have not ended
	lastEndedStall [tape.MaxServers]stall
	answered       [tape.MaxServers][]int // the numbers of the requests to which a server has replied, in that order
}

// stall is a delay that our test has imposed on one goroutine of a server.
type stall struct {
	start *tape.Event
	end   *tape.Event // nil while it lasts
	state *tape.State // of its server at the start, or nil
	// delivery is that of the message whose handling it has probably delayed, or nil.
	delivery *tape.Event
}

// onStall handles the start of a stall, whose N is 0, or its end, whose N is its length in µs.
func (d *delays) onStall(e *tape.Event) {
	if e.N == 0 {
		state := d.cluster.servers[e.Server].presentState()
		d.openStalls = append(d.openStalls, stall{start: e, state: state, delivery: d.deliveryHandledAt(e)})
		return
	}

	began := e.At - time.Duration(e.N)*time.Microsecond
	i := slices.IndexFunc(d.openStalls, func(open stall) bool {
		return open.start.Server == e.Server && open.start.Site == e.Site && open.start.At == began
	})
	if i < 0 { // its server has crashed in between
		return
	}
	d.lastEndedStall[e.Server] = d.openStalls[i]
	d.lastEndedStall[e.Server].end = e
	d.openStalls = slices.Delete(d.openStalls, i, i+1)
}

// onCrash forgets the stalls of a server that has crashed.
func (d *delays) onCrash(e *tape.Event) {
	d.openStalls = slices.DeleteFunc(d.openStalls, func(open stall) bool { return open.start.Server == e.Server })
}

func (d *delays) onReply(e *tape.Event) {
	d.answered[e.Server] = append(d.answered[e.Server], e.Message.Request)
}

// deliveryHandledAt returns the Deliver of the message on which the server of the present event works, or nil. That
// message has just arrived, or a stall of its goroutine has just ended.
func (d *delays) deliveryHandledAt(e *tape.Event) *tape.Event {
	if last := d.lastEndedStall[e.Server]; last.end != nil && last.end.At == e.At {
		return last.delivery
	}
	if delivery := d.cluster.servers[e.Server].lastDelivery; delivery != nil && delivery.At == e.At {
		return delivery
	}
	return nil
}

// causes describes the delays that have led to the violation of a rule at an event.
func (d *delays) causes(failure *tape.Event, rule string) (causes []job.Line) {
	if failure.Server == tape.None {
		return nil
	}

	// This apply has overtaken another goroutine on the way to applyCh.
	if failure.Kind == tape.Apply {
		for _, open := range d.openStalls {
			if open.start.Server == failure.Server && open.start.Text == job.ApplySend {
				return []job.Line{stallFact(open)}
			}
		}
	}
	// A goroutine has just continued after a stall, perhaps with outdated values.
	if last := d.lastEndedStall[failure.Server]; last.end != nil && last.end.At == failure.At {
		causes = append(causes, stallFact(last))
	}
	// The server works on a message, which may be outdated.
	if delivery := d.deliveryHandledAt(failure); delivery != nil {
		cause := d.overtakenCause(delivery, failure.At, rule)
		if cause == nil && len(causes) == 0 {
			cause = d.lateMessageCause(delivery)
		}
		if cause != nil {
			causes = append(causes, *cause)
		}
	}
	return causes
}

func stallFact(s stall) job.Line {
	state := ""
	if hasRole(s.state) {
		state = fmt.Sprintf("is %s in term %d, and ", roleNames[s.state.Role], s.state.Term)
	}
	until := ""
	if s.end != nil {
		until = " until " + job.Time(s.end.At)
	}
	return serverFact(s.start, s.start.Site, "%shas a goroutine that the test delays%s before a %s", state, until, s.start.Text)
}

// overtakenCause describes the delivery of a leader's request, if its receiver has first answered a request of the same
// leader and term that reaches further. It returns nil for any other delivery. now and rule are those of the failure.
//
// Such a request was overtaken if the leader has sent it earlier, however short its delay. But the leader's own
// goroutines can also send two requests in another order than they were made. The tape cannot tell that from a leader
// that goes back on purpose, so this order is named only if the follower has removed acknowledged entries.
func (d *delays) overtakenCause(delivery *tape.Event, now time.Duration, rule string) *job.Line {
	send := d.cluster.sent[delivery.N]
	request := send.Message
	_, ofLeader := leaderRPCs[request.RPC]
	if !ofLeader || !isRequest(request) || !hasIndex(request) || send.Site == tape.Copy {
		return nil
	}
	if state := d.cluster.servers[delivery.Server].presentState(); state != nil && request.Term < state.Term {
		return nil // the term says more than the order
	}

	var order string
	sentLater, sentEarlier := d.furtherRequests(delivery)
	switch {
	case sentLater != nil && delivery.At < now: // at the delivery, the later request may not even have left
		order = fmt.Sprintf(". Before its handler finishes, it is overtaken by a later request up to index %d", lastIndex(sentLater))
	case sentLater != nil:
		order = fmt.Sprintf(". A later request up to index %d has overtaken it", lastIndex(sentLater))
	case sentEarlier != nil && rule == Acknowledged:
		order = fmt.Sprintf(". A request up to index %d has left before it", lastIndex(sentEarlier))
	default:
		return nil
	}

	fact := d.lateMessageCause(delivery)
	if fact == nil {
		fact = new(serverFact(delivery, "", "gets %s, which %s has sent at %s", describeRequest(request), nameOf(send), job.Time(send.At)))
	}
	fact.Text += order
	return fact
}

// furtherRequests returns two requests that a server has answered before the one of a delivery, and that have the same
// sender and term, but a higher last index. Each is the last of its kind, or nil.
func (d *delays) furtherRequests(delivery *tape.Event) (sentLater, sentEarlier *tape.Message) {
	send := d.cluster.sent[delivery.N]
	for _, number := range d.answered[delivery.Server] {
		if number == delivery.N {
			break
		}
		other := d.cluster.sent[number]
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
func (d *delays) lateMessageCause(delivery *tape.Event) *job.Line {
	send := d.cluster.sent[delivery.N]
	request := d.cluster.requestOf(send)
	kind, ofLeader := leaderRPCs[request.RPC]
	if !ofLeader {
		return nil
	}

	state := d.cluster.servers[delivery.Server].presentState()
	if isRequest(send.Message) && state != nil && request.Term < state.Term {
		return new(serverFact(delivery, "", "is in term %d, and gets an %s of the earlier term %d from %s", state.Term, kind, request.Term, nameOf(send)))
	}

	if !hasIndex(request) || delivery.At-send.At < lateAfter {
		return nil
	}
	if !isRequest(send.Message) {
		kind = "reply to an " + kind
	}
	return new(serverFact(delivery, "", "gets a late %s of term %d up to index %d, which %s has sent at %s",
		kind, request.Term, lastIndex(request), nameOf(send), job.Time(send.At)))
}
