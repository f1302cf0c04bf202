//go:build !js

package driver

import (
	"fmt"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// sizeLimits enforces the size limits of the store and of a value, which the service does not know.
type sizeLimits struct {
	machines *machines
	maxStore int
}

// check returns OK if a write fits both limits. Near the limit of a value, it submits the waiting proposals.
func (s *sizeLimits) check(r *request) (status kv.Status, reason string) {
	if status, reason = s.checkStoreLimit(r); status != kv.OK || !s.mayExceedValueLimit(r) {
		return status, reason
	}
	unapplied := s.machines.submitForUnapplied()
	return checkValueLimit(r, s.machines.service, unapplied)
}

// checkStoreLimit refuses a write for which the applied store has no room. So the store can exceed its
// limit by the writes in progress.
func (s *sizeLimits) checkStoreLimit(r *request) (status kv.Status, reason string) {
	if len(r.Value) > wire.MaxValue { // a conditional Append carries the whole new value
		return wire.TooLarge, valueTooLarge(len(r.Value))
	}
	free := max(s.maxStore-kvserver.StoreSize(s.machines.service), 0)
	surelyFits := r.Value == "" || len(r.Key)+len(r.Value) <= free // this saves the lookup in growth
	switch {
	case !s.machines.leads() || surelyFits || growth(r, s.machines.service) <= free:
		return kv.OK, ""
	case s.machines.appliedTerm != s.machines.status().Term:
		return kv.Busy, "the new leader does not know the size of the store yet"
	}
	return wire.TooLarge, fmt.Sprintf("the store has reached its limit of %d bytes: delete keys to make room", s.maxStore)
}

// growth returns the bytes that a write adds to the applied store. They may be negative.
func growth(r *request, service kv.Server) int {
	size := kvserver.ValueSize(service, r.Key)
	switch {
	case size == 0:
		return len(r.Key) + len(r.Value)
	case r.Kind == kv.Append:
		return len(r.Value)
	}
	return len(r.Value) - size
}

// mayExceedValueLimit is a quick test before checkValueLimit. It assumes that all writes in progress append to the same key.
func (s *sizeLimits) mayExceedValueLimit(r *request) bool {
	if !s.machines.leads() || r.Kind != kv.Append || r.Value == "" {
		return false
	}
	inProgress := s.machines.status().Uncommitted + s.machines.proposedBytes
	return kvserver.ValueSize(s.machines.service, r.Key)+inProgress+len(r.Value) > wire.MaxValue
}

// checkValueLimit refuses an Append that could make its value too long. A leader knows all entries
// before the new one, so the limit holds on all servers.
func checkValueLimit(r *request, service kv.Server, unapplied []raft.Entry) (status kv.Status, reason string) {
	size := kvserver.ValueSize(service, r.Key) + len(r.Value)
	writes := writesTo(r.Key, unapplied)
	for _, w := range writes {
		size += len(w.Op.Value)
	}
	switch {
	case size <= wire.MaxValue:
		return kv.OK, ""
	case len(writes) > 0:
		return kv.Busy, "the value is near its limit, and other writes to it are in progress"
	}
	return wire.TooLarge, valueTooLarge(size)
}

func valueTooLarge(size int) string {
	return fmt.Sprintf("the value would have %d bytes; the limit is %d", size, wire.MaxValue)
}
