package cluster

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// client is a client machine with its operations.
type client struct {
	id          kv.ClientID
	node        netsim.NodeID
	m           kv.Client
	outstanding []operation                // operations outstanding, oldest first
	queue       []operation                // operations that have not started
	workloadOps uint64                     // number of workload operations so far
	values      string                     // the values of the valuesPerBatch operations before number valuesUpTo
	valueEnds   [valuesPerBatch + 1]uint16 // their offsets in values
	valuesUpTo  uint64
	completed   int
	last        kv.Result
	lastOp      kv.Op
	failed      string // why the machine was stopped, "" if it was not

	backoffTimers uint32 // set of the timer keys that were set without a request

	givingUp          bool // see giveUp
	gaveUp            bool // it has given up an operation
	completedAtGiveUp int  // value of completed when it last gave up
}

// operation is an outstanding operation.
type operation struct {
	op    kv.Op
	seq   uint64 // of its last request; 0 before the first
	since netsim.Time
	route
	byAction bool // not of the workload
	timedOut bool // one of its requests had no reply in time
	silence  silence
}

func (o *operation) appendState(b []byte) []byte {
	return append((&kv.Command{Op: o.op, Seq: o.seq}).AppendTo(b), byte(o.via), byte(o.chosen))
}

// recordRequest finds the operation of a request and records its sequence number. The machine does
// not name the operation. So recordRequest prefers one with the same number, then the oldest equal
// one without a number, then any equal one.
func (c *client) recordRequest(r *kv.Request) *operation {
	var found *operation
	for i := range c.outstanding {
		o := &c.outstanding[i]
		if o.seq == r.Seq {
			return o
		}
		if o.op == r.Op && (found == nil || found.seq != 0 && o.seq == 0) {
			found = o
		}
	}
	if found != nil {
		found.seq = r.Seq
	}
	return found
}

// takeFinished removes and returns the outstanding operation with a sequence number.
func (c *client) takeFinished(seq uint64, window int) (o operation, ok bool) {
	for i := range c.outstanding {
		if o = c.outstanding[i]; o.seq == seq || window == 1 {
			c.outstanding = slices.Delete(c.outstanding, i, i+1)
			return o, true
		}
	}
	return o, false
}

// clone returns a copy of the client. failure describes a panic in the machine's Clone.
func (c *client) clone() (d client, failure string) {
	d = *c
	d.queue = slices.Clone(c.queue)
	d.outstanding = slices.Clone(c.outstanding)
	if c.failed != "" {
		return d, ""
	}
	d.m = nil
	return d, callMachine("Clone", func() { d.m = c.m.Clone() })
}

// appendState appends all of the client that affects later steps.
func (c *client) appendState(b []byte) []byte {
	if c.failed != "" {
		return binary.AppendUvarint(b, 0)
	}
	b = appendFramed(binary.AppendUvarint(b, 1), c.m)
	b = binary.AppendUvarint(b, c.workloadOps)
	b = binary.AppendUvarint(b, uint64(len(c.queue)))
	for i := range c.queue {
		b = c.queue[i].appendState(b)
	}
	b = binary.AppendUvarint(b, uint64(len(c.outstanding)))
	for i := range c.outstanding {
		b = c.outstanding[i].appendState(b)
	}
	return b
}

// domainWorkload separates the random numbers of the workload from all others.
const domainWorkload = netsim.DomainUser

func (w *World) client(n netsim.NodeID) *client { return &w.clients[n-script.MaxServers-1] }

// setClients sets the number of active clients. An inactive client completes its outstanding
// operations and keeps its session.
func (w *World) setClients(n int) {
	for len(w.clients) < n {
		id := kv.ClientID(len(w.clients) + 1)
		w.clients = append(w.clients, client{id: id, node: clientNode(id)})
		w.startClient(&w.clients[id-1])
	}
	for i := n; i < len(w.clients); i++ {
		w.clients[i].queue = nil
	}
	w.activeClients = n
	w.wakeClients()
}

func (w *World) startClient(c *client) {
	defer w.recoverClient(c)
	c.m = w.code.Client.New()
	w.stepClient(c, &kv.ClientStart{
		ID: c.id, Servers: w.serverIDs(), Timing: kv.DefaultClientTiming, Without: w.rulesOff(),
		Sessions: w.cfg.Sessions > 0, Window: w.window(),
		Nonce: "1", // an ID has only one client in a run
	})
}

// window returns the limit of outstanding operations for each client.
func (w *World) window() int { return max(w.cfg.Window, 1) }

