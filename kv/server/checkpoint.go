package server

import (
	"raftarium/kv/server/internal/store"
	"raftarium/raft"
)

// A restarted server applies its whole log again. It can instead take over the result
// from another server of the cluster, because equal logs lead to equal states. Only the
// simulation does this, and no run depends on it. It stays because a long run with crashes
// takes 2.8 times as long without it.

// checkpoint is the state after the log entry at index applied.
type checkpoint struct {
	applied  raft.Index
	rules    raft.RuleSet
	store    store.Store
	sessions sessions
}

// Checkpoint returns the current state for Resume. It returns nil if that state does not
// result from the log and the current rules alone, or if the service compacts its log,
// which makes restarts cheap anyway.
func (s *machine) Checkpoint() any {
	if !s.usesCheckpoints() {
		return nil
	}
	return &checkpoint{s.applied, s.rules, s.store.Share(), s.sessions.clone()}
}

// Resume adopts a checkpoint instead of applying the log from index 1. It changes nothing
// and returns false if this server has already applied entries, has other rules or
// settings, or has a pending request in that part of the log.
func (s *machine) Resume(from any) bool {
	c, ok := from.(*checkpoint)
	if !ok || !s.usesCheckpoints() {
		return false
	}
	sameSettings := s.rules == c.rules && s.sessions.limit == c.sessions.limit
	pendingRequest := len(s.proposed) > 0 || s.waiting.anyUpTo(c.applied)
	if s.applied > 0 || !sameSettings || pendingRequest {
		return false
	}

	s.applied = c.applied
	s.store = c.store.Share()
	s.sessions = c.sessions.clone()
	return true
}

func (s *machine) usesCheckpoints() bool {
	return s.logSize.limit == 0 && !s.rulesChanged && !s.sessions.changedByRequest
}
