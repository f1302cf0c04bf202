package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The world reports the operations of clients to these methods. They change only the output of the run. The
// narrator is nil without Options.Narrate.

// requested reports that a client sends a request.
func (o *observer) requested(c *client, snd *kv.ClientSend) {
	if snd.Req.Try > 1 {
		o.stats.Retries++
	}
	if o.narrator != nil {
		o.narrator.Request(c.id, snd)
	}
}

// readAsked reports that a node has received a read. waiting is the number of its reads before.
func (o *observer) readAsked(s *server, waiting int) {
	if o.narrator != nil && s.up && s.status.Reads > waiting {
		var st kv.ServerStatus
		if callMachine("Inspect", func() { s.kv.Inspect(&st) }) != "" {
			st.Reading = nil
		}
		o.narrator.AsksForRead(s.forNarration(), waiting > 0, &st)
	}
}

// readServed reports that a server answers a Get without the log.
func (o *observer) readServed(s *server, r *kv.Reply) {
	if o.narrator != nil {
		o.narrator.Served(s.forNarration(), r, viewTimer(o.w.sim, s, s.status.LeaseEnds).Left)
	}
}

// refusedAsBusy reports that a leader refuses a request because too much is uncommitted.
func (o *observer) refusedAsBusy() { o.stats.Busy++ }

// replied reports a reply before its client handles it. Only a refusal or the registration of a session
// needs a sentence here, because returned narrates the results.
func (o *observer) replied(c *client, from raft.ID, r *kv.Reply) {
	if o.narrator != nil && c.failed == "" && (r.Status != kv.OK || o.w.cfg.Sessions != 0) {
		o.narrateReply(c, from, r)
	}
}

func (o *observer) narrateReply(c *client, from raft.ID, r *kv.Reply) {
	st := &o.clientStatus
	*st = kv.ClientStatus{Outstanding: st.Outstanding[:0]}
	if callMachine("Inspect", func() { c.m.Inspect(st) }) == "" {
		o.narrator.Reply(c.id, st, from, r)
	}
}

// gaveUp reports that a client ends an operation with "via". refusal is nil after a timeout.
func (o *observer) gaveUp(c *client, call *operation, refusal *kv.Reply) {
	if o.narrator != nil {
		o.narrator.GivenUp(c.id, call.op, call.seq, call.via, refusal)
	}
}

// returned reports that a client has completed an operation.
func (o *observer) returned(c *client, call *operation, r *kv.Result) {
	switch {
	case r.Expired:
		o.stats.Expired++
	case call.op.Kind == kv.Get:
		o.stats.Gets++
	case call.op.Kind == kv.Put:
		o.stats.Puts++
	case call.op.Kind == kv.CompareAndSwap:
		o.stats.CompareAndSwaps++
	default:
		o.stats.Appends++
	}

	keepsAll := o.w.opt.Completions
	if keepsAll || call.byAction {
		if !keepsAll && len(o.completed) == script.MaxClients {
			o.completed = slices.Delete(o.completed, 0, 1)
		}
		o.completed = append(o.completed, Completion{Client: c.id, Op: call.op, Result: *r, Invoked: call.since, At: o.w.sim.Now()})
	}
	if o.narrator != nil {
		o.narrator.Done(c.id, c.lastOp, r, o.w.code.Playback.Outcome(c.id, r.Seq))
	}
}