// failClient stops a client whose machine broke the contract, and reports a violation. Its
// outstanding operations never return.
func (w *World) failClient(c *client, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	w.judge.Report(check.Violation{
		Property: check.Contract, At: w.sim.Now(), Event: w.event, Text: fmt.Sprintf("C%d: %s", c.id, text),
	})
	c.failed, c.m, c.queue = text, nil, nil
	w.sim.Crash(c.node)
	w.obs.machineStopped(c.node, text)
	w.updateLiveness()
}

func (w *World) recoverClient(c *client) {
	if r := recover(); r != nil {
		w.failClient(c, "%s", panicText(r))
	}
}

// wakeClients starts the next operations of all active clients.
func (w *World) wakeClients() {
	for i := range w.clients[:w.activeClients] {
		w.wakeClient(&w.clients[i])
	}
}

// invoke queues an operation for a client, and starts it if the window has room.
func (w *World) invoke(c *client, op kv.Op, via raft.ID) {
	c.queue = append(c.queue, operation{op: op, route: route{via: via}})
	w.wakeClient(c)
}

// wakeClient calls startOperations and recovers from a panic of the machine.
func (w *World) wakeClient(c *client) {
	defer w.recoverClient(c)
	w.startOperations(c)
}

// maxOpsPerEvent bounds how many operations a client may finish within one event.
const maxOpsPerEvent = 1000

// startOperations starts operations until the client's window is full. The caller must recover from a panic
// of the machine.
func (w *World) startOperations(c *client) {
	for round := 0; len(c.outstanding) < w.window() && c.failed == ""; round++ {
		if round == maxOpsPerEvent {
			w.failClient(c, "finishes operations without end within one event")
			return
		}
		queued := len(c.queue) > 0
		if !queued && (w.load.Workload == script.NoWorkload || w.load.Workload == "" || int(c.id) > w.activeClients) {
			return
		}
		c.outstanding = append(c.outstanding, operation{since: w.sim.Now(), byAction: queued, silence: silence{since: w.sim.Now()}})
		o := &c.outstanding[len(c.outstanding)-1]
		if queued {
			o.op, o.route = c.queue[0].op, c.queue[0].route
			c.queue = slices.Delete(c.queue, 0, 1)
		} else {
			w.nextOp(c, &o.op)
		}
		w.judge.Invoked(c.id, o.op)
		w.evInvoke.Op = o.op
		w.stepClient(c, &w.evInvoke)
	}
}

// nextOp writes the client's next workload operation to op. All values are unique, so the result
// of a Get identifies the writes.
func (w *World) nextOp(c *client, op *kv.Op) {
	c.workloadOps++
	u := netsim.Draw(w.cfg.Seed, domainWorkload, uint64(c.id), c.workloadOps, 0)
	op.Kind = kv.Append
	op.Key = KeyName(int(netsim.Below(netsim.Mix(u, 1), uint64(max(w.load.Keys, 1)))))
	if w.load.Workload == script.Mixed {
		op.Kind = kv.Get + kv.Kind(netsim.Below(netsim.Mix(u, 2), 3))
	}
	if op.Kind != kv.Get {
		if c.workloadOps >= c.valuesUpTo {
			c.makeValues()
		}
		k := valuesPerBatch - (c.valuesUpTo - c.workloadOps)
		op.Value = c.values[c.valueEnds[k]:c.valueEnds[k+1]]
	}
}

// valuesPerBatch is the number of values that share one allocation.
const valuesPerBatch = 64

// makeValues makes the values of the client's operations from this one on.
func (c *client) makeValues() {
	c.valuesUpTo = c.workloadOps + valuesPerBatch
	b := make([]byte, 0, valuesPerBatch*16)
	for i := range uint64(valuesPerBatch) {
		b = strconv.AppendUint(b, uint64(c.id), 10)
		b = append(b, '.')
		b = strconv.AppendUint(b, c.workloadOps+i, 10)
		b = append(b, ' ')
		c.valueEnds[i+1] = uint16(len(b))
	}
	c.values = string(b)
}

// KeyName is the name of the workload's i-th key, from 0: x, y, z, a to w, and
// then k26, k27 and so on.
func KeyName(i int) string {
	const letters = "xyzabcdefghijklmnopqrstuvw"
	if i < len(letters) {
		return letters[i : i+1]
	}
	return "k" + strconv.Itoa(i)
}

