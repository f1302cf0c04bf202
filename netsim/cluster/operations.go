package cluster

import (
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// operation is an operation of a client that has not finished. It comes from an action, such as
// "append c1 x A", or from the workload.
type operation struct {
	op    kv.Op
	seq   uint64      // of its last request; 0 before the first
	since netsim.Time // its start
	route
	byAction bool // not of the workload
	timedOut bool // one of its requests had no reply in time
	silence  silence
}

// appendOperations appends the state of a list of operations.
func appendOperations(b []byte, list []operation) []byte {
	b = binary.AppendUvarint(b, uint64(len(list)))
	for i := range list {
		o := &list[i]
		command := kv.Command{Op: o.op, Seq: o.seq}
		b = command.AppendTo(b)
		b = append(b, byte(o.via), byte(o.chosen))
	}
	return b
}

// Busy reports whether a client has an operation outstanding or waiting.
func (w *World) Busy(id kv.ClientID) bool { return w.clients.has(id) && w.clients[id-1].busy() }

// invoke gives a client the operation of an action. busy means that its window is full, so the operation has to wait.
func (w *World) invoke(c *client, op kv.Op, via raft.ID) (busy bool) {
	busy = len(c.outstanding) >= w.window()
	w.obs.invoking(c, op, busy)
	c.queue = append(c.queue, operation{op: op, route: route{via: via}})
	w.wakeClient(c)
	return busy
}

// wakeClients starts the next operations of all active clients.
func (w *World) wakeClients() {
	for i := range w.clients[:w.activeClients] {
		w.wakeClient(&w.clients[i])
	}
}

// wakeClient calls startOperations and recovers from a panic of the machine.
func (w *World) wakeClient(c *client) {
	defer w.recoverClient(c)
	w.startOperations(c)
}

// maxOpsPerEvent bounds how many operations a client may finish within one event.
const maxOpsPerEvent = 1000

// startOperations starts operations until the client's window is full. Those of actions come before
// those of the workload. The caller must recover from a panic of the machine.
func (w *World) startOperations(c *client) {
	for round := 0; len(c.outstanding) < w.window() && c.failed == ""; round++ {
		if round == maxOpsPerEvent {
			w.failClient(c, "finishes operations without end within one event")
			return
		}
		queued := len(c.queue) > 0
		if !queued && !w.load.includes(c, w.activeClients) {
			return
		}

		now := w.sim.Now()
		c.outstanding = append(c.outstanding, operation{since: now, byAction: queued, silence: silence{since: now}})
		o := &c.outstanding[len(c.outstanding)-1]
		if queued {
			o.op = c.queue[0].op
			o.route = c.queue[0].route
			c.queue = slices.Delete(c.queue, 0, 1)
		} else {
			w.load.draw(c, &o.op)
		}

		w.judge.Invoked(c.id, o.op)
		w.evInvoke.Op = o.op
		w.stepClient(c, &w.evInvoke)
	}
}

// finishOperation passes a client's result to the judge and the observer.
func (w *World) finishOperation(c *client, r *kv.Result) {
	o, ok := c.takeFinished(r.Seq, w.window())
	if !ok {
		w.failClient(c, "finishes an operation that is not outstanding")
		return
	}
	if o.givenUp {
		c.recordGiveUp()
		w.judge.Abandoned(c.id, o.sent)
		return
	}

	c.completed++
	c.last = *r
	c.lastOp = o.op
	w.judge.Returned(c.id, r)
	w.obs.returned(c, &o, r)
}
