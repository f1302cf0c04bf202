package server

import (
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
	limit            int       // maximum number of sessions; 0: clients do not register
	changedByRequest bool      // requests have changed the table, not only log entries
	list             []session // by increasing key
}

type session struct {
	// key is the index of the entry that registered the session, or the ClientID if
	// clients do not register.
	key         uint64
	client      kv.ClientID
	nonce       string // of the registration
	savedResult        // of the highest operation that took effect; its seq is 0 if there is none
	// lastUsed is the index of the last entry that used the session. It is set only with a
	// limit.
	lastUsed raft.Index
	// lowest is the lowest operation that the client waits for, or 0 if it has one
	// outstanding at a time. kept lists the operations from lowest on that took effect,
	// without seq, by increasing number.
	lowest uint64
	kept   []savedResult
}

// savedResult records an operation that took effect. It does not keep the value of a Get: a
// repeated Get is executed again while its client waits.
type savedResult struct {
	seq     uint64
	index   raft.Index // its log entry
	swapped bool       // it is a CompareAndSwap whose comparison succeeded
}

// opState is the state of an operation in the session table.
type opState uint8

const (
	opNew      opState = iota // has not taken effect
	opRepeated                // has taken effect, and the client may still wait for the reply
	opStale                   // older: the client no longer waits for the reply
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

// lookUp returns the state of an operation. For a repeated one, it also returns the
// result of its first execution.
func (t *sessions) lookUp(rules raft.RuleSet, client kv.ClientID, session raft.Index, seq uint64) (opState, savedResult) {
	if !rules.On(sessionTable) {
		return opNew, savedResult{}
	}
	at, found := t.find(t.keyOf(client, session))
	switch {
	case !found || t.list[at].client != client || seq > t.list[at].seq:
		return opNew, savedResult{}
	case seq == t.list[at].seq:
		return opRepeated, t.list[at].savedResult
	case seq < t.list[at].lowest || t.list[at].lowest == 0:
		return opStale, savedResult{}
	}
	kept := t.list[at].kept
	if k, found := findResult(kept, seq); found {
		return opRepeated, kept[k]
	}
	return opNew, savedResult{}
}

// record records that the operation of c took effect. It does so even if the rule
// sessionTable is off, so that the rule can be switched on again.
func (t *sessions) record(rules raft.RuleSet, c *decodedCommand, a savedResult) {
	key := t.keyOf(c.client, c.session)
	at, found := t.find(key)
	switch {
	case !found && t.limit > 0:
	case !found:
		t.list = slices.Insert(t.list, at, session{key: key, client: c.client, savedResult: a, lowest: c.lowest})
	case c.lowest != 0 || t.list[at].lowest != 0:
		t.list[at].recordInWindow(rules, c, a)
	default:
		if s := &t.list[at]; c.seq > s.seq {
			s.savedResult = a
		}
	}
}

func (t *sessions) clone() sessions {
	c := sessions{limit: t.limit, changedByRequest: t.changedByRequest, list: slices.Clone(t.list)}
	for i := range c.list {
		c.list[i].kept = slices.Clone(c.list[i].kept)
	}
	return c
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
		one := kv.Session{Client: s.client, Seq: s.seq, Used: s.lastUsed, Lowest: s.lowest, Kept: kept}
		if t.limit > 0 {
			one.ID = raft.Index(s.key)
		}
		to = append(to, one)
	}
	return to
}
