package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/kv/client"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// event is a notification from an endpoint's goroutine to a call.
type event struct {
	kind     eventKind
	from     *endpoint
	response wire.Response // set for responded
	err      error         // set for disconnected
}

type eventKind uint8

const (
	responded eventKind = iota
	connected
	disconnected // also sent when a dial fails
)

// call retries one request until it gets a final response. All its methods except notify run on Client.Call's
// goroutine. For example, with follower S1 and leader S2:
//
//	event           the schedule says   the call
//	(start)         try S1              opens a connection
//	connected                           sends to S1
//	NotLeader, S2   try S2              sends to S2
//	OK                                  returns the response
type call struct {
	// These are reused by later calls.
	schedule   schedule
	events     chan event
	unanswered map[*endpoint]activity // each endpoint's latest attempt, until it responds

	ctx     context.Context // the caller's context
	pool    *pool
	request *wire.Request // never reused, since a connection may still have it queued
	target  *endpoint     // where the current attempt goes; written under pool.mu
	failed  []*endpoint   // endpoints that disconnected during this call

	// inDoubt counts the attempts that may take effect. Sending increments it, and updateInDoubt decrements it when a
	// response rules out any effect. If S1 stays silent and S2 refuses, it is 1, so the call's error says "maybe".
	inDoubt int
	// The last server refusal and connection error, kept for error messages.
	lastRefusal, lastFailure error
	redirect                 redirect // set if the last response named a leader

	// Endpoint goroutines record the progress of slow transfers here, under pool.mu.
	upload   upload
	download activity // a slow response from the target, either ours or one that may be ahead of ours
}

// redirect is a follower's response that names the leader.
type redirect struct {
	from   *endpoint
	leader raft.ID // the leader's endpoint number, or None
}

// notify queues ev, or drops it if the queue is full. The call then times out and retries.
func (c *call) notify(ev event) {
	select {
	case c.events <- ev:
	default:
	}
}

func emptyCall() any {
	s := schedule{machine: client.New(), timer: time.NewTimer(time.Hour)}
	return &call{schedule: s, events: make(chan event, 8), unanswered: map[*endpoint]activity{}}
}

func (c *call) handleTimeout() {
	if _, sent := c.unanswered[c.target]; sent && c.awaitsTransfer() {
		c.schedule.timer.Reset(timing.Timeout)
	} else {
		c.send(c.schedule.timedOut(c.pool.allNumbers()))
	}
}

func (c *call) handleConnection(ev *event) {
	switch {
	case ev.from != c.target: // the call has moved on
	case ev.kind == connected:
		c.send(c.target.number)
	case slices.Contains(c.failed, ev.from):
		// Back off, since followers keep redirecting to a dead leader until the next election.
		c.send(c.schedule.refused(c.pool.allNumbers(), ev.from.number, kv.NotLeader, raft.None))
	default: // treat an endpoint's first failure as a timeout
		c.failed = append(c.failed, ev.from)
		c.lastFailure = fmt.Errorf("%w%s", ev.err, ev.from.origin())
		c.send(c.schedule.timedOut(c.pool.allNumbers()))
	}
}

// handleResponse ends the call on success or a final refusal. Otherwise it schedules a retry.
func (c *call) handleResponse(from *endpoint, r *wire.Response) (done bool, err error) {
	delete(c.unanswered, from)
	c.updateInDoubt(r.Status)

	c.redirect = redirect{from: from}
	switch r.Status {
	case kv.OK:
		c.pool.leader.Store(uint32(from.number))
		return true, nil
	case kv.Lost:
		c.lastRefusal = fmt.Errorf("%s does not know the result", from.address)
	case kv.Busy:
		c.lastRefusal = fmt.Errorf("%s: %s", from.address, r.Value)
	case kv.NotLeader:
		if len(r.Value) > 0 {
			c.redirect.leader = c.pool.learnLeader(r.Leader, string(r.Value))
		} else {
			c.lastRefusal = fmt.Errorf("%s doesn't know of a leader; a majority of the servers must be running and connected", from.address)
		}
	default:
		return true, c.fail(r.Status, c.refusalError(from, r))
	}
	c.send(c.schedule.refused(c.pool.allNumbers(), from.number, r.Status, c.redirect.leader))
	return false, nil
}

