package voice

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// operationNews returns the fact of the note at an index, which is about a client's operation.
func (in *Instant) operationNews(i int) fact {
	n := &in.Notes[i]
	switch n.Says {
	case cluster.SaysRequest:
		return in.retry(i)
	case cluster.SaysRedirect:
		return in.redirect(n)
	case cluster.SaysReplyLost:
		return in.lostReply(n)
	case cluster.SaysDuplicate:
		return in.duplicate(n)
	case cluster.SaysResult:
		return in.result(n)
	case cluster.SaysRead:
		return quote(routine, topic{kind: topicAnswer}, n)
	case cluster.SaysGivenUp:
		text := fmt.Sprintf("C%d gets no result from S%d, and does not retry.", n.Client, n.Server)
		return say(routine, topic{kind: topicAnswer}, text).withTone(Warning)
	}
	return fact{}
}

// outstanding returns an operation that its client waits for.
func (in *Instant) outstanding(client kv.ClientID, seq uint64) (op kv.Op, ok bool) {
	c := in.Client(client)
	if c == nil {
		return kv.Op{}, false
	}
	for _, o := range c.Outstanding {
		if o.Seq == seq {
			return o.Op, true
		}
	}
	return c.Op, c.Busy && c.Seq == seq // a machine may leave Outstanding empty
}

func (in *Instant) isOutstanding(client kv.ClientID, seq uint64) bool {
	_, ok := in.outstanding(client, seq)
	return ok
}

// redirect returns the fact of a server that sends a client to the leader.
func (in *Instant) redirect(n *cluster.Note) fact {
	sent, ok := in.outstanding(n.Client, n.Seq)
	if handsOver := n.Because == cluster.BecauseLeading; !ok || handsOver {
		return fact{}
	}
	id, op := n.Server, operationNoun(n.Client, n.Seq, sent)
	text := fmt.Sprintf("S%d is not the leader, so it redirects C%d with %s to S%d.", id, n.Client, op.own, n.Peer)
	return say(minor, topic{kind: topicRedirect}, text).about(op).while(func(in *Instant) bool { return !leads(in.Server(id)) })
}

// lostReply returns the fact of a reply that does not reach its client.
func (in *Instant) lostReply(n *cluster.Note) fact {
	client, seq := n.Client, n.Seq
	op := operationNoun(client, seq, n.Op)
	f := say(minor, topic{kind: topicLostReply}, fmt.Sprintf("S%d's reply for %v is lost, so C%d does not know the outcome.", n.Server, op, client))
	if n.Because == cluster.BecauseDropped { // the user waits for this loss
		f.rank, f.topic = major, eventTopic(n)
	}
	return f.withTone(Warning).about(op).while(func(in *Instant) bool { return in.isOutstanding(client, seq) })
}

// retry returns the fact of the request at an index, if it follows a timeout.
func (in *Instant) retry(i int) fact {
	n := &in.Notes[i]
	if n.Try < 2 || in.Playback != nil || !in.isOutstanding(n.Client, n.Seq) {
		return fact{}
	}
	previous := in.unansweredTry(i)
	if previous == nil || n.At.Sub(previous.At) < kv.DefaultClientTiming.Timeout {
		return fact{}
	}
	op := operationNoun(n.Client, n.Seq, n.Op)
	text := fmt.Sprintf("C%d gets no reply from S%d in time, so it sends %s again, to S%d.", n.Client, previous.Server, op.own, n.Server)
	return say(minor, topic{kind: topicTimeout}, text).withTone(Warning).about(op)
}

// unansweredTry returns the request before the retry at an index. It returns nil if the client has
// received a reply to it.
func (in *Instant) unansweredTry(i int) *cluster.Note {
	const maxNotes = 256
	retry := &in.Notes[i]
	for k := i - 1; k >= max(i-maxNotes, 0); k-- {
		switch n := &in.Notes[k]; {
		case n.Client != retry.Client || n.Seq != retry.Seq:
		case n.Says == cluster.SaysRequest:
			return n
		case n.Says == cluster.SaysRedirect || n.Says == cluster.SaysRequestRefused:
			return nil
		}
	}
	return nil
}

