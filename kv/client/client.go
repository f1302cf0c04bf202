// Package client implements the client of the key-value service. It has one or more
// operations outstanding, guesses the leader, and retries until a reply arrives (section
// 8; dissertation 6.2 and 6.3).
package client

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

// Implementation returns the client of this package, for use by a driver.
func Implementation() kv.ClientImplementation {
	return kv.ClientImplementation{Name: "raftarium", New: New, Rules: Rules(), CompareAndSwap: true}
}

// New returns a client that has not been started.
func New() kv.Client { return new(machine) }

type machine struct {
	id      kv.ClientID
	servers []raft.ID // immutable, because clones share it
	timing  kv.ClientTiming
	rules   raft.RuleSet

	seq   uint64 // last sequence number used, 0 before the first
	guess int    // position of the supposed leader in servers
	first call   // the first operation of the window
	more  []call // the others, if the window is larger than 1

	// Registered sessions:
	registers bool
	nonce     string
	session   raft.Index // 0 if there is none
	register  call       // busy during a registration
}

// call is an operation with its retry state. Each has its own timer.
type call struct {
	busy    bool
	resting bool // waits before a retry after a refusal; otherwise waits for a reply, if busy and sent
	refused bool // the refusal had the status Busy
	op      kv.Op
	seq     uint64     // sequence number of op
	session raft.Index // session of the requests
	try     uint32     // number of requests; 0 while it waits for a session
	asked   raft.ID    // receiver of the last request
	hops    int        // hints followed since the last wait
	rests   int        // consecutive refusals with the status Busy
	failed  []raft.ID  // servers that gave no result or new hint in this round; immutable
}

// maxHops is the maximum number of hints that a client follows without a pause. Without
// it, two servers that name each other as leader would keep a client busy at the speed of
// the network.
const maxHops = 3

// Step handles one event. See [kv.Client].
func (c *machine) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		c.start(ev)
	case *kv.Invoke:
		c.invoke(ev.Op, out)
	case *kv.ClientDeliver:
		c.reply(ev.From, ev.Reply, out)
	case *kv.ClientTimerFired:
		if k := c.call(ev.Key); k != nil && k.busy && k.try > 0 {
			c.fired(k, out)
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
		registers: ev.Sessions, nonce: ev.Nonce,
	}
	if ev.Window > 1 {
		c.more = make([]call, ev.Window-1)
	}
	// Different clients start at different servers, so that not all of them begin at a
	// crashed one.
	if n := len(c.servers); n > 0 && c.id > 0 {
		c.guess = int((uint64(c.id) - 1) % uint64(n))
	}
}

// setServers replaces the list of servers. The supposed leader stays the same if it is still in
// the list. Otherwise the next server takes its place.
func (c *machine) setServers(servers []raft.ID) {
	guess := raft.None
	if c.guess < len(c.servers) {
		guess = c.servers[c.guess]
	}
	c.servers = slices.Clone(servers)
	c.guess, _ = slices.BinarySearch(c.servers, guess)
	if c.guess == len(c.servers) {
		c.guess = 0
	}
}

// call returns the call with this timer key, or nil.
func (c *machine) call(key int) *call {
	switch {
	case key == 0:
		return &c.first
	case key > 0 && key <= len(c.more):
		return &c.more[key-1]
	case key == len(c.more)+1:
		return &c.register
	}
	return nil
}

// key returns the timer key of a call.
func (c *machine) key(k *call) int {
	for i := range c.more {
		if k == &c.more[i] {
			return i + 1
		}
	}
	if k == &c.register {
		return len(c.more) + 1
	}
	return 0
}

// invoke starts an operation if the window has room.
func (c *machine) invoke(op kv.Op, out *kv.ClientEffects) {
	k := &c.first
	for i := 0; k.busy; i++ {
		if i == len(c.more) {
			return
		}
		k = &c.more[i]
	}
	if c.registers && c.session == 0 {
		c.startRegistration(out)
	}
	c.seq++
	k.busy, k.op, k.seq, k.try, k.hops, k.rests = true, op, c.seq, 0, 0, 0 // endCall has reset the flags
	c.begin(k, out)
}

// startRegistration registers a session, unless a registration is outstanding.
func (c *machine) startRegistration(out *kv.ClientEffects) {
	if !c.register.busy {
		c.seq++
		c.register = call{busy: true, op: kv.Op{Kind: kv.Register, Value: c.nonce}, seq: c.seq}
		c.send(&c.register, out)
	}
}

// begin sends the first request of an operation, or lets it wait for a session.
func (c *machine) begin(k *call, out *kv.ClientEffects) {
	if k.session = c.session; !c.registers || c.session != 0 {
		c.send(k, out)
	}
}

// fired handles a timeout, or the end of the wait after a refusal.
func (c *machine) fired(k *call, out *kv.ClientEffects) {
	k.hops = 0
	// A Busy server is the leader. The client asks it again, until the wait has reached
	// the timeout.
	if !k.resting || !k.refused || c.backoff(k) >= c.timing.Timeout {
		k.rests = 0
		c.moveOn(k)
	}
	c.retry(k, out)
}

// send sends a request to the supposed leader.
func (c *machine) send(k *call, out *kv.ClientEffects) {
	k.try++
	k.resting, k.refused = false, false
	if len(c.servers) > 0 {
		k.asked = c.servers[c.guess]
		r := out.NewRequest(k.asked)
		r.Client, r.Seq, r.Session, r.Lowest, r.Try = c.id, k.seq, k.session, c.lowest(k), k.try
		r.Op = k.op
	}
	c.wait(k, c.timing.Timeout, out)
}