// runClient calls driveClient and recovers from a panic of the machine.
func (w *World) runClient(c *client, ev kv.ClientEvent) {
	defer w.recoverClient(c)
	w.driveClient(c, ev)
}

// driveClient passes an event to a client machine, then starts its next operations. The caller
// must recover from a panic of the machine.
func (w *World) driveClient(c *client, ev kv.ClientEvent) {
	if c.failed == "" {
		w.stepClient(c, ev)
		w.startOperations(c)
	}
}

func (w *World) stepClient(c *client, ev kv.ClientEvent) {
	out := &w.clientOut
	out.Reset()
	if w.usesTwins() {
		w.stepClientTwin(c, ev, out)
	} else if w.code.Playback != nil {
		w.stepClientPlayer(c, ev)
	} else {
		c.m.Step(ev, out)
	}
	fired, _ := ev.(*kv.ClientTimerFired)
	timeout := fired != nil && c.backoffTimers>>fired.Key&1 == 0
	for i := range out.Timers {
		switch t := &out.Timers[i]; {
		case t.Key < 0 || t.Key > w.window() || !t.Cancel && (t.Min < 0 || t.Max < t.Min || t.Max < minTimer):
			w.refuseClientTimer(c, t)
			return
		case t.Cancel:
			w.sim.CancelTimer(c.node, t.Key)
		default:
			w.sim.SetTimer(c.node, t.Key, netsim.Range{Min: t.Min, Max: t.Max}, w.event)
			w.recordTimer(t.Max)
			c.backoffTimers &^= 1 << t.Key
			if len(out.Sends) == 0 {
				c.backoffTimers |= 1 << t.Key
			}
		}
	}
	withheld := false
	var pauseBeforeRetry time.Duration
	var routed []*operation // the operations with "via" that have had a request in this step
	for i := range out.Sends {
		snd := &out.Sends[i]
		if snd.Req == nil || snd.To == raft.None || int(snd.To) > len(w.servers) {
			continue // a request without a valid receiver is lost
		}
		o := c.recordRequest(snd.Req)
		pauseBeforeRetry = max(pauseBeforeRetry, c.endSilence(o, w.sim.Now()))
		if o != nil {
			o.timedOut = o.timedOut || timeout
			if o.via != raft.None {
				if slices.Contains(routed, o) {
					continue // a copy for another server is no retry
				}
				routed = append(routed, o)
				if !o.redirect(snd) {
					withheld = true
					continue
				}
			}
		}
		w.obs.requested(c, snd)
		w.judge.Requested(c.id, snd.To, snd.Req)
		w.sim.Send(c.node, serverNode(snd.To), snd.Req, digestRequest(snd.Req), w.event)
	}
	for i := 0; i < len(out.Done) && c.failed == ""; i++ {
		w.finishOperation(c, &out.Done[i])
	}
	if w.allowsPauses() {
		w.reportPause(c, pauseBeforeRetry)
	}
	if withheld {
		w.giveUp(c, nil)
	}
}

// refuseClientTimer stops a client that requested an invalid timer.
//
//go:noinline
func (w *World) refuseClientTimer(c *client, t *kv.ClientTimer) {
	if t.Key < 0 || t.Key > w.window() {
		w.failClient(c, "asks for its timer %d: they are numbered from 0 to its window, %d", t.Key, w.window())
		return
	}
	w.failClient(c, "asks for a timer within %v..%v: the minimum must not be negative, and the maximum must be at least the minimum and at least %v",
		t.Min, t.Max, minTimer)
}

func (w *World) finishOperation(c *client, r *kv.Result) {
	o, ok := c.takeFinished(r.Seq, w.window())
	if !ok {
		w.failClient(c, "finishes an operation that is not outstanding")
		return
	}
	if o.givenUp {
		c.gaveUp, c.completedAtGiveUp = true, c.completed
		w.judge.Abandoned(c.id, o.sent)
		return
	}
	c.completed++
	c.last = *r
	c.lastOp = o.op
	w.judge.Returned(c.id, r)
	w.obs.returned(c, &o, r)
}

// hasClient reports whether a client exists. A foreign machine may name any ID, even one that
// overflows a 32-bit int.
func (w *World) hasClient(id kv.ClientID) bool {
	return id >= 1 && uint64(id) <= uint64(len(w.clients))
}

// Busy reports whether a client has an operation outstanding or waiting.
func (w *World) Busy(id kv.ClientID) bool {
	if !w.hasClient(id) {
		return false
	}
	c := &w.clients[id-1]
	return len(c.outstanding) > 0 || len(c.queue) > 0
}