// keptExactlyOnce reports whether the judge confirms that no operation was executed twice.
func (in *Instant) keptExactlyOnce() bool {
	return in.Verdict.ExactlyOnce && in.Verdict.Judges(check.ExactlyOnce)
}

// duplicate returns the fact of a retry that the session table has stopped.
func (in *Instant) duplicate(n *cluster.Note) fact {
	d := in.Service.Duplicate
	if isThisNote := d.Of != nil && d.At == n.At && d.Of.Client == n.Client && d.Of.Seq == n.Seq; !isThisNote {
		return fact{}
	}
	stopped := d.Answered || d.Of.Skipped
	if !stopped || d.Of.Op.Kind == kv.Get || in.ComparesAgain(&d.Of.Op) {
		return fact{}
	}
	op := operationNoun(n.Client, n.Seq, d.Of.Op)
	text := fmt.Sprintf("The session table skips the second copy of %v, at index %d", op, d.Of.Index)
	if d.Answered {
		request := "the retry"
		if n.Because != cluster.BecauseRetry { // the network has delayed or duplicated the first try
			request = "a late copy"
		}
		text = fmt.Sprintf("S%d answers %s of %v from its session table, without a new entry", d.Server, request, op)
	}
	texts := []string{text + "."}
	// A compare-and-swap that has failed takes no effect at all.
	if first := in.Service.Find(n.Client, n.Seq); d.Of.Op.Kind != kv.CompareAndSwap || first != nil && first.Swapped {
		texts = slices.Insert(texts, 0, fmt.Sprintf("%s: %v takes effect once.", text, op))
	}
	return say(major, topic{kind: topicExactlyOnce, subject: op.subject}, texts...).withTone(Good).about(op).while((*Instant).keptExactlyOnce)
}

// result returns the fact of a completed operation, if it teaches something.
func (in *Instant) result(n *cluster.Note) fact {
	c := in.Client(n.Client)
	if c == nil || c.Last.Seq != n.Seq {
		return fact{}
	}
	op := operationNoun(n.Client, n.Seq, c.LastOp)
	t := topic{kind: topicResult, subject: op.subject}
	switch {
	case c.Last.Expired:
		text := fmt.Sprintf("C%d's session has expired, so it does not learn whether %s took effect.", c.ID, op.own)
		return say(major, t, text).withTone(Warning).about(op)
	case c.LastOp.Kind == kv.CompareAndSwap:
		return say(major, t, fmt.Sprintf("C%d is told that %s has %s.", c.ID, op.own, cluster.SwapResult(c.Last.Swapped))).about(op)
	case c.LastOp.Kind == kv.Get || c.Last.Tries < 2 || !in.Verdict.Safety:
		return fact{}
	}
	return in.successfulRetry(op)
}

// successfulRetry returns the fact of a write whose first entry has lost against another leader's.
func (in *Instant) successfulRetry(op noun) fact {
	client := op.subject.Client
	done, lost := in.Service.Find(client, op.subject.Seq), in.lostCopy(op)
	if done == nil || lost == nil {
		return fact{}
	}
	where := fmt.Sprint("at index ", lost.Index)
	if lost.Index == done.Index {
		where = fmt.Sprint("from term ", lost.Term)
	}
	return say(major, topic{kind: topicExactlyOnce, subject: op.subject},
		fmt.Sprintf("After C%d's retry, %v is at index %d. The copy %s never committed, so %[2]v takes effect once.", client, op, done.Index, where),
		fmt.Sprintf("C%d has retried, and %v takes effect once, at index %d.", client, op, done.Index),
	).withTone(Good).about(op).while((*Instant).keptExactlyOnce)
}

// lostCopy returns an entry of an operation at whose index another one is committed, or nil.
func (in *Instant) lostCopy(op noun) *raft.Entry {
	for i := range in.Servers {
		s := &in.Servers[i]
		for _, e := range slices.Concat(lastEntries(s.Overwritten), uncommitted(s)) {
			if in.conflicts(&e) && entryNoun(&e).subject == op.subject {
				return &e
			}
		}
	}
	return nil
}
