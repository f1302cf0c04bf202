package server

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"

	"raftarium/kv"
	"raftarium/kv/internal/varint"
	"raftarium/kv/server/internal/store"
	"raftarium/raft"
)

// Snapshots (section 7): the service's state replaces the log that led to it. The state
// includes the sessions. Without them, a retried operation could take effect again.

// logSize measures the applied part of the log.
type logSize struct {
	limit int // in bytes; 0 for no limit
	bytes int // size of the entries applied since the last snapshot
}

// compact counts the applied entries, and requests a compaction when they reach the
// limit.
func (s *machine) compact(entries []raft.Entry, out *kv.ServerEffects) {
	for i := range entries {
		s.logSize.bytes += entries[i].Size()
	}
	if s.logSize.bytes >= s.logSize.limit {
		s.logSize.bytes = 0
		out.Compacts = append(out.Compacts, Snapshot(s))
	}
}

// Snapshot encodes the state of a server of this package. For a large store, this takes
// longer than an election timeout. A driver in real time therefore sets no LogLimit, and
// calls Snapshot on a clone in another goroutine. The cost of Clone does not grow with the
// store.
func Snapshot(server kv.Server) raft.Compact {
	s := server.(*machine)
	return raft.Compact{Index: s.applied, State: s.appendSnapshot(nil)}
}

// restore adopts the state of a snapshot. If the snapshot is invalid, it changes nothing
// and reports the reason.
func (s *machine) restore(ev *kv.Restored, out *kv.ServerEffects) {
	st, ss, err := readSnapshot(ev.State)
	if err != nil {
		out.Refused = err.Error()
		return
	}
	ss.limit = s.sessions.limit
	s.store = st
	s.sessions = ss
	s.applied = ev.Index
	s.logSize.bytes = 0
	// Only the session table knows the result of requests whose entry the snapshot
	// covers. Their clients retry and then receive the reply.
	n := 0
	for ; n < len(s.waiting) && s.waiting[n].index <= ev.Index; n++ {
		out.Reply(s.waiting[n].lostReply())
	}
	s.waiting = append([]waiter(nil), s.waiting[n:]...)
}

const (
	// The first byte is the format. The shorter ones keep a snapshot with few clients small.
	shortSessions = 1 // one sequence number for each client
	fullSessions  = 2 // also registered sessions and windows
	nonceSessions = 3 // also nonces
	swapSessions  = 4 // also the results of compare-and-swap
	checksumSize  = 4 // at the end
)

// appendSnapshot appends the state: the format, the store, the sessions, and a checksum
// of these. Equal states have equal encodings.
func (s *machine) appendSnapshot(b []byte) []byte {
	at, table := len(b), &s.sessions
	if !s.rules.On(sessionsInSnapshot) {
		table = new(sessions)
	}
	b = append(b, table.format())
	encoded := table.appendState(nil)
	b = append(s.store.AppendTo(b, len(encoded)+checksumSize), encoded...)
	return binary.LittleEndian.AppendUint32(b, crc32.ChecksumIEEE(b[at:]))
}

// format returns the shortest format of a snapshot that can hold the table.
func (t *sessions) format() byte {
	format := byte(shortSessions)
	for i := range t.list {
		switch s := &t.list[i]; {
		case s.last.swapped || slices.ContainsFunc(s.kept, func(a savedResult) bool { return a.swapped }):
			return swapSessions
		case s.nonce != "":
			format = nonceSessions
		case s.lowest != 0 || s.lastUsed != 0 || s.key != uint64(s.client):
			format = max(format, fullSessions)
		}
	}
	return format
}

// appendState appends the table, in its shortest format.
func (t *sessions) appendState(b []byte) []byte {
	format := t.format()
	b = binary.AppendUvarint(b, uint64(len(t.list)))
	for i := range t.list {
		s := &t.list[i]
		b = binary.AppendUvarint(b, s.key)
		b = binary.AppendUvarint(b, s.last.seq)
		b = binary.AppendUvarint(b, uint64(s.last.index))
		if format == shortSessions {
			continue
		}
		b = binary.AppendUvarint(b, uint64(s.client))
		b = binary.AppendUvarint(b, uint64(s.lastUsed))
		b = binary.AppendUvarint(b, s.lowest)
		b = binary.AppendUvarint(b, uint64(len(s.kept)))
		for _, a := range s.kept {
			b = binary.AppendUvarint(b, a.seq)
			b = binary.AppendUvarint(b, uint64(a.index))
		}
		if format >= nonceSessions {
			b = append(binary.AppendUvarint(b, uint64(len(s.nonce))), s.nonce...)
		}
		if format == swapSessions {
			for _, a := range s.kept {
				b = a.appendSwapped(b)
			}
			b = s.last.appendSwapped(b)
		}
	}
	return b
}

// appendSwapped appends a byte: 1 for a swap, or else 0.
func (a savedResult) appendSwapped(b []byte) []byte {
	if a.swapped {
		return append(b, 1)
	}
	return append(b, 0)
}

