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

// client runs one operation at a time, and retries its request until it receives a result.
type client struct {
	id      kv.ClientID
	servers []raft.ID // replaced as a whole, never modified
	timing  kv.ClientTiming

	busy       bool
	op         kv.Op
	seq        uint64 // the sequence number of op, the same for all retries
	try        uint32
	target     int  // the server to try, as an index in servers
	rotation   int  // the last server that was tried without a hint, as an index in servers
	backingOff bool // waiting after a refusal, until the timer fires
}

// Step handles one event.
func (c *client) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	switch ev := ev.(type) {
	case *kv.ClientStart:
		*c = client{id: ev.ID, servers: slices.Clone(ev.Servers), timing: ev.Timing}
		c.target = int(c.id) % max(len(c.servers), 1)
	case *kv.Invoke:
		c.busy = true
		c.op = ev.Op
		c.try = 0
		c.seq++
		c.rotation = c.target
		c.sendRequest(out)
	case *kv.ClientTimerFired:
		if !c.busy {
			return
		}
		if !c.backingOff { // the request has timed out
			c.tryNextServer()
		}
		c.sendRequest(out)
	case *kv.ClientDeliver:
		c.handleReply(ev.From, ev.Reply, out)
	case *kv.SetServers:
		if len(ev.Servers) > 0 {
			previous := c.servers[c.target]
			c.servers = slices.Clone(ev.Servers)
			c.target = max(slices.Index(c.servers, previous), 0)
		}
	}
}

// tryNextServer picks the next server in round-robin order. Hints don't change this order, so a deposed leader and its
// followers can't keep the client away from the other servers.
func (c *client) tryNextServer() {
	c.rotation = (c.rotation + 1) % len(c.servers)
	c.target = c.rotation
}

// sendRequest sends the operation to the server that is probably the leader.
func (c *client) sendRequest(out *kv.ClientEffects) {
	c.try++
	c.backingOff = false
	out.Send(c.servers[c.target], kv.Request{Command: kv.Command{Client: c.id, Seq: c.seq, Op: c.op}, Try: c.try})
	out.Timers = append(out.Timers, kv.ClientTimer{Min: c.timing.Timeout, Max: c.timing.Timeout * 5 / 4})
}

// handleReply finishes the operation, or prepares a retry after a refusal. It ignores replies to earlier operations.
func (c *client) handleReply(from raft.ID, r *kv.Reply, out *kv.ClientEffects) {
	if !c.busy || r.Seq != c.seq {
		return
	}
	if r.Status == kv.OK {
		c.busy, c.backingOff = false, false
		c.target = max(slices.Index(c.servers, from), 0)
		out.Timers = append(out.Timers, kv.ClientTimer{Cancel: true})
		out.Done = append(out.Done, kv.Result{Seq: c.seq, Value: r.Value, Index: r.Index, Tries: c.try})
		return
	}
	if c.backingOff || from != c.servers[c.target] {
		return
	}
	// Two servers may name each other as the leader. So the client never follows two hints in a row, and it waits
	// briefly after each refusal.
	hint := slices.Index(c.servers, r.Leader)
	hasHint := r.Status == kv.NotLeader && hint >= 0 && hint != c.target
	if hasHint && c.target == c.rotation {
		c.target = hint
	} else {
		c.tryNextServer()
	}
	c.backingOff = true
	out.Timers = append(out.Timers, kv.ClientTimer{Min: c.timing.Backoff, Max: c.timing.Backoff * 5 / 4})
}

// Clone returns an independent copy of the client.
func (c *client) Clone() kv.Client {
	d := *c
	return &d
}

// AppendState appends all state that can affect later steps.
func (c *client) AppendState(b []byte) []byte {
	return fmt.Appendf(b, "%d %v %v %v %q %d %d %d %d %v", c.id, c.servers, c.timing, c.busy, c.op, c.seq, c.try, c.target, c.rotation, c.backingOff)
}

// Inspect reports the client's state.
func (c *client) Inspect(st *kv.ClientStatus) {
	*st = kv.ClientStatus{ID: c.id, Busy: c.busy, Op: c.op, Seq: c.seq, Try: c.try, Server: c.servers[c.target], Resting: c.backingOff}
}
