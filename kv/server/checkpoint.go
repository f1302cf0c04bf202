package server

import (
	"raftarium/kv/server/internal/store"
	"raftarium/raft"
)

// A restarted server normally replays its whole log. Since identical logs produce identical
// states, the simulation lets it copy another server's state instead. This never changes a
// run, but a long run with crashes takes 2.8 times as long without it.

// checkpoint is the replicated state as of index applied.
type checkpoint struct {
	applied  raft.Index
	rules    raft.RuleSet
	store    store.Store
	sessions sessions
}

// Checkpoint returns the current state for Resume. It returns nil if that state isn't
// determined by the log and the current rules alone, or if the service compacts its log,
// which makes restarts cheap anyway.
func (s *machine) Checkpoint() any {
	if !s.usesCheckpoints() {
		return nil
	}
	return &checkpoint{s.applied, s.rules, s.store.Share(), s.sessions.clone()}
}

// Resume adopts a checkpoint instead of replaying the log. It returns false and changes
// nothing if this server has already applied entries, has different rules or settings, or
// has a pending request that the checkpoint might cover.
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
