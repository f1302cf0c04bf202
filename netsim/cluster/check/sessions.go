package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// With registered sessions (dissertation 6.3), a client first commits an entry that opens its session, and that entry's
// index becomes the session ID. Servers keep a limited number of sessions, and evict the least recently used.
//
// A server can't detect duplicates in a session that has ended, so it must reject exactly those commands whose session
// is gone. The log alone determines which sessions exist, so the Judge keeps its own table, following
// kv.ServerStart.Sessions.
//
// Example: the limit is one session. Entry 2 opens a session for C1, and entry 4 opens one for C2. If entry 5 is a
// write by C1 in session 2, it must have no effect on any server.
//
// Not detected: an incorrect session on a server, as long as no command uses it.

// sessions is the Judge's session table.
type sessions struct {
	limit  int          // see Config.Sessions; 0 if clients do not register
	reuses bool         // see kv.ServerStatus.ReusesSessions
	list   []sessionUse // sorted by id
	// expired lists the log indexes of commands whose session had ended, in increasing order.
	expired []raft.Index
}

// sessionUse is a session and the index of the last entry that used it.
type sessionUse struct {
	id, used raft.Index
	client   kv.ClientID
	nonce    string
	active   bool // an operation has used it
}

func (t *sessions) clone() sessions {
	// expired is append-only, so clones can share it.
	return sessions{limit: t.limit, reuses: t.reuses, list: slices.Clone(t.list), expired: slices.Clip(t.expired)}
}

func (t *sessions) declareReuse() { t.reuses = true }

// hasEnded reports whether the session is missing from the table. It's always false if clients don't register.
func (t *sessions) hasEnded(id raft.Index) bool {
	return t.limit != 0 && !slices.ContainsFunc(t.list, func(s sessionUse) bool { return s.id == id })
}

// open handles a Register entry, evicting the least recently used session if the table is full.
func (t *sessions) open(c *kv.Command, index raft.Index) {
	if t.limit == 0 {
		return
	}
	// A registration is a duplicate if its client and nonce match a session. An empty nonce matches only until the
	// session's first operation.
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

// end handles an Expire entry.
func (t *sessions) end(id raft.Index) {
	t.list = slices.DeleteFunc(t.list, func(s sessionUse) bool { return s.id == id })
}

// use records that the command at index uses session id, and reports whether the session exists. It always returns true
// if clients don't register.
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
		f.fail(ExactlyOnce, id, "%v executed the command at index %d (from %v, sequence number %d), although the log had ended its session or never opened it", id, p.Index, p.Client, p.Seq).locate(p.Index)
	case !expired && p.Expired:
		v := f.fail(ExactlyOnce, id, "%v skipped %v's command with sequence number %d at index %d as if its session had ended, but the session was still open", id, p.Client, p.Seq, p.Index)
		v.locate(p.Index).setMissing(p.Kind.Writes())
	}
	return !expired && !p.Expired
}
