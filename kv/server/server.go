// Package server implements the replicated key-value service on top of a consensus node:
// the store, the sessions that make each write take effect exactly once, and the
// server machine, which proposes, applies and replies.
package server

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Implementation returns the service of this package, for use by a driver.
func Implementation() kv.ServerImplementation {
	return kv.ServerImplementation{Name: "raftarium", New: New, Rules: Rules(), CompareAndSwap: true}
}

// New returns a server that has not been started.
func New() kv.Server { return new(machine) }

// machine is the service's part of a server. The fields applied, store and sessions
// result from the log. The fields proposed, waiting, reading and handle belong to
// requests that this server received since its start.
type machine struct {
	id       raft.ID
	rules    raft.RuleSet
	mixed    bool // the rules have changed since the start
	applied  raft.Index
	log      log
	store    store
	sessions sessions

	handle raft.Handle // last handle used
	// proposed holds the requests without an answer from the consensus node, by
	// increasing handle. waiting holds those whose entry is in the log, by increasing
	// index. An operation is at most once in these two lists and in reading.
	proposed []waiter
	waiting  []waiter
	reading  reading

	// chunk is the buffer for encoded commands. The written part is immutable, because
	// log entries share it. Only the spare capacity is used for new commands.
	chunk []byte
}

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

// chunkSize is the size of a buffer for commands, in bytes.
const chunkSize = 4096

// Step handles one event. See [kv.Server].
func (s *machine) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		s.start(ev)
	case *kv.ServerDeliver:
		s.request(ev.Req, out)
	case *kv.Answered:
		s.answered(&ev.Answer, out)
	case *kv.Applied:
		s.apply(ev.Entries, out)
		if len(s.reading.list) > 0 {
			s.serveReads(out)
		}
		if s.log.limit > 0 {
			s.compact(ev.Entries, out)
		}
	case *kv.Restored:
		s.restore(ev, out)
		s.serveReads(out)
	case *kv.SetReads:
		s.setReads(ev.Reads, out)
	case *kv.SetRules:
		rules := table.Without(ev.Without)
		s.mixed = s.mixed || rules != s.rules
		s.rules = rules
	}
}

// start resets the machine.
func (s *machine) start(ev *kv.ServerStart) {
	*s = machine{
		id: ev.ID, rules: table.Without(ev.Without), log: log{limit: max(ev.LogLimit, 0)}, reading: reading{by: ev.Reads},
		sessions: sessions{limit: max(ev.Sessions, 0)},
	}
}

// request handles a client's request. It answers a duplicate from the session table, and
// proposes the operation unless that is already in progress.
func (s *machine) request(req *kv.Request, out *kv.ServerEffects) {
	op := &req.Op
	if op.Kind == kv.Get && !s.rules.On(readsThroughLog) {
		out.Reply(kv.Reply{Client: req.Client, Seq: req.Seq, Value: s.store.get([]byte(op.Key))})
		return
	}
	if s.sessions.limit > 0 && !s.admit(req, out) {
		return
	}
	switch v, first := s.sessions.judge(s.rules, req.Client, req.Session, req.Seq); {
	case v == stale:
		return // a delayed duplicate: the client has already received its reply
	case v == repeated && op.Kind != kv.Get:
		swapped := s.repeatedResult(first, op.Kind, []byte(op.Key), []byte(op.Old))
		out.Reply(kv.Reply{Client: req.Client, Seq: req.Seq, Index: first.index, Duplicate: true, Swapped: swapped})
		return
	}
	if !s.supersede(req) {
		return
	}
	s.handle++
	if op.Kind == kv.Get && s.reading.by != kv.ReadsByLog {
		s.read(req, out)
		return
	}
	s.proposed = append(s.proposed, waiter{
		handle: s.handle, client: req.Client, seq: req.Seq, kind: op.Kind, key: op.Key, old: op.Old,
	})
	out.Proposals = append(out.Proposals, raft.Proposal{Handle: s.handle, Data: s.encode(req)})
}

// repeatedResult returns Reply.Swapped for a duplicate of a write. The first execution may
// have changed the value, so a second comparison can have another result.
func (s *machine) repeatedResult(first answer, kind kv.Kind, key, old []byte) (swapped bool) {
	if kind == kv.CompareAndSwap && !s.rules.On(keepSwapResult) {
		return s.store.equals(key, old)
	}
	return first.swapped
}

