// Package server implements the replicated key-value service on top of a consensus node.
//
// server.go follows a request: the check for a duplicate, the proposal, the execution of the
// committed entry, and the reply. session.go has the session table, which makes each write
// take effect exactly once, and store.go has the keys and values.
package server

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Implementation returns the service of this package, for use by a driver.
func Implementation() kv.ServerImplementation {
	return kv.ServerImplementation{Name: "raftarium", New: New, Rules: Rules()}
}

// New returns a server that has not been started.
func New() kv.Server { return new(machine) }

// machine is the service's part of a server.
type machine struct {
	id           raft.ID
	rules        raft.RuleSet
	rulesChanged bool // since the start

	// The state that results from the log:
	applied  raft.Index
	store    store
	sessions sessions
	logSize  logSize

	// The requests without a reply. An operation is in at most one of the three lists.
	proposed   []waiter // without an answer from the consensus node, by increasing handle
	waiting    []waiter // with an entry in the log, by increasing index
	reads      pendingReads
	lastHandle raft.Handle

	commands commandBuffer
}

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
		if len(s.reads.list) > 0 {
			s.serveReads(out)
		}
		if s.logSize.limit > 0 {
			s.compact(ev.Entries, out)
		}
	case *kv.Restored:
		s.restore(ev, out)
		s.serveReads(out)
	case *kv.SetReads:
		s.setReads(ev.Reads, out)
	case *kv.SetRules:
		rules := table.Without(ev.Without)
		s.rulesChanged = s.rulesChanged || rules != s.rules
		s.rules = rules
	}
}

// start resets the machine.
func (s *machine) start(ev *kv.ServerStart) {
	*s = machine{
		id: ev.ID, rules: table.Without(ev.Without), logSize: logSize{limit: max(ev.LogLimit, 0)},
		reads: pendingReads{mode: ev.Reads}, sessions: sessions{limit: max(ev.Sessions, 0)},
	}
}

// request handles a client's request. It answers a duplicate from the session table, and
// proposes any other operation, unless that is already in progress.
func (s *machine) request(req *kv.Request, out *kv.ServerEffects) {
	op := &req.Op
	if op.Kind == kv.Get && !s.rules.On(readsThroughLog) {
		out.Reply(kv.Reply{Client: req.Client, Seq: req.Seq, Value: s.store.get([]byte(op.Key))})
		return
	}
	if s.sessions.limit > 0 && s.handleSessionRequest(req, out) {
		return
	}
	switch state, first := s.sessions.lookUp(s.rules, req.Client, req.Session, req.Seq); {
	case state == opStale:
		return // a delayed duplicate: the client has already received its reply
	case state == opRepeated && op.Kind != kv.Get:
		swapped := s.repeatedResult(first, op.Kind, []byte(op.Key), []byte(op.Old))
		out.Reply(kv.Reply{Client: req.Client, Seq: req.Seq, Index: first.index, Duplicate: true, Swapped: swapped})
		return
	}
	if !s.supersede(req) {
		return
	}
	if op.Kind == kv.Get && s.reads.mode != kv.ReadsByLog {
		s.read(req, out)
	} else {
		s.propose(req, out)
	}
}

// repeatedResult returns Reply.Swapped for a duplicate of a write. The first execution may
// have changed the value, so a second comparison can have another result.
func (s *machine) repeatedResult(first savedResult, kind kv.Kind, key, old []byte) (swapped bool) {
	if kind == kv.CompareAndSwap && !s.rules.On(keepSwapResult) {
		return s.store.equals(key, old)
	}
	return first.swapped
}

// propose asks the consensus node to append the request's command to the log. The request
// then waits for the node's answer, and for its entry: see waiters.go.
func (s *machine) propose(req *kv.Request, out *kv.ServerEffects) {
	s.lastHandle++
	s.proposed = append(s.proposed, waiter{
		handle: s.lastHandle, client: req.Client, seq: req.Seq, kind: req.Op.Kind, key: req.Op.Key, old: req.Op.Old,
	})
	out.Proposals = append(out.Proposals, raft.Proposal{Handle: s.lastHandle, Data: s.commands.encode(&req.Command)})
}

// apply executes committed entries and replies to the requests that waited for them.
func (s *machine) apply(entries []raft.Entry, out *kv.ServerEffects) {
	var decoded decodedCommand
	var res result
	waiting := s.waiting
	for i := range entries {
		e := &entries[i]
		s.applied = e.Index
		var c *decodedCommand
		// All servers skip an entry that they cannot decode.
		if e.Kind == raft.EntryCommand && decoded.decode(e.Data) {
			c, res = &decoded, result{}
			s.execute(c, e.Index, &res)
			res.report(c, e.Index, out)
		}
		for ; len(waiting) > 0 && waiting[0].index <= e.Index; waiting = waiting[1:] {
			if w := &waiting[0]; s.isOwnEntry(w, e, c) {
				res.reply(w, e.Index, out)
			} else {
				out.Reply(w.lostReply())
			}
		}
		if c != nil && len(s.proposed) > 0 {
			s.replyToProposed(c, e.Index, &res, out)
		}
	}
	s.waiting = slices.Delete(s.waiting, 0, len(s.waiting)-len(waiting))
}

// execute executes a command, unless the session table shows that it has already taken
// effect. A repeated Get is executed again: it changes nothing, and its earlier result is
// not kept. res must be zero.
func (s *machine) execute(c *decodedCommand, index raft.Index, res *result) {
	if s.handleSessionCommand(c, index, res) {
		return
	}
	if s.rules.On(dedupAtApply) {
		switch state, first := s.sessions.lookUp(s.rules, c.client, c.session, c.seq); {
		case state == opStale:
			res.duplicate, res.stale = true, true
			return
		case state == opRepeated && c.kind != kv.Get:
			res.duplicate, res.swapped = true, s.repeatedResult(first, c.kind, c.key, c.old)
			return
		}
	}
	switch c.kind {
	case kv.Get:
		res.value = s.store.get(c.key)
	case kv.Put:
		s.store.put(c.key, c.value)
	case kv.Append:
		s.store.append(c.key, c.value)
	case kv.CompareAndSwap:
		if res.swapped = s.store.equals(c.key, c.old); res.swapped {
			s.store.put(c.key, c.value)
		}
	}
	s.sessions.record(s.rules, c, savedResult{seq: c.seq, index: index, swapped: res.swapped})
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

// report tells the driver the effect of the command at index, for checkers and for display.
func (r *result) report(c *decodedCommand, index raft.Index, out *kv.ServerEffects) {
	p := out.NewPerformed()
	p.Index, p.Client, p.Seq, p.Kind = index, c.client, c.seq, c.kind
	p.Duplicate, p.Expired, p.Swapped, p.Ended, p.EndedOf = r.duplicate, r.expired, r.swapped, r.ended, r.endedOf
}
