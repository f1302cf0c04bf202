// Package client implements the client of the key-value service. It has one or more
// operations outstanding, guesses the leader, and retries until a reply arrives (section
// 8; dissertation 6.2 and 6.3). Its window is the number of operations that may be
// outstanding. A driver, simulated or real, carries its messages and runs its timers.
package client

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

// Implementation returns the client of this package, for use by a driver.
func Implementation() kv.ClientImplementation {
	return kv.ClientImplementation{Name: "raftarium", New: New, Rules: Rules()}
}

// New returns a client that has not been started.
func New() kv.Client { return new(machine) }

type machine struct {
	id      kv.ClientID
	servers []raft.ID // immutable, because clones share it
	timing  kv.ClientTiming
	rules   raft.RuleSet

	seq        uint64 // last sequence number used, 0 before the first
	leaderPos  int    // position of the supposed leader in servers
	firstCall  call   // the first operation of the window
	otherCalls []call // the others, if the window is larger than 1

	// Registered sessions:
	needsSession bool
	nonce        string
	session      raft.Index // 0 if there is none
	registration call       // outstanding during a registration
}

// call is an operation with its retry state. Each has its own timer.
type call struct {
	outstanding   bool
	backingOff    bool // waits before a retry after a refusal; otherwise waits for a reply, if it was sent
	leaderBusy    bool // the refusal had the status Busy
	op            kv.Op
	seq           uint64     // sequence number of op
	session       raft.Index // session of the requests
	try           uint32     // number of requests; 0 while it waits for a session
	receiver      raft.ID    // receiver of the last request
	redirects     int        // hints followed since the last wait
	busyRefusals  int        // consecutive refusals with the status Busy
	failedServers []raft.ID  // servers that gave no result or new hint in this round; immutable
}

// maxRedirects is the maximum number of hints that a client follows without a pause. Without
// it, two servers that name each other as leader would keep a client busy at the speed of
// the network.
const maxRedirects = 3

// Step handles one event. See [kv.Client].
func (c *machine) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		c.start(ev)
	case *kv.Invoke:
		c.invoke(ev.Op, out)
	case *kv.ClientDeliver:
		c.handleReply(ev.From, ev.Reply, out)
	case *kv.ClientTimerFired:
		if k := c.callOfTimer(ev.Key); k != nil && k.outstanding && k.try > 0 {
			c.timerFired(k, out)
		}
	case *kv.SetServers:
		c.setServers(ev.Servers)
	case *kv.SetRules:
		c.rules = table.Without(ev.Without)
	}
}

// start resets the machine.
func (c *machine) start(ev *kv.ClientStart) {
	*c = machine{
		id: ev.ID, servers: slices.Clone(ev.Servers), timing: ev.Timing, rules: table.Without(ev.Without),
		needsSession: ev.Sessions, nonce: ev.Nonce,
	}
	if ev.Window > 1 {
		c.otherCalls = make([]call, ev.Window-1)
	}
	// Different clients start at different servers, so that not all of them begin at a
	// crashed one.
	if n := len(c.servers); n > 0 && c.id > 0 {
		c.leaderPos = int((uint64(c.id) - 1) % uint64(n))
	}
}

// setServers replaces the list of servers. The supposed leader stays the same if it is still in
// the list. Otherwise the next server takes its place.
func (c *machine) setServers(servers []raft.ID) {
	guess := raft.None
	if c.leaderPos < len(c.servers) {
		guess = c.servers[c.leaderPos]
	}
	c.servers = slices.Clone(servers)
	c.leaderPos, _ = slices.BinarySearch(c.servers, guess)
	if c.leaderPos == len(c.servers) {
		c.leaderPos = 0
	}
}

// callOfTimer returns the call with this timer key, or nil.
func (c *machine) callOfTimer(key int) *call {
	switch {
	case key == 0:
		return &c.firstCall
	case key > 0 && key <= len(c.otherCalls):
		return &c.otherCalls[key-1]
	case key == len(c.otherCalls)+1:
		return &c.registration
	}
	return nil
}

// timerKey returns the timer key of a call.
func (c *machine) timerKey(k *call) int {
	for i := range c.otherCalls {
		if k == &c.otherCalls[i] {
			return i + 1
		}
	}
	if k == &c.registration {
		return len(c.otherCalls) + 1
	}
	return 0
}