// admit handles the session of a request, and reports whether the request continues.
// Whether a session exists is decided only when the entry is applied: a server that lags
// behind does not know the latest sessions yet.
func (s *machine) admit(req *kv.Request, out *kv.ServerEffects) bool {
	if req.Op.Kind != kv.Register {
		s.sessions.use(s.rules, byRequest, req.Client, req.Session, s.applied)
		return true
	}
	if s.rules.On(registerThroughLog) {
		return true
	}
	id, _ := s.sessions.open(req.Client, req.Op.Value, s.applied+1)
	s.sessions.seen = true
	out.Reply(kv.Reply{Client: req.Client, Seq: req.Seq, Index: id})
	return false
}

// supersede drops older requests of the client, which it no longer waits for. It returns
// false if this request or a newer one is already in progress.
func (s *machine) supersede(req *kv.Request) bool {
	if len(s.reading.list) > 0 && !s.reading.supersede(req) {
		return false
	}
	if req.Lowest != 0 {
		return s.supersedeBelow(req)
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

// supersedeBelow implements supersede for a client with several outstanding operations.
func (s *machine) supersedeBelow(req *kv.Request) bool {
	for _, list := range [...]*[]waiter{&s.proposed, &s.waiting} {
		for i := 0; i < len(*list); i++ {
			switch w := &(*list)[i]; {
			case w.client != req.Client:
			case w.seq == req.Seq:
				return false
			case w.seq < req.Lowest:
				remove(list, i)
				i--
			}
		}
	}
	return true
}

// encode returns the encoded command, which is immutable.
func (s *machine) encode(req *kv.Request) []byte {
	const numbers = 5 + 10 + 1 + 10 + 10 + 3*10 // client, seq, kind, session, lowest and three lengths, at most
	if need := numbers + len(req.Op.Key) + len(req.Op.Value) + len(req.Op.Old); cap(s.chunk)-len(s.chunk) < need {
		s.chunk = make([]byte, 0, max(need, chunkSize))
	}
	from := len(s.chunk)
	s.chunk = req.Command.AppendTo(s.chunk)
	return limited(s.chunk[from:])
}

// answered handles the node's answer to a proposal. It ignores answers to requests that
// were superseded or already have a reply.
func (s *machine) answered(a *raft.Answer, out *kv.ServerEffects) {
	if len(s.reading.list) > 0 && s.readAnswered(a, out) {
		return
	}
	if i := withHandle(s.proposed, a.Handle); i >= 0 {
		w := s.proposed[i]
		remove(&s.proposed, i)
		switch a.Outcome {
		case raft.Accepted:
			w.index, w.term = a.Index, a.Term
			s.accepted(w, out)
		case raft.NotLeader:
			out.Reply(w.refused(a.Leader))
		case raft.Busy:
			r := w.refused(a.Leader)
			if a.Leader == raft.None { // otherwise a leadership transfer is in progress
				r.Status = kv.Busy
			}
			out.Reply(r)
		default:
			out.Reply(w.lost())
		}
		return
	}
	if i := withHandle(s.waiting, a.Handle); i >= 0 && a.Outcome == raft.Lost {
		if w := s.waiting[i]; !s.decides(&w, nil, nil) {
			remove(&s.waiting, i)
			out.Reply(w.lost())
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
		// answerEarly would already have replied.
		out.Reply(w.lost())
		return
	}
	i := len(s.waiting)
	for i > 0 && s.waiting[i-1].index > w.index {
		i--
	}
	s.waiting = append(s.waiting, waiter{})
	copy(s.waiting[i+1:], s.waiting[i:])
	s.waiting[i] = w
}

// apply executes committed entries and replies to the requests that waited for them.
func (s *machine) apply(entries []raft.Entry, out *kv.ServerEffects) {
	var c view
	var res result
	done := 0
	for i := range entries {
		e := &entries[i]
		s.applied = e.Index
		var command *view
		// All servers skip an entry that they cannot decode.
		if e.Kind == raft.EntryCommand && c.read(e.Data) {
			command = &c
			res.clear()
			s.perform(command, e.Index, &res)
			p := out.NewPerformed()
			p.Index, p.Client, p.Seq, p.Kind = e.Index, c.client, c.seq, c.kind
			p.Duplicate, p.Expired, p.Swapped, p.Ended, p.EndedOf = res.duplicate, res.expired, res.swapped, res.ended, res.endedOf
		}
		for ; done < len(s.waiting) && s.waiting[done].index <= e.Index; done++ {
			if w := &s.waiting[done]; s.decides(w, e, command) {
				res.reply(w, e.Index, out)
			} else {
				out.Reply(w.lost())
			}
		}
		if command != nil && len(s.proposed) > 0 {
			s.answerEarly(command, e.Index, &res, out)
		}
	}
	if done > 0 {
		s.waiting = slices.Delete(s.waiting, 0, done)
	}
}

// decides reports whether the applied entry e is the one that w waits for. c is the
// command in e, or nil. e is nil if the leadership was lost.
func (s *machine) decides(w *waiter, e *raft.Entry, c *view) bool {
	if !s.rules.On(checkAppliedEntry) {
		return true
	}
	return c != nil && e.Index == w.index && e.Term == w.term && c.client == w.client && c.seq == w.seq
}

// answerEarly replies to a request whose operation was applied before the node answered
// its proposal. This happens if the entry came from another leader, or if the node
// reports in this order.
func (s *machine) answerEarly(c *view, at raft.Index, res *result, out *kv.ServerEffects) {
	for i := range s.proposed {
		if w := &s.proposed[i]; w.client == c.client && w.seq == c.seq {
			res.reply(w, at, out)
			remove(&s.proposed, i)
			return
		}
	}
}

// result is the result of executing a command.
type result struct {
	value     []byte     // of a Get
	swapped   bool       // of a CompareAndSwap
	session   raft.Index // of a Register
	duplicate bool       // the operation had already taken effect
	stale     bool       // in addition, the client no longer waits for it
	expired   bool       // the session does not exist
	// ended is the session that an Expire ended, or that a Register ended to make room.
	// endedOf is its client.
	ended   raft.Index
	endedOf kv.ClientID
}

// reply replies to w with the result of the entry at index.
func (r *result) reply(w *waiter, index raft.Index, out *kv.ServerEffects) {
	if r.expired {
		out.Reply(kv.Reply{Client: w.client, Seq: w.seq, Status: kv.Expired})
	} else if !r.stale {
		reply := out.NewReply()
		reply.Client, reply.Seq, reply.Value, reply.Swapped = w.client, w.seq, r.value, r.swapped
		reply.Index, reply.Duplicate = cmp.Or(r.session, index), r.duplicate
	}
}

func (r *result) clear() {
	r.value, r.swapped, r.duplicate, r.stale, r.expired = nil, false, false, false, false
	r.session, r.ended, r.endedOf = 0, 0, 0
}

// perform executes a command, unless the session table shows that it has already taken
// effect. It writes the result to res, which must be clear. A repeated Get is executed
// again: it changes nothing, and its earlier result is not kept.
func (s *machine) perform(c *view, at raft.Index, res *result) {
	if s.sessions.limit > 0 {
		if c.kind == kv.Register {
			id, ended := s.sessions.open(c.client, string(c.value), at)
			res.session, res.ended, res.endedOf = id, raft.Index(ended.key), ended.client
			return
		}
		if c.kind == kv.Expire {
			ended := s.sessions.end(c.session)
			res.ended, res.endedOf = raft.Index(ended.key), ended.client
			return
		}
		if !s.sessions.use(s.rules, byEntry, c.client, c.session, at) {
			res.expired = true
			return
		}
	}
	if c.kind == kv.Expire {
		return // without registered sessions, none can end
	}
	executed := answer{seq: c.seq, index: at, swapped: c.kind == kv.CompareAndSwap && s.store.equals(c.key, c.old)}
	if !s.sessions.advance(c, executed) {
		v, first := fresh, answer{}
		if s.rules.On(dedupAtApply) {
			v, first = s.sessions.judge(s.rules, c.client, c.session, c.seq)
		}
		if v == stale || v == repeated && c.kind != kv.Get {
			res.duplicate, res.stale = true, v == stale
			res.swapped = v == repeated && s.repeatedResult(first, c.kind, c.key, c.old)
			return
		}
		s.sessions.record(s.rules, c, executed)
	}
	switch c.kind {
	case kv.Put:
		s.store.put(c.key, c.value)
	case kv.Append:
		s.store.append(c.key, c.value)
	case kv.CompareAndSwap:
		if res.swapped = executed.swapped; res.swapped {
			s.store.put(c.key, c.value)
		}
	case kv.Get:
		res.value = s.store.get(c.key)
	}
}

// refused returns the reply that this server does not accept w's request.
func (w *waiter) refused(leader raft.ID) kv.Reply {
	return kv.Reply{Client: w.client, Seq: w.seq, Status: kv.NotLeader, Leader: leader}
}

// lost returns the reply that w's entry may have been overwritten.
func (w *waiter) lost() kv.Reply {
	return kv.Reply{Client: w.client, Seq: w.seq, Status: kv.Lost}
}

func withHandle(list []waiter, h raft.Handle) int {
	for i := range list {
		if list[i].handle == h {
			return i
		}
	}
	return -1
}

// remove removes element i and keeps the order.
func remove(list *[]waiter, i int) {
	l := *list
	copy(l[i:], l[i+1:])
	l[len(l)-1] = waiter{}
	*list = l[:len(l)-1]
}
