package remote

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/kv/client"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// event is the news from the goroutine of an endpoint to a call.
type event struct {
	kind     eventKind
	from     *endpoint
	response wire.Response // if it has responded
	err      error         // if it has disconnected
}

type eventKind uint8

const (
	responded eventKind = iota
	connected
	disconnected // or the dial has failed
)

// call sends one request until a server answers it. All methods in this file but notify run on the goroutine of
// Call. For example, with a follower S1 and a leader S2:
//
//	event           the schedule says   the call
//	(start)         try S1              opens a connection
//	connected                           sends to S1
//	NotLeader, S2   try S2              sends to S2
//	OK                                  returns the response
type call struct {
	// A later call reuses the memory of these.
	schedule   schedule
	events     chan event
	unanswered map[*endpoint]activity // the last try at each endpoint, until that responds

	ctx     context.Context // of the caller
	client  *Client
	request *wire.Request // never reused: it may still be in the queue of a connection after the call
	target  *endpoint     // of the current try; written under Client.mu
	failed  []*endpoint   // those that have disconnected during this call

	// inDoubt counts the tries that may take effect. Each try adds 1 when it leaves, and settleDoubt
	// subtracts it if its response rules an effect out. If S1 stays silent and S2 refuses, it is 1, so
	// an error of the call says "maybe".
	inDoubt int
	// For the text of an error: the last refusal of a server, and the last error of a connection.
	lastRefusal, lastFailure error
	redirect                 redirect // in the last response, if that named a leader

	// The goroutines of endpoints note the progress of slow transfers here, so Client.mu guards these fields.
	upload   upload
	download activity // of a slow response from the target; the call's own is that one, or may wait behind it
}

// redirect is a follower's response that names the leader.
type redirect struct {
	from   *endpoint
	leader raft.ID // the number of the leader's endpoint, or None
}

// notify drops an event if too many wait. The call then times out and retries.
func (k *call) notify(ev event) {
	select {
	case k.events <- ev:
	default:
	}
}

// Call sends a request until the leader answers it or ctx ends. Its error is an *Error.
func (c *Client) Call(ctx context.Context, r wire.Request) (wire.Response, error) {
	if err := r.Check(); err != nil {
		return wire.Response{}, &Error{Status: wire.Invalid, Cause: err}
	}
	k := c.beginCall(ctx, r)
	defer c.release(k)

	for {
		select {
		case <-ctx.Done():
			return wire.Response{}, k.giveUp(contextError(ctx))
		case <-c.ctx.Done():
			return wire.Response{}, k.fail(kv.Lost, errClosed)
		case <-k.schedule.timer.C:
			k.handleTimeout()
		case ev := <-k.events:
			if ev.kind != responded {
				k.handleConnection(&ev)
			} else if done, err := k.handleResponse(ev.from, &ev.response); done {
				return ev.response, err
			}
		}
	}
}

func emptyCall() any {
	s := schedule{machine: client.New(), timer: time.NewTimer(time.Hour)}
	return &call{schedule: s, events: make(chan event, 8), unanswered: map[*endpoint]activity{}}
}

// beginCall registers a call under a new tag, and starts its first try. The caller must release it.
func (c *Client) beginCall(ctx context.Context, r wire.Request) *call {
	k := c.emptyCalls.Get().(*call)
	k.ctx, k.client = ctx, c
	k.request = &r
	c.mu.Lock()
	c.tag++
	r.Tag = c.tag
	c.calls[c.tag] = k
	endpoints, first := c.numbers, c.leader.Load()
	c.mu.Unlock()

	if r.Kind == kv.Get { // in place of a session, its tries share a unique name
		binary.BigEndian.PutUint64(r.Session[:], c.name)
		binary.BigEndian.PutUint64(r.Session[8:], r.Tag)
	}
	if ctx.Err() == nil {
		k.send(k.schedule.begin(endpoints, first, r.Size()))
	}
	return k
}