// invoke starts an operation if the window has room.
func (c *machine) invoke(op kv.Op, out *kv.ClientEffects) {
	k := &c.firstCall
	for i := 0; k.outstanding; i++ {
		if i == len(c.otherCalls) {
			return
		}
		k = &c.otherCalls[i]
	}
	if c.needsSession && c.session == 0 {
		c.startRegistration(out)
	}
	c.seq++
	k.outstanding, k.op, k.seq, k.try, k.redirects, k.busyRefusals = true, op, c.seq, 0, 0, 0 // endCall has reset the flags
	c.sendFirst(k, out)
}

// startRegistration registers a session, unless a registration is outstanding.
func (c *machine) startRegistration(out *kv.ClientEffects) {
	if !c.registration.outstanding {
		c.seq++
		c.registration = call{outstanding: true, op: kv.Op{Kind: kv.Register, Value: c.nonce}, seq: c.seq}
		c.send(&c.registration, out)
	}
}

// sendFirst sends the first request of an operation, or lets it wait for a session.
func (c *machine) sendFirst(k *call, out *kv.ClientEffects) {
	k.session = c.session
	waitsForSession := c.needsSession && c.session == 0
	if !waitsForSession {
		c.send(k, out)
	}
}

// timerFired handles a timeout, or the end of the wait after a refusal.
func (c *machine) timerFired(k *call, out *kv.ClientEffects) {
	k.redirects = 0
	// A Busy server is the leader. The client asks it again, until the wait has reached
	// the timeout.
	if !k.backingOff || !k.leaderBusy || c.backoff(k) >= c.timing.Timeout {
		k.busyRefusals = 0
		c.chooseNextServer(k)
	}
	c.retry(k, out)
}

// send sends a request to the supposed leader.
func (c *machine) send(k *call, out *kv.ClientEffects) {
	k.try++
	k.backingOff, k.leaderBusy = false, false
	if len(c.servers) > 0 {
		k.receiver = c.servers[c.leaderPos]
		r := out.NewRequest(k.receiver)
		r.Client, r.Seq, r.Session, r.Lowest, r.Try = c.id, k.seq, k.session, c.lowestOutstanding(k), k.try
		r.Op = k.op
	}
	c.setTimer(k, c.timing.Timeout, out)
}

// lowestOutstanding returns the lowest sequence number that the client waits for. All lower
// operations are finished. With a window of 1, the result is 0, which stands for the
// number of the request.
func (c *machine) lowestOutstanding(k *call) uint64 {
	if len(c.otherCalls) == 0 {
		return 0
	}
	lowest := k.seq
	if c.firstCall.outstanding {
		lowest = min(lowest, c.firstCall.seq)
	}
	for i := range c.otherCalls {
		if m := &c.otherCalls[i]; m.outstanding {
			lowest = min(lowest, m.seq)
		}
	}
	return lowest
}

// retry sends the next request for an operation, with the same sequence number.
func (c *machine) retry(k *call, out *kv.ClientEffects) {
	if !c.rules.On(oneSequenceNumber) {
		c.seq++
		k.seq = c.seq
	}
	c.send(k, out)
}

// setTimer sets a call's timer to a random duration from d to 5/4 d, so that clients that
// were refused together do not retry together.
func (c *machine) setTimer(k *call, d time.Duration, out *kv.ClientEffects) {
	out.Timers = append(out.Timers, kv.ClientTimer{Key: c.timerKey(k), Min: d, Max: d + d/4})
}

// chooseNextServer chooses the supposed leader after a timeout or a refusal: the next server that
// has not failed this call yet. After the last one, a new round starts. So hints that lead
// back to a deposed leader cannot keep the client from any server: a round has at most
// maxRedirects+1 requests for each server, apart from retries at a Busy leader.
func (c *machine) chooseNextServer(k *call) {
	if !c.rules.On(retryElsewhere) {
		return
	}
	k.markFailed()
	if !c.skipServers(k.failedServers) {
		k.failedServers = []raft.ID{k.receiver}
		c.skipServers(k.failedServers)
	}
}

// skipServers advances the supposed leader past the given servers. It returns false if there is
// no other server.
func (c *machine) skipServers(ids []raft.ID) bool {
	for range c.servers {
		if !slices.Contains(ids, c.servers[c.leaderPos]) {
			return true
		}
		c.leaderPos = (c.leaderPos + 1) % len(c.servers)
	}
	return false
}

// markFailed adds the receiver of the last request to the failed servers.
func (k *call) markFailed() {
	if at, found := slices.BinarySearch(k.failedServers, k.receiver); !found {
		k.failedServers = slices.Insert(slices.Clip(k.failedServers), at, k.receiver)
	}
}

