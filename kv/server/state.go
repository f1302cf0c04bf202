package server

import (
	"encoding/binary"
	"slices"

	"raftarium/kv"
)

// Clone returns a machine with the same state and behavior. See [kv.Server].
func (s *machine) Clone() kv.Server {
	c := *s
	c.store = s.store.clone()
	c.sessions = s.sessions.clone()
	c.proposed = slices.Clone(s.proposed)
	c.waiting = slices.Clone(s.waiting)
	c.reads.list = slices.Clone(s.reads.list)
	c.commands = nil // only the original may write to its spare capacity
	return &c
}

// AppendState appends a canonical encoding of the state: the fields in their order,
// numbers as varints, lists and strings after their length.
func (s *machine) AppendState(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(s.id))
	b = s.rules.AppendState(b)
	b = binary.AppendUvarint(b, uint64(s.applied))
	b = s.store.appendState(b, 0)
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
	st.Applied, st.ReusesSessions, st.CompareAndSwap = s.applied, true, true
	st.LogBytes, st.LogLimit = s.logSize.bytes, s.logSize.limit
	st.Keys = s.store.inspect(st.Keys)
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

// ValueSize returns the length of a key's value in a server of this package. A driver can
// use it to limit values.
func ValueSize(server kv.Server, key string) int {
	return len(server.(*machine).store.get([]byte(key)))
}

// StoreSize returns the bytes of all keys and values in a server of this package. A key
// with the empty value does not count.
func StoreSize(server kv.Server) int { return server.(*machine).store.size }
