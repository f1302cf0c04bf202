package cluster

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// This file observes how the service handles a repeated request. It counts the duplicates, and follows the last
// dropped reply in observer.lostReply. Suppose that entry 5 has a write of C1, an action drops the reply, and C1
// retries. Then one of these happens:
//
//	a server answers from its session table     Recognized is set, and Skipped is 0
//	the retry gets entry 6, which is skipped    Recognized is set, and Skipped is 6
//	the retry gets entry 6, which is executed   Repeated is set

// replyLost handles a lost reply if it has a result that its client waits for.
func (o *observer) replyLost(ev *netsim.Event, r *kv.Reply) {
	call := o.w.completedBy(r)
	from := raft.ID(ev.Peer)
	if call == nil {
		return
	}
	willRetry := call.via == raft.None // an operation for a named server, as in "put c1 x A via s2", has only one try
	if ev.Why() == netsim.LostDropped && willRetry {
		o.lostReply = LostReply{Event: o.w.event, From: from, Client: r.Client, Seq: r.Seq, Op: call.op, Index: r.Index}
	}
	if o.narrator != nil {
		o.narrator.LostReply(from, r, call.op)
	}
}

// performed reports that a service has applied a command. Each server applies it, but only the first one counts.
func (o *observer) performed(s *server, p *kv.Performed, isFirstServer bool) {
	if o.narrator != nil {
		o.keepExecution(s, p)
		o.keepDeviation(s, p)
	}
	if !isFirstServer {
		return
	}

	concernsSession := p.Duplicate || p.Expired || p.Ended != 0
	mayBeRetry := p.Seq == o.lostReply.Seq // recordExecution also compares the client
	if !concernsSession && !mayBeRetry {
		return // an ordinary command
	}

	if p.Duplicate {
		o.stats.DuplicatesSuppressed++
		o.recordDuplicate(s, p.Client, p.Seq, p.Index)
	} else {
		o.lostReply.recordExecution(o.w.event, p)
	}
	if o.narrator != nil {
		gaveUp := o.w.hasClient(p.Client) && o.w.clients[p.Client-1].gaveUp
		o.narrator.Performed(s.forNarration(), p, gaveUp)
	}
}

// answeredFromSession reports that a server answers a repeated request from its session table.
func (o *observer) answeredFromSession(s *server, r *kv.Reply) {
	o.stats.AnsweredFromSession++
	o.recordDuplicate(s, r.Client, r.Seq, 0)
	if o.narrator != nil {
		o.keepAnswer(s, r)
		o.narrator.FromSession(s.forNarration(), r)
	}
}

// recordDuplicate records a duplicate of either kind. skipped is its log entry, or 0.
func (o *observer) recordDuplicate(s *server, c kv.ClientID, seq uint64, skipped raft.Index) {
	if !o.w.hasClient(c) {
		return
	}
	o.lastDuplicate[c-1] = seq

	// The lost reply keeps the first event that recognizes its retry.
	if l := &o.lostReply; l.concerns(c, seq) && l.Recognized == 0 {
		l.Recognized = o.w.event
		l.By = s.id
		l.Skipped = skipped
	}
}

// concerns reports whether the lost reply answered the given request.
func (l *LostReply) concerns(c kv.ClientID, seq uint64) bool { return l.Client == c && l.Seq == seq }

// recordExecution records the first event that executes the write of the lost reply in a further entry.
func (l *LostReply) recordExecution(event netsim.EventID, p *kv.Performed) {
	writes := p.Kind != kv.Get && !p.Expired
	isRetry := l.concerns(p.Client, p.Seq) && p.Index != l.Index
	if writes && isRetry && l.Repeated == 0 {
		l.Repeated = event
	}
}
