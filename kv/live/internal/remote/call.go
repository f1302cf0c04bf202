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

// call sends one request until a server answers it. All its methods but notify run on the goroutine of
// Client.Call. For example, with a follower S1 and a leader S2:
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
	pool    *pool
	request *wire.Request // never reused: it may still be in the queue of a connection after the call
	target  *endpoint     // of the current try; written under pool.mu
	failed  []*endpoint   // those that have disconnected during this call

	// inDoubt counts the tries that may take effect. Each try adds 1 when it leaves, and settleDoubt
	// subtracts it if its response rules an effect out. If S1 stays silent and S2 refuses, it is 1, so
	// an error of the call says "maybe".
	inDoubt int
	// For the text of an error: the last refusal of a server, and the last error of a connection.
	lastRefusal, lastFailure error
	redirect                 redirect // in the last response, if that named a leader

	// The goroutines of endpoints note the progress of slow transfers here, so pool.mu guards these fields.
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

func emptyCall() any {
	s := schedule{machine: client.New(), timer: time.NewTimer(time.Hour)}
	return &call{schedule: s, events: make(chan event, 8), unanswered: map[*endpoint]activity{}}
}

func (k *call) handleTimeout() {
	if _, sent := k.unanswered[k.target]; sent && k.awaitsTransfer() {
		k.schedule.timer.Reset(timing.Timeout)
	} else {
		k.send(k.schedule.timedOut(k.pool.allNumbers()))
	}
}

func (k *call) handleConnection(ev *event) {
	switch {
	case ev.from != k.target: // the call has moved on
	case ev.kind == connected:
		k.send(k.target.number)
	case slices.Contains(k.failed, ev.from):
		// Back off: followers name a dead leader until the next election.
		k.send(k.schedule.refused(k.pool.allNumbers(), ev.from.number, kv.NotLeader, raft.None))
	default: // its first failure counts as a timeout
		k.failed = append(k.failed, ev.from)
		k.lastFailure = fmt.Errorf("%w%s", ev.err, ev.from.origin())
		k.send(k.schedule.timedOut(k.pool.allNumbers()))
	}
}

// handleResponse ends the call after a success or a final refusal. Otherwise it lets the schedule try again.
func (k *call) handleResponse(from *endpoint, r *wire.Response) (done bool, err error) {
	delete(k.unanswered, from)
	k.settleDoubt(r.Status)

	k.redirect = redirect{from: from}
	switch r.Status {
	case kv.OK:
		k.pool.leader.Store(uint32(from.number))
		return true, nil
	case kv.Lost:
		k.lastRefusal = fmt.Errorf("%s does not know the result", from.address)
	case kv.Busy:
		k.lastRefusal = fmt.Errorf("%s: %s", from.address, r.Value)
	case kv.NotLeader:
		if len(r.Value) > 0 {
			k.redirect.leader = k.pool.learnLeader(r.Leader, string(r.Value))
		} else {
			k.lastRefusal = fmt.Errorf("%s knows no leader; a majority of the servers must be running and connected", from.address)
		}
	default:
		return true, k.fail(r.Status, k.explain(from, r))
	}
	k.send(k.schedule.refused(k.pool.allNumbers(), from.number, r.Status, k.redirect.leader))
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
	p := k.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	e := p.endpoints[to-1]
	k.target = e
	if e.conn == nil || p.ctx.Err() != nil {
		p.open(e) // the event connected repeats this call
		return
	}
	e.conn.Shared.Store(len(p.calls) > 1)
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

// awaitsTransfer reports whether an unanswered try at the target only waits for a slow link.
func (k *call) awaitsTransfer() bool {
	k.pool.mu.Lock()
	defer k.pool.mu.Unlock()
	return k.upload.within(transferTimeout, k.target.conn) || k.download.within(transferTimeout, k.target.conn)
}

// sentRecently reports whether an unanswered try has left or advanced on the present connection of e within
// resendInterval. The caller holds pool.mu.
func (k *call) sentRecently(e *endpoint) bool {
	last := k.unanswered[e]
	return last.conn == e.conn && (last.within(resendInterval, e.conn) || k.upload.within(resendInterval, e.conn))
}

// giveUp returns the error of a call whose context has ended, with the most useful detail. It also
// lets later calls begin at the next endpoint.
func (k *call) giveUp(cause error) error {
	switch unreachable := k.unreachableLeader(); {
	case unreachable != nil:
		cause = fmt.Errorf("%w (%v)", cause, unreachable)
	case k.lastRefusal != nil:
		cause = fmt.Errorf("%w (%v)", cause, k.lastRefusal)
	case k.lastFailure != nil && k.inDoubt == 0:
		cause = fmt.Errorf("%w (%v)", cause, k.lastFailure)
	case k.target != nil:
		cause = fmt.Errorf("%w (no reply from %s%s)", cause, k.target.address, k.target.origin())
	}
	if k.target != nil {
		// Otherwise calls with short deadlines would all wait for the same silent server.
		next := int(k.target.number)%k.schedule.known + 1 // numbers count from 1
		k.pool.leader.CompareAndSwap(uint32(k.target.number), uint32(next))
	}
	return k.fail(kv.Lost, cause)
}

// unreachableLeader returns an error if the last response named a leader at an address that the user hasn't given,
// and the client has no connection there. This happens behind a forwarded port, because servers know only their own network.
func (k *call) unreachableLeader() error {
	if k.redirect.leader == raft.None {
		return nil
	}
	k.pool.mu.Lock()
	defer k.pool.mu.Unlock()
	leader := k.pool.endpoints[k.redirect.leader-1]
	if leader.given || leader.conn != nil {
		return nil
	}
	failure := cmp.Or(leader.failure, errors.New("it does not reply"))
	return fmt.Errorf("%s says that the leader is at %s, which can't be reached from here: %w. "+
		"If you use a forwarded port, forward one to each server, and list them all in --cluster",
		k.redirect.from.address, leader.address, failure)
}

func (k *call) fail(status kv.Status, cause error) error {
	harmless := k.request.Kind == kv.Get || k.request.Kind == kv.Register
	return &Error{Status: status, Cause: cause, Maybe: k.inDoubt > 0 && !harmless}
}

// explain returns the reason of a final refusal.
func (k *call) explain(from *endpoint, r *wire.Response) error {
	reason := string(r.Value)
	if !strings.HasSuffix(reason, wire.UnknownKind) {
		return errors.New(reason)
	}
	unknown := k.request.Kind.String()
	if k.request.Condition != "" {
		unknown = "conditional writes"
	}
	return fmt.Errorf("the leader at %s does not know %s: it needs a newer version of raftarium", from.address, unknown)
}