// lowest returns the lowest sequence number that the client waits for. All lower
// operations are finished. With a window of 1, the result is 0, which stands for the
// number of the request.
func (c *machine) lowest(k *call) uint64 {
	if len(c.more) == 0 {
		return 0
	}
	lowest := k.seq
	if c.first.busy {
		lowest = min(lowest, c.first.seq)
	}
	for i := range c.more {
		if m := &c.more[i]; m.busy {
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

// wait sets a call's timer to a random duration from d to 5/4 d, so that clients that
// were refused together do not retry together.
func (c *machine) wait(k *call, d time.Duration, out *kv.ClientEffects) {
	out.Timers = append(out.Timers, kv.ClientTimer{Key: c.key(k), Min: d, Max: d + d/4})
}

// moveOn chooses the supposed leader after a timeout or a refusal: the next server that
// has not failed this call yet. After the last one, a new round starts. So hints that lead
// back to a deposed leader cannot keep the client from any server: a round has at most
// maxHops+1 requests for each server, apart from retries at a Busy leader.
func (c *machine) moveOn(k *call) {
	if !c.rules.On(retryElsewhere) {
		return
	}
	k.fail()
	if !c.skip(k.failed) {
		k.failed = []raft.ID{k.asked}
		c.skip(k.failed)
	}
}

// skip advances the supposed leader past the given servers. It returns false if there is
// no other server.
func (c *machine) skip(ids []raft.ID) bool {
	for range c.servers {
		if !slices.Contains(ids, c.servers[c.guess]) {
			return true
		}
		c.guess = (c.guess + 1) % len(c.servers)
	}
	return false
}

// fail adds the receiver of the last request to the failed servers.
func (k *call) fail() {
	if at, found := slices.BinarySearch(k.failed, k.asked); !found {
		k.failed = slices.Insert(slices.Clip(k.failed), at, k.asked)
	}
}

// answered returns the call that a reply belongs to, or nil.
func (c *machine) answered(r *kv.Reply) *call {
	switch {
	case r.Client != c.id:
		return nil
	case c.first.busy && c.first.seq == r.Seq:
		return &c.first
	case c.register.busy && c.register.seq == r.Seq:
		return &c.register
	}
	for i := range c.more {
		if k := &c.more[i]; k.busy && k.seq == r.Seq {
			return k
		}
	}
	return nil
}

// reply handles a reply. It accepts results and expired sessions from any server at any
// time, but refusals only from the receiver of the last request.
func (c *machine) reply(from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	k := c.answered(r)
	switch {
	case k == nil || k.try == 0:
		return
	case r.Status == kv.OK && k == &c.register:
		c.registered(from, r, out)
		return
	case r.Status == kv.OK:
		c.done(k, from, kv.Result{Seq: k.seq, Value: r.Value, Swapped: r.Swapped, Index: r.Index, Tries: k.try}, out)
		return
	case r.Status == kv.Expired && c.registers:
		c.expired(k, from, out)
		return
	case k.resting || from != k.asked:
		return
	}
	if r.Status == kv.NotLeader && r.Leader != from && k.hops < maxHops && c.follow(r.Leader) {
		k.hops++
		if slices.Contains(k.failed, r.Leader) {
			k.fail()
		}
		c.retry(k, out)
		return
	}
	k.resting, k.refused = true, r.Status == kv.Busy
	if !k.refused {
		k.rests = 0
		c.wait(k, c.timing.Backoff, out)
		return
	}
	k.rests++
	c.wait(k, c.backoff(k), out)
}

// backoff returns the delay of a retry after a refusal with the status Busy. The delay
// doubles each time, up to the timeout of a request.
func (c *machine) backoff(k *call) time.Duration {
	return max(min(c.timing.Backoff<<min(max(k.rests-1, 0), 16), c.timing.Timeout), c.timing.Backoff)
}

// follow makes the server in a hint the supposed leader. It returns false if the hint is
// useless.
func (c *machine) follow(leader raft.ID) bool {
	if leader == raft.None || !c.rules.On(leaderHint) {
		return false
	}
	return c.setLeader(leader)
}

// setLeader makes a server the supposed leader. It returns false if the server is not in
// the list.
func (c *machine) setLeader(id raft.ID) bool {
	if c.guess < len(c.servers) && c.servers[c.guess] == id {
		return true
	}
	at, found := slices.BinarySearch(c.servers, id)
	if found {
		c.guess = at
	}
	return found
}

// done reports the result of an operation. The sender of the reply becomes the supposed
// leader.
func (c *machine) done(k *call, from raft.ID, r kv.Result, out *kv.ClientEffects) {
	c.endCall(k, from, out)
	out.Done = append(out.Done, r)
}

// endCall ends a call and cancels its timer.
func (c *machine) endCall(k *call, from raft.ID, out *kv.ClientEffects) {
	k.busy, k.resting, k.refused, k.failed = false, false, false, nil
	c.setLeader(from)
	out.Timers = append(out.Timers, kv.ClientTimer{Key: c.key(k), Cancel: true})
}

// registered records a new session, and starts the operations that waited for it.
func (c *machine) registered(from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	c.endCall(&c.register, from, out)
	c.session = r.Index
	for key := range len(c.more) + 1 {
		if k := c.call(key); k.busy && k.try == 0 {
			c.begin(k, out)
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
		c.done(k, from, kv.Result{Seq: k.seq, Tries: k.try, Expired: true}, out)
		return
	}
	if c.session == 0 {
		out.Timers = append(out.Timers, kv.ClientTimer{Key: c.key(k), Cancel: true})
		k.try, k.resting, k.refused = 0, false, false
		c.startRegistration(out)
	} else {
		k.session = c.session
		c.retry(k, out)
	}
}
