//go:build !js

package driver

import (
	"fmt"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// The driver enforces the size limits of the store and of a value, which the service does not know.

// checkSize returns OK if a write fits both limits. Near the limit of a value, it submits the waiting proposals.
func (l *loop) checkSize(r *request) (status kv.Status, reason string) {
	if status, reason = l.checkStoreLimit(r); status != kv.OK || !l.mayExceedValueLimit(r) {
		return status, reason
	}
	l.submit() // the exact check needs all earlier writes in the log
	return l.checkValueLimit(r)
}

// checkStoreLimit refuses a write for which the applied store has no room. So the store can exceed its
// limit by the writes in progress.
func (l *loop) checkStoreLimit(r *request) (status kv.Status, reason string) {
	if len(r.Value) > wire.MaxValue { // a conditional Append carries the whole new value
		return wire.TooLarge, valueTooLarge(len(r.Value))
	}
	free := max(l.maxStore-kvserver.StoreSize(l.service), 0)
	surelyFits := r.Value == "" || len(r.Key)+len(r.Value) <= free // this saves the lookup in growth
	switch {
	case l.state.Role != raft.Leader || surelyFits || l.growth(r) <= free:
		return kv.OK, ""
	case l.appliedTerm != l.state.Term:
		return kv.Busy, "the new leader does not know the size of the store yet"
	}
	return wire.TooLarge, fmt.Sprintf("the store has reached its limit of %d bytes: delete keys to make room", l.maxStore)
}

// growth returns the bytes that a write adds to the applied store. They may be negative.
func (l *loop) growth(r *request) int {
	size := kvserver.ValueSize(l.service, r.Key)
	switch {
	case size == 0:
		return len(r.Key) + len(r.Value)
	case r.Kind == kv.Append:
		return len(r.Value)
	}
	return len(r.Value) - size
}

// mayExceedValueLimit is a quick test before checkValueLimit. It assumes that all writes in progress append to the same key.
func (l *loop) mayExceedValueLimit(r *request) bool {
	if l.state.Role != raft.Leader || r.Kind != kv.Append || r.Value == "" {
		return false
	}
	inProgress := l.state.Uncommitted + l.proposed
	return kvserver.ValueSize(l.service, r.Key)+inProgress+len(r.Value) > wire.MaxValue
}

// checkValueLimit refuses an Append that could make its value too long. A leader knows all entries
// before the new one, so the limit holds on all servers.
func (l *loop) checkValueLimit(r *request) (status kv.Status, reason string) {
	size := kvserver.ValueSize(l.service, r.Key) + len(r.Value)
	_, writes := l.unapplied(r.Key)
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
