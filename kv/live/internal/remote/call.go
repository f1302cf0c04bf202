package remote

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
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

// Error is the failure of a request.
type Error struct {
	Status kv.Status // the refusal, or Lost if the client gave up
	Maybe  bool
	Cause  error
}

// Error states the cause, and whether the operation may have taken effect.
func (e *Error) Error() string {
	if e.Maybe {
		return fmt.Sprintf("%v; %v", e.Cause, kv.ErrMaybe)
	}
	return fmt.Sprintf("%v; the operation had no effect", e.Cause)
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Cause }

// Is matches kv.ErrMaybe if the operation may have taken effect.
func (e *Error) Is(target error) bool { return e.Maybe && target == kv.ErrMaybe }

// event is a response, a new connection or a failed one.
type event struct {
	from      *endpoint
	response  wire.Response
	connected bool
	err       error
}

// driver is the reusable part of a call.
type driver struct {
	machine    kv.Client
	out        kv.ClientEffects
	timer      *time.Timer
	events     chan event
	unanswered map[*endpoint]sentTry
}

type sentTry struct {
	conn *wire.Conn
	time time.Time
}

func newDriver() any {
	return &driver{machine: client.New(), timer: time.NewTimer(time.Hour), events: make(chan event, 8), unanswered: map[*endpoint]sentTry{}}
}

// call drives a client machine for one request. The machine chooses the servers and the
// times of the tries.
type call struct {
	*driver
	ctx     context.Context // of the caller
	client  *Client
	request wire.Request
	try     *kv.Request // the machine's last request
	target  *endpoint   // its receiver; written under Client.mu
	known   int         // number of endpoints that the machine knows
	failed  []*endpoint
	// open counts the tries that left and were not refused. Each may take effect.
	open            int
	refusal, broken error // the last ones, for the message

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
	k := &call{driver: c.drivers.Get().(*driver), ctx: ctx, client: c, request: r}
	c.mu.Lock()
	c.tag++
	k.request.Tag, c.calls[c.tag] = c.tag, k
	// The machine with ID n begins at the nth server.
	start := &kv.ClientStart{ID: kv.ClientID(c.leader.Load()), Servers: c.numbers, Timing: timing}
	c.mu.Unlock()
	defer k.release()
	start.Timing.Timeout += time.Duration(r.Size()) * timePerByte
	if r.Kind == kv.Get {
		binary.BigEndian.PutUint64(k.request.Session[:], c.name)
		binary.BigEndian.PutUint64(k.request.Session[8:], k.request.Tag)
	}
	k.known = len(start.Servers)
	k.step(start)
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
			if k.unanswered[k.target].conn != nil && k.awaitsTransfer() {
				k.timer.Reset(timing.Timeout)
			} else {
				k.retry(&kv.ClientTimerFired{})
			}
		case ev := <-k.events:
			if done, err := k.handle(&ev); done {
				return ev.response, err
			}
		}
	}
}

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

func (k *call) handle(ev *event) (done bool, err error) {
	switch {
	case !ev.connected && ev.err == nil:
		return k.response(ev.from, &ev.response)
	case ev.from != k.target:
	case ev.connected:
		k.send(k.target.number)
	case slices.Contains(k.failed, ev.from):
		// Back off: followers name a dead leader until the next election.
		k.refuse(ev.from, kv.NotLeader, raft.None)
	default:
		k.failed, k.broken = append(k.failed, ev.from), ev.err
		k.retry(&kv.ClientTimerFired{})
	}
	return false, nil
}

func (k *call) response(from *endpoint, r *wire.Response) (done bool, err error) {
	c, hint := k.client, raft.None
	delete(k.unanswered, from)
	switch r.Status {
	case kv.OK:
		c.leader.Store(uint32(from.number))
		return true, nil
	case kv.Lost:
		k.refusal = fmt.Errorf("%s does not know the result", from.address)
	case kv.Busy:
		if !k.changesMembership() { // a membership change advances with each try
			k.open--
		}
		k.refusal = fmt.Errorf("%s: %s", from.address, r.Value)
	case kv.NotLeader:
		k.open--
		if len(r.Value) == 0 {
			k.refusal = fmt.Errorf("%s knows no leader; a majority of the servers must be running and connected", from.address)
			break
		}
		c.mu.Lock()
		if e := c.learn(r.Leader, string(r.Value)); e != nil {
			hint = e.number
		}
		c.mu.Unlock()
	default:
		switch {
		case r.Status == wire.Invalid && k.changesMembership():
			// A confirmed leader has found the change impossible, so unanswered tries did not make it.
			k.open = 0
		case r.Status != wire.Superseded: // such a request may have taken effect before
			k.open--
		}
		reason := string(r.Value)
		if strings.HasSuffix(reason, wire.UnknownKind) {
			unknown := k.request.Kind.String()
			if k.request.Condition != "" {
				unknown = "conditional writes"
			}
			reason = fmt.Sprintf("the leader at %s does not know %s: it needs a newer version of raftarium", from.address, unknown)
		}
		return true, k.fail(r.Status, errors.New(reason))
	}
	k.refuse(from, r.Status, hint)
	return false, nil
}

func (k *call) changesMembership() bool {
	return k.request.Kind == wire.AddMember || k.request.Kind == wire.RemoveMember
}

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

// send sends the current try, or lets it wait for a connection.
func (k *call) send(to raft.ID) {
	c := k.client
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.endpoints[to-1]
	k.target = e
	if e.conn != nil {
		e.conn.Shared.Store(len(c.calls) > 1)
	}
	last := k.unanswered[e]
	if last.conn == k.upload.conn && k.upload.advanced.After(last.time) {
		last.time = k.upload.advanced
	}
	switch {
	case e.conn == nil || c.ctx.Err() != nil:
		c.open(e)
	case e.conn == last.conn && time.Since(last.time) < resendInterval:
	case e.conn.Send(&k.request):
		k.unanswered[e] = sentTry{e.conn, time.Now()}
		k.open++
		k.tries++
		e.sent++
		k.upload = upload{conn: e.conn, position: e.sent}
	}
}

// endedContext is the error of a context, with the text of its cause.
type endedContext struct{ cause, err error }

// Error returns the text of the cause.
func (e endedContext) Error() string { return e.cause.Error() }

// Unwrap lets errors.Is find both errors.
func (e endedContext) Unwrap() []error { return []error{e.cause, e.err} }

func contextError(ctx context.Context) error { return endedContext{context.Cause(ctx), ctx.Err()} }

func (k *call) giveUp(cause error) error {
	switch {
	case k.refusal != nil:
		cause = fmt.Errorf("%w (%v)", cause, k.refusal)
	case k.broken != nil && k.open == 0:
		cause = fmt.Errorf("%w (%v)", cause, k.broken)
	case k.target != nil:
		cause = fmt.Errorf("%w (no reply from %s)", cause, k.target.address)
	}
	if k.target != nil {
		// Otherwise calls with short deadlines would all wait for the same silent server.
		k.client.leader.CompareAndSwap(uint32(k.target.number), uint32(int(k.target.number)%k.known+1))
	}
	return k.fail(kv.Lost, cause)
}

func (k *call) fail(status kv.Status, cause error) error {
	kind := k.request.Kind
	return &Error{Status: status, Cause: cause, Maybe: k.open > 0 && kind != kv.Get && kind != kv.Register}
}