// callOfReply returns the call that a reply belongs to, or nil.
func (c *machine) callOfReply(r *kv.Reply) *call {
	switch {
	case r.Client != c.id:
		return nil
	case c.firstCall.outstanding && c.firstCall.seq == r.Seq:
		return &c.firstCall
	case c.registration.outstanding && c.registration.seq == r.Seq:
		return &c.registration
	}
	for i := range c.otherCalls {
		if k := &c.otherCalls[i]; k.outstanding && k.seq == r.Seq {
			return k
		}
	}
	return nil
}

// handleReply handles a reply. It accepts results and expired sessions from any server at any
// time, but refusals only from the receiver of the last request.
func (c *machine) handleReply(from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	k := c.callOfReply(r)
	switch {
	case k == nil || k.try == 0:
		return
	case r.Status == kv.OK && k == &c.registration:
		c.registered(from, r, out)
		return
	case r.Status == kv.OK:
		c.finish(k, from, kv.Result{Seq: k.seq, Value: r.Value, Swapped: r.Swapped, Index: r.Index, Tries: k.try}, out)
		return
	case r.Status == kv.Expired && c.needsSession:
		c.expired(k, from, out)
		return
	case k.backingOff || from != k.receiver:
		return
	}
	if r.Status == kv.NotLeader && r.Leader != from && k.redirects < maxRedirects && c.followHint(r.Leader) {
		k.redirects++
		if slices.Contains(k.failedServers, r.Leader) {
			k.markFailed()
		}
		c.retry(k, out)
		return
	}
	k.backingOff, k.leaderBusy = true, r.Status == kv.Busy
	if !k.leaderBusy {
		k.busyRefusals = 0
		c.setTimer(k, c.timing.Backoff, out)
		return
	}
	k.busyRefusals++
	c.setTimer(k, c.backoff(k), out)
}

// backoff returns the delay of a retry after a refusal with the status Busy. The delay
// doubles each time, up to the timeout of a request.
func (c *machine) backoff(k *call) time.Duration {
	return max(min(c.timing.Backoff<<min(max(k.busyRefusals-1, 0), 16), c.timing.Timeout), c.timing.Backoff)
}

// followHint makes the server in a hint the supposed leader. It returns false if the hint is
// useless.
func (c *machine) followHint(leader raft.ID) bool {
	if leader == raft.None || !c.rules.On(leaderHint) {
		return false
	}
	return c.setLeader(leader)
}

// setLeader makes a server the supposed leader. It returns false if the server is not in
// the list.
func (c *machine) setLeader(id raft.ID) bool {
	if c.leaderPos < len(c.servers) && c.servers[c.leaderPos] == id {
		return true
	}
	at, found := slices.BinarySearch(c.servers, id)
	if found {
		c.leaderPos = at
	}
	return found
}

// finish reports the result of an operation. The sender of the reply becomes the supposed
// leader.
func (c *machine) finish(k *call, from raft.ID, r kv.Result, out *kv.ClientEffects) {
	c.endCall(k, from, out)
	out.Done = append(out.Done, r)
}

// endCall ends a call and cancels its timer.
func (c *machine) endCall(k *call, from raft.ID, out *kv.ClientEffects) {
	k.outstanding, k.backingOff, k.leaderBusy, k.failedServers = false, false, false, nil
	c.setLeader(from)
	out.Timers = append(out.Timers, kv.ClientTimer{Key: c.timerKey(k), Cancel: true})
}

// registered records a new session, and starts the operations that waited for it.
func (c *machine) registered(from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	c.endCall(&c.registration, from, out)
	c.session = r.Index
	for key := range len(c.otherCalls) + 1 {
		if k := c.callOfTimer(key); k.outstanding && k.try == 0 {
			c.sendFirst(k, out)
		}
	}
}

// expired handles the end of an operation's session. An earlier request may have taken
// effect, and a retry in another session could execute the operation again. So the client
// gives the operation up and reports this. Other operations of the session continue until
// they receive the same reply. If a new session exists by then, it stays. Otherwise the
// next operation registers one.
func (c *machine) expired(k *call, from raft.ID, out *kv.ClientEffects) {
	if k.session == c.session {
		c.session = 0
	}
	if c.rules.On(giveUpExpired) {
		c.finish(k, from, kv.Result{Seq: k.seq, Tries: k.try, Expired: true}, out)
		return
	}
	if c.session == 0 {
		out.Timers = append(out.Timers, kv.ClientTimer{Key: c.timerKey(k), Cancel: true})
		k.try, k.backingOff, k.leaderBusy = 0, false, false
		c.startRegistration(out)
	} else {
		k.session = c.session
		c.retry(k, out)
	}
}
