package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// An operation with "via", as in "put c1 x A via s2", has one request, which goes to that server. The
// world enforces this, so that it works with every client machine: it redirects the first request and
// withholds a retry. If a machine sends a request to several servers in one step, only the first copy counts.
//
// After a timeout or a refusal, the world ends the machine's call with a made-up reply. The judge never sees
// that result, so the operation stays open in the history.

// route is the state of an operation with "via". It is zero for other operations.
type route struct {
	via     raft.ID // the receiver of the request
	chosen  raft.ID // the receiver that the machine chose last; None before the request
	givenUp bool
	sent    uint64 // sequence number of the request; a faulty retry has another
}

// redirect applies the route to a request, and reports whether the request is sent.
func (r *route) redirect(snd *kv.ClientSend) bool {
	isRetry := r.chosen != raft.None
	r.givenUp = isRetry
	if !isRetry {
		r.sent = snd.Req.Seq
	}
	r.chosen = snd.To
	snd.To = r.via
	return !isRetry
}

// routed returns the outstanding operation with "via" that has a sequence number, or nil.
func (c *client) routed(seq uint64) *operation {
	for i := range c.outstanding {
		if o := &c.outstanding[i]; o.seq == seq && o.chosen != raft.None {
			return o
		}
	}
	return nil
}

// refusedVia ends an operation with "via" if a reply refuses it, and reports whether it did.
func (w *World) refusedVia(c *client, r *kv.Reply) bool {
	o := c.routed(r.Seq)
	if o == nil || r.Status == kv.Expired || c.failed != "" {
		return false
	}
	o.givenUp = true
	w.giveUp(c, r)
	w.startOperations(c)
	return true
}

// giveUp ends the operations that a client must not retry. refusal is nil after a timeout.
func (w *World) giveUp(c *client, refusal *kv.Reply) {
	if c.givingUp { // a faulty machine may answer the reply with another retry
		return
	}
	c.givingUp = true
	for _, o := range slices.Clone(c.outstanding) {
		if o.givenUp && c.failed == "" {
			w.obs.gaveUp(c, &o, refusal)
			w.stepClient(c, &kv.ClientDeliver{From: o.chosen, Reply: &kv.Reply{Client: c.id, Seq: o.seq, Status: kv.OK}})
		}
	}
	c.givingUp = false
}

// showRoutes puts the true receivers into the status of a client machine.
func (c *client) showRoutes(st *kv.ClientStatus) {
	if o := c.routed(st.Seq); o != nil {
		st.Server = o.via
	}
	for i := range st.Outstanding {
		if o := c.routed(st.Outstanding[i].Seq); o != nil {
			st.Outstanding[i].Server = o.via
		}
	}
}
