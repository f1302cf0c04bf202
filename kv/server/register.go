package server

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Registered sessions (dissertation 6.3): with a limit of sessions, a log entry opens each one, and
// the log determines which one ends.

// handleSessionRequest handles the session of a request, and reports whether that completes the
// request. It does so only with a rule off. Whether a session exists is decided when the entry is
// applied: a server that lags behind does not know the latest sessions yet.
func (s *machine) handleSessionRequest(req *kv.Request, out *kv.ServerEffects) (complete bool) {
	if req.Op.Kind != kv.Register {
		s.sessions.markUsed(s.rules, byRequest, req.Client, req.Session, s.applied)
		return false
	}
	if s.rules.On(registerThroughLog) {
		return false
	}
	id, _ := s.sessions.register(req.Client, req.Op.Value, s.applied+1)
	s.sessions.changedByRequest = true
	out.Reply(kv.Reply{Client: req.Client, Seq: req.Seq, Index: id})
	return true
}

// isSessionCommand reports whether a command opens or ends a session.
func (t *sessions) isSessionCommand(kind kv.Kind) bool {
	return kind == kv.Expire || (kind == kv.Register && t.registered())
}

// executeSessionCommand executes a committed Register or Expire.
func (s *machine) executeSessionCommand(c *decodedCommand, index raft.Index) result {
	if !s.sessions.registered() {
		return result{} // no session can end
	}
	if c.kind == kv.Expire {
		ended := s.sessions.expire(c.session)
		return result{ended: raft.Index(ended.key), endedOf: ended.client}
	}
	id, ended := s.sessions.register(c.client, string(c.value), index)
	return result{session: id, ended: raft.Index(ended.key), endedOf: ended.client}
}

// register returns the session for the registration at index: the existing one if the
// registration is repeated (see kv.ServerStatus.ReusesSessions), or else a new one. If the
// table has no room for it, register removes and returns the least recently used session.
func (t *sessions) register(client kv.ClientID, nonce string, index raft.Index) (id raft.Index, ended session) {
	for i := range t.list {
		if s := &t.list[i]; s.client == client && s.nonce == nonce && (nonce != "" || s.last.seq == 0) {
			s.lastUsed = index
			return raft.Index(s.key), ended
		}
	}
	if len(t.list) > 0 && len(t.list) >= t.limit {
		oldest := 0
		for i := range t.list {
			if t.list[i].lastUsed < t.list[oldest].lastUsed {
				oldest = i
			}
		}
		ended = t.list[oldest]
		t.list = slices.Delete(t.list, oldest, oldest+1)
	}
	if at, found := t.find(uint64(index)); !found {
		t.list = slices.Insert(t.list, at, session{key: uint64(index), client: client, nonce: nonce, lastUsed: index})
	}
	return index, ended
}

// expire removes and returns a session, if it exists.
func (t *sessions) expire(session raft.Index) (ended session) {
	if at, found := t.find(uint64(session)); found {
		ended = t.list[at]
		t.list = slices.Delete(t.list, at, at+1)
	}
	return ended
}

// markUsed records that a command used a session at an index. It returns false if the client
// has no such session. Only log entries count as use. The requests that a server receives,
// and the time at which it does, differ between servers, which would then end different
// sessions.
func (t *sessions) markUsed(rules raft.RuleSet, by useKind, client kv.ClientID, session, index raft.Index) bool {
	at, found := t.find(uint64(session))
	found = found && t.list[at].client == client
	if found && (by == byEntry) == rules.On(expireThroughLog) {
		t.list[at].lastUsed = index
		t.changedByRequest = t.changedByRequest || by == byRequest
	}
	return found
}

// useKind is the kind of event that uses a session.
type useKind uint8

const (
	byEntry   useKind = iota // a log entry
	byRequest                // a request to this server
)
