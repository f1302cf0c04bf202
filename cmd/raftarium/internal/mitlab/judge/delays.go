package judge

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// delays finds the stall or late message that led to a failure. A Raft violation often comes from a delay that the
// student's code didn't expect.
type delays struct {
	cluster *cluster

	openStalls     []stall // stalls in progress
	lastEndedStall [tape.MaxServers]stall
	answered       [tape.MaxServers][]int // numbers of the requests that each server replied to, in reply order
}

// stall is a delay that our test imposed on one of a server's goroutines.
type stall struct {
	start *tape.Event
	end   *tape.Event // nil while it lasts
	state *tape.State // the server's state when it began, or nil
	// delivery is the Deliver event that the goroutine was probably handling, or nil.
	delivery *tape.Event
}

// onStall handles a stall's start (N is 0) or end (N is its length in µs).
func (d *delays) onStall(e *tape.Event) {
	if e.N == 0 {
		begun := stall{start: e, state: d.cluster.servers[e.Server].upToDateState()}
		if e.Text != job.ApplyRead { // the service handles no RPCs
			begun.delivery = d.deliveryHandledAt(e)
		}
		d.openStalls = append(d.openStalls, begun)
		return
	}

	began := e.At - time.Duration(e.N)*time.Microsecond
	i := slices.IndexFunc(d.openStalls, func(open stall) bool {
		return open.start.Server == e.Server && open.start.Site == e.Site && open.start.At == began
	})
	if i < 0 { // its server has crashed since
		return
	}
	d.lastEndedStall[e.Server] = d.openStalls[i]
	d.lastEndedStall[e.Server].end = e
	d.openStalls = slices.Delete(d.openStalls, i, i+1)
}

// onCrash forgets a crashed server's stalls.
func (d *delays) onCrash(e *tape.Event) {
	d.openStalls = slices.DeleteFunc(d.openStalls, func(open stall) bool { return open.start.Server == e.Server })
}

// isStalled reports whether one of a server's goroutines is in a stall.
func (d *delays) isStalled(server int) bool {
	return slices.ContainsFunc(d.openStalls, func(open stall) bool { return open.start.Server == server })
}

// hinders reports whether, at the current event e, a crash, a stall, a pause or a held lock may keep e's server from
// acting on a message. e must have a server.
func (d *delays) hinders(e *tape.Event) bool {
	s := &d.cluster.servers[e.Server]
	isInterruption := e.Kind == tape.Crash || e.Kind == tape.Stall || e.Kind == tape.Pause
	return isInterruption || d.isStalled(e.Server) || s.outdated != nil || s.locked != nil
}

func (d *delays) onReply(e *tape.Event) {
	d.answered[e.Server] = append(d.answered[e.Server], e.Message.Request)
}

// deliveryHandledAt returns the Deliver event that the server is handling at the current event e, or nil. Either the
// message just arrived, or its goroutine just resumed from a stall.
func (d *delays) deliveryHandledAt(e *tape.Event) *tape.Event {
	if last := d.lastEndedStall[e.Server]; last.end != nil && last.end.At == e.At {
		return last.delivery
	}
	if delivery := d.cluster.servers[e.Server].lastDelivery; delivery != nil && delivery.At == e.At {
		return delivery
	}
	return nil
}

// causes describes the delays that may have led to rule being broken at the failure event.
func (d *delays) causes(failure *tape.Event, rule string) (causes []job.Line) {
	if failure.Server == tape.None {
		return nil
	}

	// This apply overtook a goroutine that was stalled before sending on applyCh.
	if failure.Kind == tape.Apply {
		for _, open := range d.openStalls {
			if open.start.Server == failure.Server && open.start.Text == job.ApplySend {
				return []job.Line{stallFact(open)}
			}
		}
	}
	// A goroutine just resumed from a stall, perhaps with stale values.
	if last := d.lastEndedStall[failure.Server]; last.end != nil && last.end.At == failure.At {
		causes = append(causes, stallFact(last))
	}
	// The server is handling a message, which may be stale.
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
		state = fmt.Sprintf(" (%s in term %d)", roleNames[s.state.Role], s.state.Term)
	}
	until := ""
	if s.end != nil {
		until = ", until " + job.Time(s.end.At)
	}
	if s.start.Text == job.ApplyRead {
		return NewFact(s.start, "", "the test delays the service on %s, which doesn't read applyCh%s", NameOf(s.start), strings.TrimPrefix(until, ","))
	}
	return NewFact(s.start, s.start.Site, "the test delays a goroutine on %s%s just before a %s%s", NameOf(s.start), state, s.start.Text, until)
}

