package service

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Client returns this client implementation to the simulation.
func Client() kv.ClientImplementation {
	return kv.ClientImplementation{Name: "reference", New: func() kv.Client { return new(client) }}
}

// client has one outstanding operation, and repeats its request until it receives a result.
type client struct {
	id      kv.ClientID
	servers []raft.ID // never written
	timing  kv.ClientTiming

	busy    bool
	op      kv.Op
	seq     uint64 // the sequence number of op, the same for all retries
	try     uint32
	guess   int  // the server to try, as an index in servers
	turn    int  // the last server that was tried without a hint
	resting bool // waiting after a refusal, until the timer fires
}

// Step handles one event.
func (c *client) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		*c = client{id: ev.ID, servers: slices.Clone(ev.Servers), timing: ev.Timing}
		c.guess = int(c.id) % max(len(c.servers), 1)
	case *kv.Invoke:
		c.busy, c.op, c.try = true, ev.Op, 0
		c.seq++
		c.turn = c.guess
		c.ask(out)
	case *kv.ClientTimerFired:
		if !c.busy {
			return
		}
		if !c.resting { // no answer came
			c.moveOn()
		}
		c.ask(out)
	case *kv.ClientDeliver:
		c.reply(ev.From, ev.Reply, out)
	case *kv.SetServers:
		if len(ev.Servers) > 0 {
			guess := c.servers[c.guess]
			c.servers = slices.Clone(ev.Servers)
			c.guess = max(slices.Index(c.servers, guess), 0)
		}
	}
}

// moveOn gives the next server its turn. Hints do not change this order, so that a deposed leader
// and its followers cannot keep the client from the other servers.
func (c *client) moveOn() {
	c.turn = (c.turn + 1) % len(c.servers)
	c.guess = c.turn
}

// ask sends the operation to the server that is probably the leader.
func (c *client) ask(out *kv.ClientEffects) {
	c.try++
	c.resting = false
	out.Send(c.servers[c.guess], kv.Request{Command: kv.Command{Client: c.id, Seq: c.seq, Op: c.op}, Try: c.try})
	out.Timers = append(out.Timers, kv.ClientTimer{Min: c.timing.Timeout, Max: c.timing.Timeout * 5 / 4})
}

// reply handles a reply. It ignores replies to earlier operations.
func (c *client) reply(from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	if !c.busy || r.Seq != c.seq {
		return
	}
	if r.Status == kv.OK {
		c.busy, c.resting = false, false
		c.guess = max(slices.Index(c.servers, from), 0)
		out.Timers = append(out.Timers, kv.ClientTimer{Cancel: true})
		out.Done = append(out.Done, kv.Result{Seq: c.seq, Value: r.Value, Index: r.Index, Tries: c.try})
		return
	}
	if c.resting || from != c.servers[c.guess] {
		return
	}
	// After a refusal, the client waits for a short time. Otherwise two servers that refer to each
	// other as leader would keep it busy. It follows only one hint in a row.
	if i := slices.Index(c.servers, r.Leader); r.Status == kv.NotLeader && i >= 0 && i != c.guess && c.guess == c.turn {
		c.guess = i
	} else {
		c.moveOn()
	}
	c.resting = true
	out.Timers = append(out.Timers, kv.ClientTimer{Min: c.timing.Backoff, Max: c.timing.Backoff * 5 / 4})
}

// Clone returns an independent copy of the client.
func (c *client) Clone() kv.Client {
	d := *c
	return &d
}

// AppendState appends all state that can affect later steps.
func (c *client) AppendState(b []byte) []byte {
	return fmt.Appendf(b, "%d %v %v %v %q %d %d %d %d %v", c.id, c.servers, c.timing, c.busy, c.op, c.seq, c.try, c.guess, c.turn, c.resting)
}

// Inspect reports the state of the client.
func (c *client) Inspect(st *kv.ClientStatus) {
	*st = kv.ClientStatus{ID: c.id, Busy: c.busy, Op: c.op, Seq: c.seq, Try: c.try, Server: c.servers[c.guess], Resting: c.resting}
}