func (c *call) updateInDoubt(status kv.Status) {
	changesMembership := c.request.Kind == wire.AddMember || c.request.Kind == wire.RemoveMember
	switch {
	case status == kv.OK, status == kv.Lost, status == wire.Superseded:
	// The request has taken effect, or may have.
	case changesMembership && status == kv.Busy:
	// A membership change advances with each attempt.
	case changesMembership && status == wire.Invalid:
		// A confirmed leader says that the change is impossible, so no earlier attempt can have made it.
		c.inDoubt = 0
	default:
		c.inDoubt--
	}
}

// send targets the given endpoint and sends it the request, unless it isn't connected or may still reply to an earlier
// attempt. Only attempts that are actually sent count towards inDoubt.
func (c *call) send(to raft.ID) {
	if to == raft.None { // the schedule says to wait
		return
	}
	p := c.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	e := p.endpoints[to-1]
	c.target = e
	if e.conn == nil || p.ctx.Err() != nil {
		p.open(e) // the connected event triggers send again
		return
	}
	e.conn.Shared.Store(len(p.calls) > 1)
	if c.sentRecently(e) {
		return
	}
	if queued := e.conn.Send(c.request); queued { // otherwise the attempt times out
		c.unanswered[e] = activity{e.conn, time.Now()}
		c.inDoubt++
		e.sent++
		c.upload = upload{activity: activity{conn: e.conn}, position: e.sent, attempt: c.upload.attempt + 1}
	}
}

// awaitsTransfer reports whether the current attempt is merely held up by a slow link.
func (c *call) awaitsTransfer() bool {
	c.pool.mu.Lock()
	defer c.pool.mu.Unlock()
	return c.upload.within(transferTimeout, c.target.conn) || c.download.within(transferTimeout, c.target.conn)
}

// sentRecently reports whether an outstanding attempt was sent or made progress on e's current connection within
// resendInterval. The caller must hold pool.mu.
func (c *call) sentRecently(e *endpoint) bool {
	last := c.unanswered[e]
	return last.conn == e.conn && (last.within(resendInterval, e.conn) || c.upload.within(resendInterval, e.conn))
}

// giveUp builds the most helpful error for a call whose context is done. It also makes later calls start at the next
// endpoint.
func (c *call) giveUp(cause error) error {
	switch unreachable := c.unreachableLeader(); {
	case unreachable != nil:
		cause = fmt.Errorf("%w (%v)", cause, unreachable)
	case c.lastRefusal != nil:
		cause = fmt.Errorf("%w (%v)", cause, c.lastRefusal)
	case c.lastFailure != nil && c.inDoubt == 0:
		cause = fmt.Errorf("%w (%v)", cause, c.lastFailure)
	case c.target != nil:
		cause = fmt.Errorf("%w (no reply from %s%s)", cause, c.target.address, c.target.origin())
	}
	if c.target != nil {
		// Otherwise calls with short deadlines would all wait for the same silent server.
		next := int(c.target.number)%c.schedule.known + 1 // endpoint numbers are 1-based
		c.pool.leader.CompareAndSwap(uint32(c.target.number), uint32(next))
	}
	return c.fail(kv.Lost, cause)
}

// unreachableLeader returns an error if the last response named a leader at an address that the user hasn't given,
// and the client has no connection there. This happens behind a forwarded port, because servers know only their own network.
func (c *call) unreachableLeader() error {
	if c.redirect.leader == raft.None {
		return nil
	}
	c.pool.mu.Lock()
	defer c.pool.mu.Unlock()
	leader := c.pool.endpoints[c.redirect.leader-1]
	if leader.userSupplied || leader.conn != nil {
		return nil
	}
	failure := cmp.Or(leader.failure, errors.New("it does not reply"))
	return fmt.Errorf("%s says that the leader is at %s, which can't be reached from here: %w. "+
		"If you use a forwarded port, forward one to each server, and list them all in --cluster",
		c.redirect.from.address, leader.address, failure)
}

func (c *call) fail(status kv.Status, cause error) error {
	harmless := c.request.Kind == kv.Get || c.request.Kind == kv.Register
	return &Error{Status: status, Cause: cause, Maybe: c.inDoubt > 0 && !harmless}
}

// refusalError converts a final refusal into an error.
func (c *call) refusalError(from *endpoint, r *wire.Response) error {
	reason := string(r.Value)
	if !strings.HasSuffix(reason, wire.UnknownKind) {
		return errors.New(reason)
	}
	unknown := c.request.Kind.String()
	if c.request.Condition != "" {
		unknown = "conditional writes"
	}
	return fmt.Errorf("the leader at %s does not support %s: it needs a newer version of raftarium", from.address, unknown)
}
