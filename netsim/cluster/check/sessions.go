package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// With registered sessions (dissertation 6.3), a client first commits an entry that opens its session.
// The index of that entry is the session's ID. The servers keep a limited number of sessions, and end
// the least recently used one when they need room.
//
// A server has forgotten the operations of an ended session, so it could not recognise a duplicate. It
// must therefore refuse each command of such a session, and no other command. The log alone determines
// which sessions exist, so the judge keeps its own table by the rules of kv.ServerStart.Sessions.
//
// Example: the limit is one session. Entry 2 opens a session for C1, and entry 4 opens one for C2. If
// entry 5 is a write of C1 in session 2, it must have no effect on any server.
//
// Not detected: a wrong session on a server, as long as no command uses it.

// sessions is the judge's session table.
type sessions struct {
	limit  int          // see Config.Sessions; 0 if clients do not register
	reuses bool         // see kv.ServerStatus.ReusesSessions
	list   []sessionUse // by increasing id
	// expired contains the indices of commands with an ended session, in increasing
	// order.
	expired []raft.Index
}

// sessionUse is a session and the index of the last entry that used it.
type sessionUse struct {
	id, used raft.Index
	client   kv.ClientID
	nonce    string
	active   bool // it has had an operation
}

func (t *sessions) clone() sessions {
	// expired only grows.
	return sessions{limit: t.limit, reuses: t.reuses, list: slices.Clone(t.list), expired: slices.Clip(t.expired)}
}

func (t *sessions) declareReuse() { t.reuses = true }

// hasEnded reports whether clients register, and this session does not exist.
func (t *sessions) hasEnded(id raft.Index) bool {
	return t.limit != 0 && !slices.ContainsFunc(t.list, func(s sessionUse) bool { return s.id == id })
}

// open adds the session that an entry registers. If the table is full, the least recently
// used session ends.
func (t *sessions) open(c *kv.Command, index raft.Index) {
	if t.limit == 0 {
		return
	}
	// A registration is a repetition if it has the client and the nonce of a session. Without a nonce,
	// this holds only until that session has had an operation.
	repeated := slices.IndexFunc(t.list, func(s sessionUse) bool {
		return s.client == c.Client && s.nonce == c.Op.Value && !(s.nonce == "" && s.active)
	})
	if t.reuses && repeated >= 0 {
		t.list[repeated].used = index
		return
	}
	if len(t.list) >= t.limit {
		oldest := slices.MinFunc(t.list, func(a, b sessionUse) int { return int(a.used) - int(b.used) })
		t.list = slices.DeleteFunc(t.list, func(s sessionUse) bool { return s.id == oldest.id })
	}
	t.list = append(t.list, sessionUse{id: index, used: index, client: c.Client, nonce: c.Op.Value})
}

// end ends a session because of an Expire entry.
func (t *sessions) end(id raft.Index) {
	t.list = slices.DeleteFunc(t.list, func(s sessionUse) bool { return s.id == id })
}

// use records that the command at an index uses a session. It returns false if the
// session does not exist. If clients do not register, each command counts as alive.
func (t *sessions) use(id, index raft.Index) (alive bool) {
	if t.limit == 0 {
		return true
	}
	for i := range t.list {
		if t.list[i].id == id {
			t.list[i].used, t.list[i].active = index, true
			return true
		}
	}
	t.expired = append(t.expired, index)
	return false
}

// check checks a server's decision about a command's session, and reports whether the
// command should take effect.
func (t *sessions) check(f *findings, id raft.ID, p *kv.Performed) bool {
	_, expired := slices.BinarySearch(t.expired, p.Index)
	switch {
	case expired && !p.Expired:
		f.fail(ExactlyOnce, id, "%v performed, at index %d, a command of %v with sequence number %d, whose session had ended by then", id, p.Index, p.Client, p.Seq).locate(p.Index)
	case !expired && p.Expired:
		f.fail(ExactlyOnce, id, "%v skipped the command of %v with sequence number %d at index %d as one of a session that had ended, but it had not", id, p.Client, p.Seq, p.Index).locate(p.Index)
	}
	return !expired && !p.Expired
}
