package server

import (
	"cmp"
	"encoding/binary"
	"slices"
	"sort"

	"raftarium/kv"
	"raftarium/raft"
)

// sessions is the session table. It makes each write take effect exactly once
// (section 8; dissertation 6.3). For a client with one outstanding operation at a time, a
// single sequence number is enough: all operations up to it are finished. For a client
// with several, the table also keeps the finished operations above the lowest one that
// the client waits for.
//
// With a limit, clients register sessions, and the log determines which session ends.
type sessions struct {
	limit int       // maximum number of sessions; 0: clients do not register
	seen  bool      // requests have changed the table, not only log entries
	list  []session // by increasing key
}

type session struct {
	// key is the index of the entry that registered the session, or the ClientID if
	// clients do not register.
	key    uint64
	client kv.ClientID
	nonce  string // of the registration
	answer        // of the highest operation that took effect; its seq is 0 if there is none
	// used is the index of the last entry that used the session. It is set only with a
	// limit.
	used raft.Index
	// lowest is the lowest operation that the client waits for, or 0 if it has one
	// outstanding at a time. kept lists the operations from lowest on that took effect,
	// without seq, by increasing number.
	lowest uint64
	kept   []answer
}

// answer records an operation that took effect. It does not keep the value of a Get: a
// repeated Get is executed again while its client waits.
type answer struct {
	seq     uint64
	index   raft.Index // its log entry
	swapped bool       // it is a CompareAndSwap whose comparison succeeded
}

// verdict is the state of an operation in the session table.
type verdict uint8

const (
	fresh    verdict = iota // has not taken effect
	repeated                // has taken effect, and the client may still wait for the reply
	stale                   // older: the client no longer waits for the reply
)

// keyOf returns the key of a command's session.
func (t *sessions) keyOf(client kv.ClientID, session raft.Index) uint64 {
	if t.limit > 0 {
		return uint64(session)
	}
	return uint64(client)
}

func (t *sessions) find(key uint64) (at int, found bool) {
	// Fast path: clients are numbered from 1, and usually all of them are in the list.
	if at = int(key) - 1; at >= 0 && at < len(t.list) && t.list[at].key == key {
		return at, true
	}
	at = sort.Search(len(t.list), func(i int) bool { return t.list[i].key >= key }) // copies no session
	return at, at < len(t.list) && t.list[at].key == key
}

// judge returns the state of an operation. For a repeated one, it also returns the
// answer of its first execution.
func (t *sessions) judge(rules raft.RuleSet, client kv.ClientID, session raft.Index, seq uint64) (verdict, answer) {
	if !rules.On(sessionTable) {
		return fresh, answer{}
	}
	at, found := t.find(t.keyOf(client, session))
	switch {
	case !found || t.list[at].client != client || seq > t.list[at].seq:
		return fresh, answer{}
	case seq == t.list[at].seq:
		return repeated, t.list[at].answer
	case seq < t.list[at].lowest || t.list[at].lowest == 0:
		return stale, answer{}
	}
	kept := t.list[at].kept
	if k, found := findAnswer(kept, seq); found {
		return repeated, kept[k]
	}
	return fresh, answer{}
}

func findAnswer(kept []answer, seq uint64) (at int, found bool) {
	return slices.BinarySearchFunc(kept, seq, func(a answer, seq uint64) int { return cmp.Compare(a.seq, seq) })
}

// record records that the operation of c took effect. It does so even if the rule
// sessionTable is off, so that the rule can be switched on again.
func (t *sessions) record(rules raft.RuleSet, c *view, a answer) {
	key := t.keyOf(c.client, c.session)
	at, found := t.find(key)
	switch {
	case !found && t.limit > 0:
	case !found:
		t.list = slices.Insert(t.list, at, session{key: key, client: c.client, answer: a, lowest: c.lowest})
	case c.lowest != 0 || t.list[at].lowest != 0:
		t.list[at].keep(rules, c, a)
	default:
		if s := &t.list[at]; c.seq > s.seq {
			s.answer = a
		}
	}
}

// advance records a new operation of a known client without a window or a registered
// session. It returns false in all other cases, which need judge and record.
func (t *sessions) advance(c *view, a answer) bool {
	if at := uint(c.client - 1); t.limit == 0 && at < uint(len(t.list)) {
		if s := &t.list[at]; s.key == uint64(c.client) && c.seq > s.seq && c.lowest|s.lowest == 0 {
			s.answer = a
			return true
		}
	}
	return false
}

