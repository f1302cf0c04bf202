package stepsolution

import (
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
)

type client struct {
	at      stage
	id      kv.ClientID
	servers []raft.ID
	timing  kv.ClientTiming

	op     kv.Op
	seq    uint64
	target int // index into servers
	busy   bool
}

// Step handles one event.
func (c *client) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if !c.at.has(sendRequests) {
		return
	}
	switch ev := ev.(type) {
	case *kv.ClientStart:
		*c = client{at: c.at, id: ev.ID, servers: ev.Servers, timing: ev.Timing}
	case *kv.Invoke:
		c.op = ev.Op
		c.seq++
		c.busy = true
		c.send(out)
	case *kv.ClientTimerFired:
		c.target = (c.target + 1) % len(c.servers)
		c.send(out)
	case *kv.ClientDeliver:
		c.receive(ev, out)
	}
}

func (c *client) send(out *kv.ClientEffects) {
	out.Send(c.servers[c.target], kv.Request{Command: kv.Command{Client: c.id, Seq: c.seq, Op: c.op}})
	if c.at.has(tryAnotherServer) {
		out.Timers = append(out.Timers, kv.ClientTimer{Min: c.timing.Timeout, Max: c.timing.Timeout})
	}
}

func (c *client) receive(ev *kv.ClientDeliver, out *kv.ClientEffects) {
	isLate := !c.busy || ev.Reply.Seq != c.seq
	if c.at.has(finishOnce) && isLate {
		return
	}
	if ev.Reply.Status != kv.OK {
		if c.at.has(tryAnotherServer) && ev.From == c.servers[c.target] {
			out.Timers = append(out.Timers, kv.ClientTimer{Min: c.timing.Backoff, Max: c.timing.Backoff})
		}
		return
	}

	out.Done = append(out.Done, kv.Result{Seq: c.seq, Value: ev.Reply.Value})
	if c.at.has(finishOnce) {
		c.busy = false
		out.Timers = append(out.Timers, kv.ClientTimer{Cancel: true})
	}
}

// Clone returns an independent copy of the client.
func (c *client) Clone() kv.Client {
	d := *c
	return &d
}

// AppendState appends all fields.
func (c *client) AppendState(b []byte) []byte { return fmt.Appendf(b, "%v", *c) }

// Inspect reports the client's state.
func (c *client) Inspect(st *kv.ClientStatus) { *st = kv.ClientStatus{ID: c.id} }
