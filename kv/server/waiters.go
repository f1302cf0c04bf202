package server

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Requests between their proposal and their reply. A request moves from machine.proposed to
// machine.waiting when the consensus node accepts it.

// waiter is a request without a reply yet.
type waiter struct {
	handle raft.Handle
	client kv.ClientID
	kind   kv.Kind
	seq    uint64
	key    string
	old    string     // of a CompareAndSwap
	index  raft.Index // 0 until accepted
	term   raft.Term
}

// answered handles the node's answer to a proposal. It ignores answers to requests that
// were superseded or already have a reply.
func (s *machine) answered(a *raft.Answer, out *kv.ServerEffects) {
	if len(s.reads.list) > 0 && s.readAnswered(a, out) {
		return
	}
	if i := indexOfHandle(s.proposed, a.Handle); i >= 0 {
		w := s.proposed[i]
		remove(&s.proposed, i)
		switch a.Outcome {
		case raft.Accepted:
			w.index, w.term = a.Index, a.Term
			s.accepted(w, out)
		case raft.NotLeader:
			out.Reply(w.notLeaderReply(a.Leader))
		case raft.Busy:
			r := w.notLeaderReply(a.Leader)
			if a.Leader == raft.None { // otherwise a leadership transfer is in progress
				r.Status = kv.Busy
			}
			out.Reply(r)
		default:
			out.Reply(w.lostReply())
		}
		return
	}
	if i := indexOfHandle(s.waiting, a.Handle); i >= 0 && a.Outcome == raft.Lost {
		if w := s.waiting[i]; !s.isOwnEntry(&w, nil, nil) {
			remove(&s.waiting, i)
			out.Reply(w.lostReply())
		}
	}
}

// accepted lets a request wait until the entry at its index is applied.
func (s *machine) accepted(w waiter, out *kv.ServerEffects) {
	if !s.rules.On(answerAfterCommit) {
		r := kv.Reply{Client: w.client, Seq: w.seq, Index: w.index}
		if w.kind == kv.Get {
			r.Value = s.store.get([]byte(w.key))
		}
		r.Swapped = w.kind == kv.CompareAndSwap && s.store.equals([]byte(w.key), []byte(w.old))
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

// isOwnEntry reports whether the applied entry e is the one that w waits for. c is the
// command in e, or nil. e is nil if the leadership was lost.
func (s *machine) isOwnEntry(w *waiter, e *raft.Entry, c *decodedCommand) bool {
	if !s.rules.On(checkAppliedEntry) {
		return true
	}
	return c != nil && e.Index == w.index && e.Term == w.term && c.client == w.client && c.seq == w.seq
}

// replyToProposed replies to a request whose operation was applied before the node answered
// its proposal. This happens if the entry came from another leader, or if the node
// reports in this order.
func (s *machine) replyToProposed(c *decodedCommand, at raft.Index, res *result, out *kv.ServerEffects) {
	for i := range s.proposed {
		if w := &s.proposed[i]; w.client == c.client && w.seq == c.seq {
			res.reply(w, at, out)
			remove(&s.proposed, i)
			return
		}
	}
}

// supersede drops older requests of the client, which it no longer waits for. It returns
// false if this request or a newer one is already in progress.
func (s *machine) supersede(req *kv.Request) bool {
	if len(s.reads.list) > 0 && !s.reads.supersede(req) {
		return false
	}
	if req.Lowest != 0 {
		return s.supersedeInWindow(req)
	}
	for _, list := range [...]*[]waiter{&s.proposed, &s.waiting} {
		for i := range *list {
			if w := &(*list)[i]; w.client == req.Client {
				if w.seq >= req.Seq {
					return false
				}
				remove(list, i)
				return true
			}
		}
	}
	return true
}

// notLeaderReply returns the reply that this server does not accept w's request.
func (w *waiter) notLeaderReply(leader raft.ID) kv.Reply {
	return kv.Reply{Client: w.client, Seq: w.seq, Status: kv.NotLeader, Leader: leader}
}

// lostReply returns the reply that w's entry may have been overwritten.
func (w *waiter) lostReply() kv.Reply {
	return kv.Reply{Client: w.client, Seq: w.seq, Status: kv.Lost}
}

// indexOfHandle returns the position of the waiter with a handle, or -1.
func indexOfHandle(list []waiter, h raft.Handle) int {
	for i := range list {
		if list[i].handle == h {
			return i
		}
	}
	return -1
}

// remove removes element i and keeps the order.
func remove(list *[]waiter, i int) { *list = slices.Delete(*list, i, i+1) }
