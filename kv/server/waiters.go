package server

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// A request starts in machine.proposed, moves to machine.waiting when the consensus node
// accepts it, and leaves when it gets a reply or is superseded.

// waiter is a proposed request awaiting its reply.
type waiter struct {
	handle raft.Handle
	client kv.ClientID
	kind   kv.Kind
	seq    uint64
	key    string
	old    string     // a CompareAndSwap's expected value
	index  raft.Index // 0 until accepted
	term   raft.Term
}

type waiters []waiter

// find returns the position of the waiter with handle h, or -1.
func (l waiters) find(h raft.Handle) int {
	for i := range l {
		if l[i].handle == h {
			return i
		}
	}
	return -1
}

// take removes and returns the waiter at position i.
func (l *waiters) take(i int) waiter {
	w := (*l)[i]
	*l = slices.Delete(*l, i, i+1)
	return w
}

// anyUpTo reports whether a request is waiting for index or an earlier one. l must be
// sorted by index.
func (l waiters) anyUpTo(index raft.Index) bool { return len(l) > 0 && l[0].index <= index }

// accepted queues w until the entry at its index is applied.
func (s *machine) accepted(w waiter, a *raft.Answer, out *kv.ServerEffects) {
	w.index = a.Index
	w.term = a.Term
	if !s.rules.On(answerAfterCommit) {
		r := kv.Reply{Client: w.client, Seq: w.seq, Index: w.index}
		if w.kind == kv.Get {
			r.Value = s.store.Get([]byte(w.key))
		}
		r.Swapped = w.kind == kv.CompareAndSwap && s.store.Equals([]byte(w.key), []byte(w.old))
		out.Reply(r)
		return
	}
	if w.index <= s.applied {
		// Another entry was applied at this index. If it were the operation itself,
		// replyToProposed would already have replied.
		out.Reply(w.lostReply())
		return
	}
	i := len(s.waiting)
	for i > 0 && s.waiting[i-1].index > w.index {
		i--
	}
	s.waiting = slices.Insert(s.waiting, i, w)
}

// skipEntry handles an applied entry that has no valid command. If a request is waiting for
// this index, its own entry has been overwritten.
func (s *machine) skipEntry(index raft.Index, out *kv.ServerEffects) {
	for s.waiting.anyUpTo(index) {
		w := s.waiting.take(0)
		if s.trustsIndexAlone() {
			w.reply(result{}, index, out)
		} else {
			out.Reply(w.lostReply())
		}
	}
}

// replyToProposed replies to a request whose operation was applied before the node answered
// its proposal. This happens if the entry came from another leader, or if the node reports
// the commit first.
func (s *machine) replyToProposed(e *raft.Entry, c *decodedCommand, res result, out *kv.ServerEffects) {
	for i := range s.proposed {
		if w := &s.proposed[i]; w.client == c.client && w.seq == c.seq {
			w.reply(res, e.Index, out)
			s.proposed.take(i)
			return
		}
	}
}

// admit drops the client's superseded requests. It returns false if req is already in
// progress, or is itself superseded.
func (s *machine) admit(req *kv.Request) bool {
	if len(s.reads.list) > 0 && !s.reads.admit(req) {
		return false
	}
	if req.Lowest != 0 {
		return s.admitInWindow(req)
	}
	for _, list := range [...]*waiters{&s.proposed, &s.waiting} {
		for i := range *list {
			if w := &(*list)[i]; w.client == req.Client {
				if w.seq >= req.Seq {
					return false
				}
				list.take(i)
				return true
			}
		}
	}
	return true
}

// refusal translates the node's refusal into a reply to the client.
func (w *waiter) refusal(a *raft.Answer) kv.Reply {
	switch {
	case a.Outcome == raft.Busy && a.Leader == raft.None:
		return kv.Reply{Client: w.client, Seq: w.seq, Status: kv.Busy}
	case a.Outcome == raft.Busy, a.Outcome == raft.NotLeader:
		// During a leadership transfer, a Busy answer names the target.
		return kv.Reply{Client: w.client, Seq: w.seq, Status: kv.NotLeader, Leader: a.Leader}
	}
	return w.lostReply()
}

// lostReply tells the client that its entry may have been overwritten.
func (w *waiter) lostReply() kv.Reply {
	return kv.Reply{Client: w.client, Seq: w.seq, Status: kv.Lost}
}
