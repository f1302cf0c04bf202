package server

import (
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

func (s *machine) start(ev *kv.ServerStart) {
	*s = machine{
		id: ev.ID, rules: table.Without(ev.Without), logSize: logSize{limit: max(ev.LogLimit, 0)},
		reads: pendingReads{mode: ev.Reads}, sessions: sessions{limit: max(ev.Sessions, 0)},
	}
}

// setRules switches the named rules off, and all others on.
func (s *machine) setRules(without []string) {
	rules := table.Without(without)
	s.rulesChanged = s.rulesChanged || rules != s.rules
	s.rules = rules
}

// Clone returns an independent copy of the server. See [kv.Server].
func (s *machine) Clone() kv.Server {
	c := *s
	c.store = s.store.Clone()
	c.sessions = s.sessions.clone()
	c.proposed = slices.Clone(s.proposed)
	c.waiting = slices.Clone(s.waiting)
	c.reads.list = slices.Clone(s.reads.list)
	return &c
}

// AppendState appends a canonical encoding of the state, using varints and length-prefixed
// lists and strings.
func (s *machine) AppendState(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(s.id))
	b = s.rules.AppendState(b)
	b = binary.AppendUvarint(b, uint64(s.applied))
	b = s.store.AppendTo(b, 0)
	b = s.sessions.appendState(binary.AppendUvarint(b, uint64(s.sessions.limit)))
	b = binary.AppendUvarint(b, uint64(s.lastHandle))
	b = appendWaiters(b, s.proposed)
	b = appendWaiters(b, s.waiting)
	if s.logSize.limit > 0 {
		b = binary.AppendUvarint(b, uint64(s.logSize.limit))
		b = binary.AppendUvarint(b, uint64(s.logSize.bytes))
	}
	return s.reads.appendState(b)
}

func appendWaiters(b []byte, list []waiter) []byte {
	b = binary.AppendUvarint(b, uint64(len(list)))
	for i := range list {
		w := &list[i]
		b = binary.AppendUvarint(b, uint64(w.handle))
		b = binary.AppendUvarint(b, uint64(w.client))
		b = append(b, byte(w.kind))
		b = binary.AppendUvarint(b, w.seq)
		b = binary.AppendUvarint(b, uint64(len(w.key)))
		b = append(b, w.key...)
		if w.kind == kv.CompareAndSwap {
			b = append(binary.AppendUvarint(b, uint64(len(w.old))), w.old...)
		}
		b = binary.AppendUvarint(b, uint64(w.index))
		b = binary.AppendUvarint(b, uint64(w.term))
	}
	return b
}

// Inspect overwrites *st. See [kv.Server].
func (s *machine) Inspect(st *kv.ServerStatus) {
	st.Reset()
	st.Applied = s.applied
	st.ReusesSessions = true
	st.CompareAndSwap = true
	st.LogBytes, st.LogLimit = s.logSize.bytes, s.logSize.limit
	st.Keys = s.store.Inspect(st.Keys)
	st.Sessions, st.SessionLimit = s.sessions.inspect(st.Sessions), s.sessions.limit
	for i := range s.waiting {
		w := &s.waiting[i]
		st.Waiting = append(st.Waiting, kv.Waiter{Client: w.client, Seq: w.seq, Index: w.index, Term: w.term})
	}
	st.Reads = s.reads.mode
	for i := range s.reads.list {
		r := &s.reads.list[i]
		st.Reading = append(st.Reading, kv.Reader{Client: r.client, Seq: r.seq, Key: r.key, Confirmed: r.confirmed, Index: r.index})
	}
}

func (t *sessions) clone() sessions {
	c := sessions{limit: t.limit, changedByRequest: t.changedByRequest, list: slices.Clone(t.list)}
	for i := range c.list {
		c.list[i].kept = slices.Clone(c.list[i].kept)
	}
	return c
}

// inspect appends each session's status, reusing any Kept slices in to's spare capacity.
func (t *sessions) inspect(to []kv.Session) []kv.Session {
	for i := range t.list {
		s := &t.list[i]
		var kept []uint64
		if n := len(to); n < cap(to) {
			kept = to[:n+1][n].Kept[:0]
		}
		for _, a := range s.kept {
			kept = append(kept, a.seq)
		}
		status := kv.Session{Client: s.client, Seq: s.last.seq, Used: s.lastUsed, Lowest: s.lowest, Kept: kept}
		if t.limit > 0 {
			status.ID = raft.Index(s.key)
		}
		to = append(to, status)
	}
	return to
}

// report tells the driver what the command at index did, for the checkers and the display.
func (r *result) report(c *decodedCommand, index raft.Index, out *kv.ServerEffects) {
	p := out.NewPerformed()
	p.Index = index
	p.Client = c.client
	p.Seq = c.seq
	p.Kind = c.kind
	p.Duplicate = r.duplicate
	p.Expired = r.expired
	p.Swapped = r.swapped
	p.Ended = r.ended
	p.EndedOf = r.endedClient
}