// readSnapshot decodes the result of appendSnapshot. For all other input, it returns an
// error that states the fault. The result may share the memory of b and does not write to
// it.
func readSnapshot(b []byte) (store.Store, sessions, error) {
	if len(b) <= checksumSize {
		return store.Store{}, sessions{}, fmt.Errorf("snapshot: %d bytes are too few to be one", len(b))
	}
	body := b[:len(b)-checksumSize]
	if got, want := crc32.ChecksumIEEE(body), binary.LittleEndian.Uint32(b[len(body):]); got != want {
		return store.Store{}, sessions{}, fmt.Errorf("snapshot: the checksum of its %d bytes is %08x, it says %08x: it is damaged", len(body), got, want)
	}
	if body[0] < shortSessions || body[0] > swapSessions {
		return store.Store{}, sessions{}, fmt.Errorf("snapshot: it is of format %d, this server reads formats %d to %d", body[0], shortSessions, swapSessions)
	}
	st, rest, err := store.Decode(body[1:])
	if err != nil {
		return store.Store{}, sessions{}, fmt.Errorf("snapshot: %w", err)
	}
	ss, rest, err := readSessions(rest, body[0])
	if err != nil {
		return store.Store{}, sessions{}, err
	}
	if body[0] != ss.format() {
		return store.Store{}, sessions{}, errors.New("snapshot: its sessions are written in full, though they fit the short form")
	}
	if len(rest) > 0 {
		return store.Store{}, sessions{}, fmt.Errorf("snapshot: unread bytes: %d", len(rest))
	}
	return st, ss, nil
}

// readSessions decodes the result of sessions.appendState.
func readSessions(b []byte, format byte) (t sessions, rest []byte, err error) {
	fields, full := 3, format != shortSessions
	if full {
		fields = 7
	}
	n, b, err := varint.Count(b, "sessions", fields)
	if err != nil {
		return t, b, fmt.Errorf("snapshot: %w", err)
	}
	t.list = make([]session, n)
	for i := range t.list {
		var f [7]uint64
		for k := range f[:fields] {
			var ok bool
			if f[k], b, ok = varint.Number(b); !ok {
				return t, b, fmt.Errorf("snapshot: session %d of %d is not %d canonical numbers", i+1, n, fields)
			}
		}
		if !full {
			f[3] = f[0]
		}
		if f[3] > 1<<32-1 {
			return t, b, errors.New("snapshot: a session's client does not fit into 32 bits")
		}
		s := session{
			key:      f[0],
			client:   kv.ClientID(f[3]),
			last:     savedResult{seq: f[1], index: raft.Index(f[2])},
			lastUsed: raft.Index(f[4]),
			window:   window{lowest: f[5]},
		}
		if i > 0 && s.key <= t.list[i-1].key {
			return t, b, fmt.Errorf("snapshot: session %d follows session %d: sessions must be in increasing order", s.key, t.list[i-1].key)
		}
		if s.kept, b, err = readKept(b, f[6], &s); err != nil {
			return t, b, err
		}
		if format >= nonceSessions {
			nonce, more, ok := varint.Bytes(b)
			if !ok {
				return t, b, fmt.Errorf("snapshot: the nonce of session %d is cut short", s.key)
			}
			s.nonce, b = string(nonce), more
		}
		if format == swapSessions {
			if b, err = readSwapped(b, &s); err != nil {
				return t, b, err
			}
		}
		t.list[i] = s
	}
	return t, b, nil
}

// readSwapped reads whether the operations of a session swapped: first the kept ones, then
// the highest one.
func readSwapped(b []byte, s *session) (rest []byte, err error) {
	n := len(s.kept)
	if len(b) <= n || slices.Max(b[:n+1]) > 1 {
		return b, fmt.Errorf("snapshot: the results of session %d are not %d bytes of 0 or 1", s.key, n+1)
	}
	for i := range s.kept {
		s.kept[i].swapped = b[i] == 1
	}
	s.last.swapped = b[n] == 1
	return b[n+1:], nil
}

// readKept reads the n kept operations of a session.
func readKept(b []byte, n uint64, s *session) (kept []savedResult, rest []byte, err error) {
	if n > uint64(len(b))/2 {
		return nil, b, fmt.Errorf("snapshot: %d answers of session %d are more than %d bytes can hold", n, s.key, len(b))
	}
	for range n {
		var a savedResult
		var index uint64
		var ok bool
		if a.seq, b, ok = varint.Number(b); ok {
			index, b, ok = varint.Number(b)
		}
		if !ok {
			return nil, b, fmt.Errorf("snapshot: an answer of session %d is not two canonical numbers", s.key)
		}
		a.index = raft.Index(index)
		if a.seq < s.lowest || a.seq >= s.last.seq || (len(kept) > 0 && a.seq <= kept[len(kept)-1].seq) {
			return nil, b, fmt.Errorf("snapshot: answer %d of session %d is out of order: the numbers must increase, and be at least %d and below %d", a.seq, s.key, s.lowest, s.last.seq)
		}
		kept = append(kept, a)
	}
	return kept, b, nil
}
