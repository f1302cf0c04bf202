package service

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Server returns this service implementation to the simulation.
func Server() kv.ServerImplementation {
	return kv.ServerImplementation{Name: "reference", New: func() kv.Server { return new(server) }}
}

// server is one server's part of the key-value service.
type server struct {
	id       raft.ID
	limit    int // maximum log size in bytes, 0 for no limit
	logBytes int // bytes applied since the last snapshot
	applied  raft.Index
	store
	sessions
	reads

	handle  raft.Handle // the handle of the last proposal
	waiting []request   // open requests, in order of arrival
}

// request is a client's request that waits until its entry is applied.
type request struct {
	handle raft.Handle
	client kv.ClientID
	seq    uint64
	index  raft.Index // 0 until the node has accepted the proposal
	term   raft.Term
}

// Step handles one event.
func (s *server) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		*s = server{id: ev.ID, limit: ev.LogLimit}
		s.setReadMode(ev.Reads)
	case *kv.ServerDeliver:
		s.handleRequest(ev.Req, out)
	case *kv.Answered:
		s.handleAnswer(&ev.Answer, out)
	case *kv.Applied:
		for i := range ev.Entries {
			s.apply(&ev.Entries[i], out)
		}
		s.answerReads(out)
		s.compact(out)
	case *kv.Restored:
		s.restore(ev, out)
	case *kv.SetReads:
		s.setReadMode(ev.Reads)
	}
}

// handleRequest proposes a client's command, unless it's a Get that needs no log entry. The server replies with a
// proposal's result only after it has applied the entry.
func (s *server) handleRequest(req *kv.Request, out *kv.ServerEffects) {
	// A client that starts a new operation no longer waits for its earlier ones. But keep the earlier attempts at this
	// operation. Otherwise, if retries came faster than commits, none of them would get a reply.
	s.waiting = slices.DeleteFunc(s.waiting, func(r request) bool { return r.client == req.Client && r.seq < req.Seq })
	s.handle++
	if s.tryRead(req, out) {
		return
	}
	s.waiting = append(s.waiting, request{handle: s.handle, client: req.Client, seq: req.Seq})
	out.Proposals = append(out.Proposals, raft.Proposal{Handle: s.handle, Data: req.Command.AppendTo(nil)})
}

// handleAnswer handles the node's answer to a proposal.
func (s *server) handleAnswer(a *raft.Answer, out *kv.ServerEffects) {
	i := slices.IndexFunc(s.waiting, func(r request) bool { return r.handle == a.Handle })
	if i < 0 {
		s.handleReadAnswer(a, out)
		return
	}
	r := &s.waiting[i]
	switch a.Outcome {
	case raft.Accepted:
		r.index, r.term = a.Index, a.Term
		if r.index > s.applied {
			return
		}
		// The server has already applied another entry at that index.
		out.Reply(kv.Reply{Client: r.client, Seq: r.seq, Status: kv.Lost})
	case raft.NotLeader, raft.Busy:
		out.Reply(kv.Reply{Client: r.client, Seq: r.seq, Status: kv.NotLeader, Leader: a.Leader})
	default:
		out.Reply(kv.Reply{Client: r.client, Seq: r.seq, Status: kv.Lost})
	}
	s.waiting = slices.Delete(s.waiting, i, i+1)
}