// release unregisters the call, so that it gets no more events, and then empties it for reuse.
func (c *Client) release(k *call) {
	c.mu.Lock()
	delete(c.calls, k.request.Tag)
	c.mu.Unlock()
	k.schedule.timer.Stop()
	clear(k.unanswered)
	for len(k.events) > 0 {
		<-k.events
	}
	*k = call{schedule: k.schedule, events: k.events, unanswered: k.unanswered}
	c.emptyCalls.Put(k)
}

func (k *call) handleTimeout() {
	if _, sent := k.unanswered[k.target]; sent && k.awaitsTransfer() {
		k.schedule.timer.Reset(timing.Timeout)
	} else {
		k.send(k.schedule.timedOut(k.client.allNumbers()))
	}
}

func (k *call) handleConnection(ev *event) {
	switch {
	case ev.from != k.target: // the call has moved on
	case ev.kind == connected:
		k.send(k.target.number)
	case slices.Contains(k.failed, ev.from):
		// Back off: followers name a dead leader until the next election.
		k.send(k.schedule.refused(k.client.allNumbers(), ev.from.number, kv.NotLeader, raft.None))
	default: // its first failure counts as a timeout
		k.failed = append(k.failed, ev.from)
		k.lastFailure = fmt.Errorf("%w%s", ev.err, ev.from.origin())
		k.send(k.schedule.timedOut(k.client.allNumbers()))
	}
}

// handleResponse ends the call after a success or a final refusal. Otherwise it lets the schedule try again.
func (k *call) handleResponse(from *endpoint, r *wire.Response) (done bool, err error) {
	delete(k.unanswered, from)
	k.settleDoubt(r.Status)

	k.redirect = redirect{from: from}
	switch r.Status {
	case kv.OK:
		k.client.leader.Store(uint32(from.number))
		return true, nil
	case kv.Lost:
		k.lastRefusal = fmt.Errorf("%s does not know the result", from.address)
	case kv.Busy:
		k.lastRefusal = fmt.Errorf("%s: %s", from.address, r.Value)
	case kv.NotLeader:
		if len(r.Value) > 0 {
			k.redirect.leader = k.client.learnLeader(r.Leader, string(r.Value))
		} else {
			k.lastRefusal = fmt.Errorf("%s knows no leader; a majority of the servers must be running and connected", from.address)
		}
	default:
		return true, k.fail(r.Status, k.explain(from, r))
	}
	k.send(k.schedule.refused(k.client.allNumbers(), from.number, r.Status, k.redirect.leader))
	return false, nil
}

// settleDoubt updates inDoubt for the response to one try.
func (k *call) settleDoubt(status kv.Status) {
	changesMembership := k.request.Kind == wire.AddMember || k.request.Kind == wire.RemoveMember
	switch {
	case status == kv.OK, status == kv.Lost, status == wire.Superseded:
	// The request has taken effect, or may have.
	case changesMembership && status == kv.Busy:
	// A membership change advances with each try.
	case changesMembership && status == wire.Invalid:
		// A confirmed leader has found the change impossible, so unanswered tries did not make it.
		k.inDoubt = 0
	default:
		k.inDoubt--
	}
}

// send makes an endpoint the target, and sends the request there. It sends nothing while there is no connection,
// or while an earlier try may still be answered. Only a try that leaves adds to inDoubt.
func (k *call) send(to raft.ID) {
	if to == raft.None { // the schedule waits
		return
	}
	c := k.client
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.endpoints[to-1]
	k.target = e
	if e.conn == nil || c.ctx.Err() != nil {
		c.open(e) // the event connected repeats this call
		return
	}
	e.conn.Shared.Store(len(c.calls) > 1)
	if k.sentRecently(e) {
		return
	}
	if queued := e.conn.Send(k.request); queued { // otherwise the try times out
		k.unanswered[e] = activity{e.conn, time.Now()}
		k.inDoubt++
		e.sent++
		k.upload = upload{activity: activity{conn: e.conn}, position: e.sent, try: k.upload.try + 1}
	}
}
