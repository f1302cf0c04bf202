package server

import (
	"bytes"
	"slices"

	"raftarium/raft"
)

// A restarted server applies its whole log again. It can instead take over the result
// from another server of the cluster, because equal logs lead to equal states.

// checkpoint is the state after the log entry at index applied.
type checkpoint struct {
	applied  raft.Index
	rules    raft.RuleSet
	store    store
	sessions sessions
}

// Checkpoint returns the current state for Resume. It returns nil if that state does not
// result from the log and the current rules alone, or if the service compacts its log,
// which makes restarts cheap anyway.
func (s *machine) Checkpoint() any {
	if s.logSize.limit > 0 || s.rulesChanged || s.sessions.changedByRequest {
		return nil
	}
	return &checkpoint{s.applied, s.rules, s.store.share(), s.sessions.clone()}
}

// Resume adopts a checkpoint instead of applying the log from index 1. It changes nothing
// and returns false if this server has already applied entries, has other rules or
// settings, or has a pending request in that part of the log.
func (s *machine) Resume(from any) bool {
	c, ok := from.(*checkpoint)
	if !ok || s.applied > 0 || s.logSize.limit > 0 || s.rulesChanged || s.sessions.changedByRequest || s.rules != c.rules || s.sessions.limit != c.sessions.limit ||
		len(s.proposed) > 0 || len(s.waiting) > 0 && s.waiting[0].index <= c.applied {
		return false
	}
	s.applied, s.store, s.sessions = c.applied, c.store.share(), c.sessions.clone()
	return true
}

// sharedValue is a long value that the stores of several servers share. It contains the longest
// version among them. Each store uses the prefix that results from its own log.
type sharedValue struct{ all []byte }

// appended returns the prefix of n bytes, extended by value. It returns nil if another
// store has appended something else at this position.
func (t *sharedValue) appended(n int, value []byte) []byte {
	end := n + len(value)
	switch {
	case n == len(t.all):
		t.all = append(t.all, value...)
	case end > len(t.all) || !bytes.Equal(t.all[n:end], value):
		return nil
	}
	return t.all[:end:end]
}

// share returns a store with the same values for another server of the cluster. From then
// on, both stores extend long values in shared memory.
func (s *store) share() store {
	for i := range s.recent {
		if c := &s.recent[i]; c.shared == nil && len(c.value) > maxShortValue {
			c.shared = &sharedValue{c.value}
		}
	}
	c := s.clone()
	for i := range c.recent {
		c.recent[i].shared = s.recent[i].shared
	}
	return c
}

// appendShared appends to a shared value. It returns false if this store must continue
// with a copy.
func (c *recentKey) appendShared(value []byte) bool {
	if all := c.shared.appended(len(c.value), value); all != nil {
		c.value = all
		return true
	}
	c.value, c.shared = slices.Clip(c.value), nil
	return false
}
