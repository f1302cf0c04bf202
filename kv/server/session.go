package server

import (
	"cmp"
	"slices"
	"sort"

	"raftarium/kv"
	"raftarium/raft"
)

// sessions is the session table. It makes each write take effect exactly once (section 8;
// dissertation 6.3): the client's retries give "at least once", and the table "at most once".
//
// A client numbers its operations, and starts the next one only when it has a result. So the
// table needs only the last operation of each client. If that is number 7, then 8 is new, 7 is
// a retry, and 6 is an old copy for which nobody waits. A client with a window, which is an
// extension, has several operations in the table.
//
// Like the store, the table results from the committed log, and is part of each snapshot. A
// new leader or a restarted server therefore recognizes the same duplicates.
type sessions struct {
	list []session // by increasing key

	// See register.go.
	limit            int  // maximum number of sessions; 0: clients do not register
	changedByRequest bool // a disabled rule has let requests change the table
}

// session is the table's row for one client.
type session struct {
	key    uint64 // see keyOf
	client kv.ClientID
	last   savedResult // of the highest operation that took effect; its seq is 0 if there is none

	window // only for a client with several outstanding operations

	// Only with registered sessions:
	nonce    string     // of the registration
	lastUsed raft.Index // the last entry that used the session
}

// savedResult records an operation that took effect. It does not keep the value of a Get: a
// repeated Get is executed again.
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

// lookUp returns the state of an operation. For a repeated one, it also returns the
// result of its first execution.
func (t *sessions) lookUp(rules raft.RuleSet, client kv.ClientID, session raft.Index, seq uint64) (opState, savedResult) {
	at, found := t.find(t.keyOf(client, session))
	known := found && t.list[at].client == client
	if !known || !rules.On(sessionTable) {
		return opNew, savedResult{}
	}

	s := &t.list[at]
	switch {
	case seq > s.last.seq:
		return opNew, savedResult{}
	case seq == s.last.seq:
		return opRepeated, s.last
	case s.inWindow(seq):
		return s.lookUpInWindow(seq)
	default:
		return opStale, savedResult{}
	}
}

// record records that the operation of c took effect. It does so even if the rule
// sessionTable is off, so that the rule can be switched on again.
func (t *sessions) record(rules raft.RuleSet, c *decodedCommand, res savedResult) {
	key := t.keyOf(c.client, c.session)
	at, found := t.find(key)
	if !found { // the first operation of a client that need not register
		t.list = slices.Insert(t.list, at, session{key: key, client: c.client, last: res, window: window{lowest: c.lowest}})
		return
	}

	s := &t.list[at]
	hasWindow := c.lowest != 0 || s.lowest != 0
	if hasWindow {
		s.recordInWindow(rules, c, res)
	} else if c.seq > s.last.seq {
		s.last = res
	}
}

// needsRegistration reports whether clients must register their sessions. By default they need
// not, and no session ever ends.
func (t *sessions) needsRegistration() bool { return t.limit > 0 }

// keyOf returns the key of a session: the ID of its client, or the index of the entry that
// registered it.
func (t *sessions) keyOf(client kv.ClientID, session raft.Index) uint64 {
	if t.needsRegistration() {
		return uint64(session)
	}
	return uint64(client)
}

// find returns the position that a key has in the list, or would have.
func (t *sessions) find(key uint64) (at int, found bool) {
	// Clients are numbered from 1, and usually all of them are in the list.
	if usual := key - 1; usual < uint64(len(t.list)) && t.list[usual].key == key {
		return int(usual), true
	}
	return sort.Find(len(t.list), func(i int) int { return cmp.Compare(key, t.list[i].key) })
}
