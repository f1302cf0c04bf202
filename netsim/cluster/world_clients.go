package cluster

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file starts, stops and steps client machines, and tracks each operation from invocation to result.

// setClients sets the number of active clients. An inactive client completes its outstanding
// operations and keeps its session.
func (w *World) setClients(n int) {
	for len(w.clients) < n {
		id := kv.ClientID(len(w.clients) + 1)
		w.clients = append(w.clients, client{id: id, node: script.ClientNode(id)})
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
	c.machine = w.code.Client.New()
	w.stepClient(c, &kv.ClientStart{
		ID:       c.id,
		Servers:  w.servers.ids(),
		Timing:   kv.DefaultClientTiming,
		Without:  w.rules.allOff(),
		Sessions: w.cfg.Sessions > 0,
		Window:   w.window(),
		Nonce:    "1", // client IDs are never reused within a run
	})
}

// failClient stops a client whose machine broke the contract, and reports a violation. Its
// outstanding operations never return.
func (w *World) failClient(c *client, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	w.report(check.Contract, raft.None, fmt.Sprintf("C%d: %s", c.id, text))

	c.failed = text
	c.machine = nil
	c.queue = nil
	w.sim.Crash(c.node)
	w.obs.machineStopped(c.node, text)
	w.progress.update(&w.system)
}

// recoverClient stops a client if its machine is panicking. It must be deferred.
func (w *World) recoverClient(c *client) {
	if r := recover(); r != nil {
		w.failClient(c, "%s", panicText(r))
	}
}

// runClient is driveClient with panic recovery.
func (w *World) runClient(c *client, ev kv.ClientEvent) {
	defer w.recoverClient(c)
	w.driveClient(c, ev)
}

// driveClient passes an event to a client machine, then starts its next operations. The caller must recover if the
// machine panics.
func (w *World) driveClient(c *client, ev kv.ClientEvent) {
	if c.failed == "" {
		w.stepClient(c, ev)
		w.startOperations(c)
	}
}

// stepClient steps a client machine and carries out its effects.
func (w *World) stepClient(c *client, ev kv.ClientEvent) {
	out := &w.clientOut
	out.Reset()
	switch {
	case w.rerun.active():
		w.rerun.stepClient(&w.system, c.machine, ev, out)
	case w.code.Playback != nil:
		w.stepClientPlayer(c, ev)
	default:
		c.machine.Step(ev, out)
	}

	fired, _ := ev.(*kv.ClientTimerFired)
	timedOut := fired != nil && !c.backoffTimers.has(fired.Key)
	if !w.setClientTimers(c, out) {
		return
	}
	pause, withheld := w.sendRequests(c, out.Sends, timedOut)
	for i := 0; i < len(out.Done) && c.failed == ""; i++ {
		w.finishOperation(c, &out.Done[i])
	}

	if w.allowsPauses() {
		reportPause(&w.system, c, pause)
	}
	if withheld {
		w.giveUp(c, nil)
	}
}

// setClientTimers sets and cancels a step's timers. If one is invalid, it stops the client and returns false.
func (w *World) setClientTimers(c *client, out *kv.ClientEffects) bool {
	for i := range out.Timers {
		t := &out.Timers[i]
		if t.Key < 0 || t.Key > w.window() {
			w.failClient(c, "asked for timer %d, but its timers must be numbered from 0 to its window size, %d", t.Key, w.window())
			return false
		}
		if t.Cancel {
			w.sim.CancelTimer(c.node, t.Key)
			continue
		}
		timeout := netsim.Range{Min: t.Min, Max: t.Max}
		if !isValidTimeout(timeout) {
			w.failClient(c, "set a timer to %v..%v, but the minimum must not be negative, and the maximum must be at least the minimum and at least %v",
				t.Min, t.Max, minTimer)
			return false
		}

		w.sim.SetTimer(c.node, t.Key, timeout, w.event)
		if t.Max > max(usualPause, w.longestPause) && w.allowsPauses() {
			w.longestPause = t.Max
		}
		if len(out.Sends) == 0 {
			c.backoffTimers.add(t.Key)
		} else {
			c.backoffTimers.remove(t.Key)
		}
	}
	return true
}

// sendRequests sends a step's requests. timedOut means that a timeout caused the step.
//
// pause is the longest unusual pause that these requests ended; see endSilence. withheld means that a "via" operation's
// retry was suppressed, so the client must abandon it; see via.go.
func (w *World) sendRequests(c *client, sends []kv.ClientSend, timedOut bool) (pause time.Duration, withheld bool) {
	var routed []*operation // "via" operations already handled in this step
	for i := range sends {
		snd := &sends[i]
		if snd.Req == nil || snd.To == raft.None || int(snd.To) > len(w.servers) {
			continue // a request without a valid receiver is lost
		}
		o := c.recordRequest(snd.Req)
		pause = max(pause, c.endSilence(o, w.sim.Now()))
		if o != nil && timedOut {
			o.timedOut = true
		}

		if o != nil && o.via != raft.None {
			if slices.Contains(routed, o) {
				continue // a copy for another server isn't a retry
			}
			routed = append(routed, o)
			if o.hasSent() {
				o.recordWithheld(snd.To)
				withheld = true
				continue
			}
			o.recordSent(snd.To, snd.Req.Seq)
			snd.To = o.via
		}

		w.obs.requested(c, snd)
		if timedOut {
			w.judge.Retried(c.id, snd.Req.Seq)
		}
		w.judge.Requested(c.id, snd.To, snd.Req)
		w.sim.Send(c.node, serverNode(snd.To), snd.Req, digestRequest(snd.Req), w.event)
	}
	return pause, withheld
}

// invoke hands an action's operation to c. busy means that c's window is full, so the operation has to wait.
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

// wakeClient is startOperations with panic recovery.
func (w *World) wakeClient(c *client) {
	defer w.recoverClient(c)
	w.startOperations(c)
}

// maxOpsPerEvent bounds how many operations a client may finish within one event.
const maxOpsPerEvent = 1000

// startOperations starts operations until c's window is full, taking queued actions before the workload. The caller
// must recover if the machine panics.
func (w *World) startOperations(c *client) {
	for round := 0; len(c.outstanding) < w.window() && c.failed == ""; round++ {
		if round == maxOpsPerEvent {
			w.failClient(c, "seems to be in an endless loop: it finished %d operations within one event", maxOpsPerEvent)
			return
		}
		queued := len(c.queue) > 0
		if !queued && !hasWorkloadFor(&w.system, c) {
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
			drawOperation(&w.system, c, &o.op)
		}

		w.judge.Invoked(c.id, o.op)
		w.evInvoke.Op = o.op
		w.stepClient(c, &w.evInvoke)
	}
}

// finishOperation passes a client's result to the checkers and the observer.
func (w *World) finishOperation(c *client, r *kv.Result) {
	o, ok := c.takeFinished(r.Seq, w.window())
	if !ok {
		w.failClient(c, "finished an operation that was not outstanding")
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
	c.lastEvent = w.event
	known := w.judge.WrongResults()
	w.judge.Returned(c.id, r)
	w.obs.returned(c, &o, r)
	if wrong := w.judge.WrongResults(); len(wrong) > len(known) {
		isKnown := func(v check.Violation) bool { return slices.Contains(known, v) }
		w.obs.violationsFound(slices.DeleteFunc(slices.Clone(wrong), isKnown))
	}
}

// endRefused abandons a refused "via" operation. The machine never sees the refusal, because it would retry.
func (w *World) endRefused(c *client, refusal *kv.Reply) {
	c.viaOperation(refusal.Seq).givenUp = true
	w.giveUp(c, refusal)
	w.startOperations(c)
}

// giveUp ends the operations that a client must not retry. refusal is nil after a timeout.
func (w *World) giveUp(c *client, refusal *kv.Reply) {
	// A faulty machine may respond to the fake reply with another retry, which re-enters giveUp.
	if c.givingUp {
		return
	}
	c.givingUp = true
	for _, o := range slices.Clone(c.outstanding) { // each step removes its operation from the list
		if o.givenUp && c.failed == "" {
			w.obs.gaveUp(c, &o, refusal)
			fake := &kv.Reply{Client: c.id, Seq: o.seq, Status: kv.OK}
			w.stepClient(c, &kv.ClientDeliver{From: o.chosen, Reply: fake})
		}
	}
	c.givingUp = false
}
