package remote

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/kv/client"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// The timeout matters only for a silent server. A failed connection ends a try at once.
var timing = kv.ClientTiming{Timeout: 500 * time.Millisecond, Backoff: 10 * time.Millisecond}

// timePerByte lengthens the timeout of a large value, as for a link of 4 Mbit/s. An early
// retry would send a copy over the same slow links.
const timePerByte = 2 * time.Microsecond

// resendInterval is the least time between two tries on one connection, unless the first
// was answered. TCP loses no request, and a copy would only burden a slow server or link.
const resendInterval = 5 * time.Second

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

// driver is the reusable part of a call.
type driver struct {
	machine    kv.Client
	out        kv.ClientEffects
	timer      *time.Timer
	events     chan event
	unanswered map[*endpoint]sentTry // the last try at each endpoint, until that responds
}

type sentTry struct {
	conn *wire.Conn
	time time.Time
}

func newDriver() any {
	return &driver{machine: client.New(), timer: time.NewTimer(time.Hour), events: make(chan event, 8), unanswered: map[*endpoint]sentTry{}}
}

// call drives a client machine for one request. The machine chooses the servers and the
// times of the tries. All methods in this file but notify run on the goroutine of Call.
//
// For example, with a follower S1 and a leader S2:
//
//	the machine gets   it asks for   the call
//	Invoke             a try at S1   opens a connection, and sends after the event connected
//	NotLeader, S2      a try at S2   sends, and returns the response OK, which the machine never sees
type call struct {
	*driver
	ctx     context.Context // of the caller
	client  *Client
	request wire.Request
	try     *kv.Request // the machine's last request
	target  *endpoint   // its receiver; written under Client.mu
	known   int         // number of endpoints that the machine knows
	failed  []*endpoint // those that have disconnected during this call

	// inDoubt counts the tries that may take effect. Each try adds 1 when it leaves, and settleDoubt
	// subtracts it if its response rules an effect out. If S1 stays silent and S2 refuses, it is 1, so
	// an error of the call says "maybe".
	inDoubt int
	// For the text of an error: the last refusal of a server, and the last error of a connection.
	lastRefusal, lastFailure error

	// Client.mu guards these fields.
	tries    int // that left
	upload   upload
	download download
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
	k := c.newCall(ctx, r)
	defer k.release()
	if ctx.Err() == nil {
		k.step(&kv.Invoke{Op: kv.Op{Kind: kv.Get}}) // all kinds are retried alike
	}

	for {
		select {
		case <-ctx.Done():
			return wire.Response{}, k.giveUp(contextError(ctx))
		case <-c.ctx.Done():
			return wire.Response{}, k.fail(kv.Lost, errClosed)
		case <-k.timer.C:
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

// newCall registers a call under a new tag, and starts its machine. The caller must release it.
func (c *Client) newCall(ctx context.Context, r wire.Request) *call {
	k := &call{driver: c.drivers.Get().(*driver), ctx: ctx, client: c, request: r}
	c.mu.Lock()
	c.tag++
	k.request.Tag = c.tag
	c.calls[c.tag] = k
	// The machine with ID n begins at the nth server.
	start := &kv.ClientStart{ID: kv.ClientID(c.leader.Load()), Servers: c.numbers, Timing: timing}
	c.mu.Unlock()

	if r.Kind == kv.Get { // in place of a session, its tries share a unique name
		binary.BigEndian.PutUint64(k.request.Session[:], c.name)
		binary.BigEndian.PutUint64(k.request.Session[8:], k.request.Tag)
	}
	start.Timing.Timeout += time.Duration(r.Size()) * timePerByte
	k.known = len(start.Servers)
	k.step(start)
	return k
}

// release unregisters the call, so that it gets no more events, and then empties its driver for reuse.
func (k *call) release() {
	k.client.mu.Lock()
	delete(k.client.calls, k.request.Tag)
	k.client.mu.Unlock()
	k.timer.Stop()
	clear(k.unanswered)
	for len(k.events) > 0 {
		<-k.events
	}
	k.client.drivers.Put(k.driver)
}

func (k *call) handleTimeout() {
	if _, sent := k.unanswered[k.target]; sent && k.awaitsTransfer() {
		k.timer.Reset(timing.Timeout)
	} else {
		k.retry(&kv.ClientTimerFired{})
	}
}

func (k *call) handleConnection(ev *event) {
	switch {
	case ev.from != k.target: // the call has moved on
	case ev.kind == connected:
		k.send(k.target.number)
	case slices.Contains(k.failed, ev.from):
		// Back off: followers name a dead leader until the next election.
		k.refuse(ev.from, kv.NotLeader, raft.None)
	default: // its first failure counts as a timeout
		k.failed = append(k.failed, ev.from)
		k.lastFailure = ev.err
		k.retry(&kv.ClientTimerFired{})
	}
}

// handleResponse ends the call after a success or a final refusal. Otherwise it lets the machine try again.
func (k *call) handleResponse(from *endpoint, r *wire.Response) (done bool, err error) {
	delete(k.unanswered, from)
	k.settleDoubt(r.Status)

	hint := raft.None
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
			hint = k.client.learnLeader(r.Leader, string(r.Value))
		} else {
			k.lastRefusal = fmt.Errorf("%s knows no leader; a majority of the servers must be running and connected", from.address)
		}
	default:
		return true, k.fail(r.Status, k.explain(from, r))
	}
	k.refuse(from, r.Status, hint)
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

// refuse gives the machine a refusal of its last request. hint is the number of the leader's endpoint, or None.
func (k *call) refuse(from *endpoint, status kv.Status, hint raft.ID) {
	k.retry(&kv.ClientDeliver{From: from.number, Reply: &kv.Reply{Client: k.try.Client, Seq: k.try.Seq, Status: status, Leader: hint}})
}

// retry tells the machine about new endpoints, and then about the end of a try.
func (k *call) retry(ev kv.ClientEvent) {
	k.client.mu.Lock()
	numbers := k.client.numbers
	k.client.mu.Unlock()
	if len(numbers) > k.known {
		k.known = len(numbers)
		k.step(&kv.SetServers{Servers: numbers})
	}
	k.step(ev)
}

// step gives the machine an event, and carries out its timers and its tries.
func (k *call) step(ev kv.ClientEvent) {
	k.out.Reset()
	k.machine.Step(ev, &k.out)
	for _, t := range k.out.Timers {
		k.timer.Reset(t.Min + rand.N(t.Max-t.Min+1))
	}
	for _, s := range k.out.Sends {
		k.try = s.Req
		k.send(s.To)
	}
}

// send makes an endpoint the target, and sends the request there. It sends nothing while there is no connection,
// or while an earlier try may still be answered. Only a try that leaves adds to inDoubt.
func (k *call) send(to raft.ID) {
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
	if !k.sentRecently(e) {
		k.transmit(e)
	}
}

// transmit queues the request on the connection of e, and counts the try. The caller holds Client.mu.
func (k *call) transmit(e *endpoint) {
	if queued := e.conn.Send(&k.request); queued { // otherwise the try times out
		k.unanswered[e] = sentTry{e.conn, time.Now()}
		k.inDoubt++
		k.tries++
		e.sent++
		k.upload = upload{conn: e.conn, position: e.sent}
	}
}

// sentRecently reports whether an unanswered try has left or advanced on the present connection of e within
// resendInterval. The caller holds Client.mu.
func (k *call) sentRecently(e *endpoint) bool {
	last := k.unanswered[e]
	if last.conn != e.conn {
		return false
	}
	uploading := k.upload.conn == e.conn && time.Since(k.upload.advanced) < resendInterval
	return uploading || time.Since(last.time) < resendInterval
}