// overtakenCause describes a leader's request that was handled out of order: the receiver had already replied to one
// from the same leader and term with a higher last index. It returns nil for any other delivery. now is the failure's
// time, and rule is the broken rule.
//
// If this request was sent first, it was overtaken, however short its delay. But the leader's own goroutines can also
// send two requests in a different order than they built them. On the tape that looks just like a leader backing up on
// purpose, so we mention it only if the follower removed acknowledged entries.
func (d *delays) overtakenCause(delivery *tape.Event, now time.Duration, rule string) *job.Line {
	send := d.cluster.sent[delivery.N]
	request := send.Message
	_, isLeaderRPC := leaderRPCs[request.RPC]
	if !isLeaderRPC || !IsRequest(request) || !hasIndex(request) || send.Site == tape.Copy {
		return nil
	}
	if state := d.cluster.servers[delivery.Server].upToDateState(); state != nil && request.Term < state.Term {
		return nil // the stale term is the better explanation
	}

	var order string
	sentLater, sentEarlier := d.overtakingRequests(delivery)
	switch {
	case sentLater != nil && delivery.At < now: // the later request may not even have been sent by the time of delivery
		order = fmt.Sprintf(". While its handler is still running, a later request up to index %d overtakes it", lastIndex(sentLater))
	case sentLater != nil:
		order = fmt.Sprintf(". A later request up to index %d has overtaken this one", lastIndex(sentLater))
	case sentEarlier != nil && rule == Acknowledged:
		order = fmt.Sprintf(". A request up to index %d was sent before this one", lastIndex(sentEarlier))
	default:
		return nil
	}

	fact := d.lateMessageCause(delivery)
	if fact == nil {
		fact = new(serverFact(delivery, "", "gets %s, which %s sent at %s", describeRequest(request), NameOf(send), job.Time(send.At)))
	}
	fact.Text += order
	return fact
}

// overtakingRequests looks for requests that the receiver replied to before this one, with the same sender and term but
// a higher last index. It returns the last one sent after this request and the last one sent before it. Either may be
// nil.
func (d *delays) overtakingRequests(delivery *tape.Event) (sentLater, sentEarlier *tape.Message) {
	send := d.cluster.sent[delivery.N]
	for _, number := range d.answered[delivery.Server] {
		if number == delivery.N {
			break
		}
		other := d.cluster.sent[number]
		_, isLeaderRPC := leaderRPCs[other.Message.RPC]
		sameLeader := isLeaderRPC && other.Server == send.Server && other.Message.Term == send.Message.Term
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

// LateThreshold is the delay at which a request or reply counts as late. It is the usual heartbeat interval.
const LateThreshold = 100 * time.Millisecond

// lateMessageCause describes the delivery of a leader's request from an earlier term, or of a late request or reply.
// It returns nil for any other delivery.
func (d *delays) lateMessageCause(delivery *tape.Event) *job.Line {
	send := d.cluster.sent[delivery.N]
	request := d.cluster.requestOf(send)
	kind, isLeaderRPC := leaderRPCs[request.RPC]
	if !isLeaderRPC {
		return nil
	}

	state := d.cluster.servers[delivery.Server].upToDateState()
	if IsRequest(send.Message) && state != nil && request.Term < state.Term {
		return new(serverFact(delivery, "", "is in term %d when it gets an %s from %s with the earlier term %d", state.Term, kind, NameOf(send), request.Term))
	}

	if !hasIndex(request) || delivery.At-send.At < LateThreshold {
		return nil
	}
	if !IsRequest(send.Message) {
		kind = "reply to an " + kind
	}
	return new(serverFact(delivery, "", "gets a late %s of term %d up to index %d, which %s sent at %s",
		kind, request.Term, lastIndex(request), NameOf(send), job.Time(send.At)))
}