// keep implements record for a client with several outstanding operations.
func (s *session) keep(rules raft.RuleSet, c *view, a answer) {
	lowest := c.lowest
	if lowest == 0 {
		lowest = c.seq
	}
	s.lowest = max(s.lowest, lowest)
	switch at, found := findAnswer(s.kept, c.seq); {
	case c.seq == s.seq || found:
	case c.seq > s.seq:
		if s.seq > 0 {
			s.kept = append(s.kept, s.answer)
		}
		s.answer = a
	default:
		s.kept = slices.Insert(s.kept, at, a)
	}
	answered, _ := findAnswer(s.kept, s.lowest)
	if !rules.On(keepAnswers) {
		answered = len(s.kept)
	}
	s.kept = slices.Delete(s.kept, 0, answered)
}

// open returns the session for the registration at index: the existing one if the
// registration is repeated (see kv.ServerStatus.ReusesSessions), or else a new one. If the
// table has no room for it, open removes and returns the least recently used session.
func (t *sessions) open(client kv.ClientID, nonce string, index raft.Index) (id raft.Index, ended session) {
	for i := range t.list {
		if s := &t.list[i]; s.client == client && s.nonce == nonce && (nonce != "" || s.seq == 0) {
			s.used = index
			return raft.Index(s.key), ended
		}
	}
	if len(t.list) > 0 && len(t.list) >= t.limit {
		oldest := 0
		for i := range t.list {
			if t.list[i].used < t.list[oldest].used {
				oldest = i
			}
		}
		ended = t.list[oldest]
		t.list = slices.Delete(t.list, oldest, oldest+1)
	}
	if at, found := t.find(uint64(index)); !found {
		t.list = slices.Insert(t.list, at, session{key: uint64(index), client: client, nonce: nonce, used: index})
	}
	return index, ended
}

// end removes and returns a session, if it exists.
func (t *sessions) end(session raft.Index) (ended session) {
	if at, found := t.find(uint64(session)); found {
		ended = t.list[at]
		t.list = slices.Delete(t.list, at, at+1)
	}
	return ended
}

// use records that a command used a session at an index. It returns false if the client
// has no such session. Only log entries count as use. The requests that a server receives,
// and the time at which it does, differ between servers, which would then end different
// sessions.
func (t *sessions) use(rules raft.RuleSet, by usage, client kv.ClientID, session, index raft.Index) bool {
	at, found := t.find(uint64(session))
	found = found && t.list[at].client == client
	if found && (by == byEntry) == rules.On(expireThroughLog) {
		t.list[at].used = index
		t.seen = t.seen || by == byRequest
	}
	return found
}

// usage is the kind of event that uses a session.
type usage uint8

const (
	byEntry   usage = iota // a log entry
	byRequest              // a request to this server
)

func (t *sessions) clone() sessions {
	c := sessions{limit: t.limit, seen: t.seen, list: slices.Clone(t.list)}
	for i := range c.list {
		c.list[i].kept = slices.Clone(c.list[i].kept)
	}
	return c
}

// format returns the shortest format of a snapshot that can hold the table.
func (t *sessions) format() byte {
	format := byte(shortSessions)
	for i := range t.list {
		switch s := &t.list[i]; {
		case s.swapped || slices.ContainsFunc(s.kept, func(a answer) bool { return a.swapped }):
			return swapSessions
		case s.nonce != "":
			format = nonceSessions
		case s.lowest != 0 || s.used != 0 || s.key != uint64(s.client):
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
		b = binary.AppendUvarint(b, s.seq)
		b = binary.AppendUvarint(b, uint64(s.index))
		if format == shortSessions {
			continue
		}
		b = binary.AppendUvarint(b, uint64(s.client))
		b = binary.AppendUvarint(b, uint64(s.used))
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
				b = a.appendResult(b)
			}
			b = s.appendResult(b)
		}
	}
	return b
}

// appendResult appends a byte: 1 for a swap, or else 0.
func (a answer) appendResult(b []byte) []byte {
	if a.swapped {
		return append(b, 1)
	}
	return append(b, 0)
}

// inspect appends the sessions to a list. It reuses the memory of old elements after its
// end.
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
		one := kv.Session{Client: s.client, Seq: s.seq, Used: s.used, Lowest: s.lowest, Kept: kept}
		if t.limit > 0 {
			one.ID = raft.Index(s.key)
		}
		to = append(to, one)
	}
	return to
}