// apply applies a committed entry and replies to the request that waits for its index.
func (s *server) apply(e *raft.Entry, out *kv.ServerEffects) {
	s.applied = e.Index
	s.logBytes += e.Size()
	var c kv.Command
	var value []byte
	if e.Kind == raft.EntryCommand {
		var err error
		if c, err = kv.DecodeCommand(e.Data); err != nil {
			c = kv.Command{} // no server can decode it, so all ignore it
		} else {
			value = s.executeOnce(&c, e.Index, out)
		}
	}
	s.waiting = slices.DeleteFunc(s.waiting, func(r request) bool {
		// A single server without a disk can apply a command before the node's Accepted arrives.
		if r.index == 0 && r.client == c.Client && r.seq == c.Seq {
			out.Reply(kv.Reply{Client: r.client, Seq: r.seq, Value: value, Index: e.Index})
			return true
		}
		if r.index == 0 || r.index > e.Index {
			return false
		}
		// Check that the entry is the proposed one. Another leader may have replaced it at this
		// index.
		if r.index == e.Index && r.term == e.Term && r.client == c.Client && r.seq == c.Seq {
			out.Reply(kv.Reply{Client: r.client, Seq: r.seq, Value: value, Index: e.Index})
		} else {
			out.Reply(kv.Reply{Client: r.client, Seq: r.seq, Status: kv.Lost})
		}
		return true
	})
}

// execute performs a command on the store, and reports that in out.Performed. It returns the key's value afterwards.
func (s *server) execute(c *kv.Command, at raft.Index, out *kv.ServerEffects) []byte {
	out.Performed = append(out.Performed, kv.Performed{Index: at, Client: c.Client, Seq: c.Seq, Kind: c.Op.Kind})
	switch c.Op.Kind {
	case kv.Put:
		s.put(c.Op.Key, []byte(c.Op.Value))
	case kv.Append:
		s.put(c.Op.Key, slices.Concat(s.get(c.Op.Key), []byte(c.Op.Value)))
	}
	return s.get(c.Op.Key)
}

// compact offers the node a snapshot once the log has reached its limit (§7).
func (s *server) compact(out *kv.ServerEffects) {
	if s.limit > 0 && s.logBytes >= s.limit {
		s.logBytes = 0
		out.Compacts = append(out.Compacts, raft.Compact{Index: s.applied, State: s.sessions.appendState(s.store.appendState(nil))})
	}
}

// restore replaces the state with a snapshot that compact made on this or another server.
func (s *server) restore(ev *kv.Restored, out *kv.ServerEffects) {
	values, table, err := readState(ev.State)
	if err != nil {
		out.Refused = fmt.Sprintf("a snapshot of %d bytes isn't in this service's format: %v", len(ev.State), err)
		return
	}
	s.store, s.sessions = values, table
	s.applied = ev.Index
	s.logBytes = 0
	s.waiting = nil // the clients will retry
	s.answerReads(out)
}

// readState decodes a snapshot that compact made.
func readState(b []byte) (values store, table sessions, err error) {
	values, b, err = readStore(b)
	if err == nil {
		table, b, err = readSessions(b)
	}
	if err == nil && len(b) > 0 {
		err = fmt.Errorf("%d bytes are left over", len(b))
	}
	return values, table, err
}

// Clone returns an independent copy of the server.
func (s *server) Clone() kv.Server {
	c := *s
	c.store = s.store.clone()
	c.sessions = s.sessions.clone()
	c.reads = s.reads.clone()
	c.waiting = slices.Clone(s.waiting)
	return &c
}

// AppendState appends all state that can affect later steps.
func (s *server) AppendState(b []byte) []byte {
	b = fmt.Appendf(b, "%d %d %d %d %d %v|", s.id, s.limit, s.logBytes, s.applied, s.handle, s.waiting)
	return s.sessions.appendState(s.store.appendState(s.reads.appendState(b)))
}

// Inspect reports the server's state.
func (s *server) Inspect(st *kv.ServerStatus) {
	st.Reset()
	st.Applied = s.applied
	st.LogBytes, st.LogLimit = s.logBytes, s.limit
	for _, c := range s.pairs {
		st.Keys = append(st.Keys, kv.KeyValue{Key: c.key, Value: c.value})
	}
	s.sessions.inspect(st)
	for _, r := range s.waiting {
		if r.index != 0 {
			st.Waiting = append(st.Waiting, kv.Waiter{Client: r.client, Seq: r.seq, Index: r.index, Term: r.term})
		}
	}
	slices.SortStableFunc(st.Waiting, func(a, b kv.Waiter) int { return int(a.Index) - int(b.Index) })
}
