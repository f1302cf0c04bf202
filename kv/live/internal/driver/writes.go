//go:build !js

package driver

import (
	"fmt"
	"sort"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// The loop handles a write here. A session has at most one pending request, and the driver enforces
// the size limits, which the service does not know.

const superseded = "the session has already used a higher sequence number"

// update hands a write to the service, unless it conflicts with the pending request of its session.
//
// Even a write that is too large goes to the service first, because only the service recognizes a
// duplicate. For example, an Append fills the store, and its reply is lost. The retry no longer fits, but must
// get OK. So update refuses a write only after the service has proposed it, and withdraws that proposal.
func (l *loop) update(r *request) {
	sizeStatus, sizeReason := l.checkSize(r)

	client := clientOf(r.Session.Index())
	old, hasOld := l.pending[client]
	switch {
	case !hasOld:
	case old.Session != r.Session: // rare: two sessions have the same ClientID
		l.respond(r, kv.Busy, overloaded)
		return
	case old.Seq > r.Seq:
		l.respond(r, wire.Superseded, superseded)
		return
	case old.conn != r.conn || old.Tag != r.Tag:
		l.respond(&old, kv.Lost, "") // r takes its place
	}
	inProgress := hasOld && old.Seq == r.Seq

	// forward puts r into l.pending, and steps the service. It turns a reply of the service into a
	// response, and adds a proposal to l.proposals.
	out := l.forward(client, r)
	switch ignored := len(out.Proposals) == 0; {
	case len(out.Replies) > 0: // a duplicate; it has its response already
	case ignored && inProgress: // r gets the result of the earlier try
	case ignored:
		delete(l.pending, client)
		l.respond(r, wire.Superseded, superseded)
	case sizeStatus != kv.OK:
		delete(l.pending, client)
		l.respond(r, sizeStatus, sizeReason)
		l.withdrawLastProposal()
	default:
		l.proposed += len(r.Value)
	}
}

// checkSize returns OK if a write fits both limits. Near the limit of a value, it submits the waiting proposals.
func (l *loop) checkSize(r *request) (status kv.Status, reason string) {
	if status, reason = l.checkStoreLimit(r); status != kv.OK || !l.mayExceedValueLimit(r) {
		return status, reason
	}
	size := kvserver.ValueSize(l.service, r.Key)
	l.submit() // the exact check needs all earlier writes in the log
	return l.checkValueLimit(r, size)
}

// withdrawLastProposal drops a proposal before the node sees it, and tells the service that it was refused.
// Its request must no longer be pending, or the client would get that refusal too.
func (l *loop) withdrawLastProposal() {
	last := len(l.proposals) - 1
	handle := l.proposals[last].Handle
	l.proposals = l.proposals[:last]
	l.stepService(&kv.Answered{Answer: raft.Answer{Handle: handle, Outcome: raft.Busy}})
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
// before the new one, so the limit holds on all servers. size is the length of the applied value.
func (l *loop) checkValueLimit(r *request, size int) (status kv.Status, reason string) {
	size += len(r.Value)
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

// unapplied returns the entries of the log that are not applied, and their writes to a key. Proposals that
// wait for submit are not in the log yet.
func (l *loop) unapplied(key string) (entries []raft.Entry, writes []kv.Command) {
	for _, piece := range l.node.AppendLog(nil) {
		first := sort.Search(len(piece), func(i int) bool { return piece[i].Index > l.applied })
		entries = append(entries, piece[first:]...)
	}
	for i := range entries {
		if c, err := kv.DecodeCommand(entries[i].Data); err == nil && c.Op.Key == key {
			writes = append(writes, c)
		}
	}
	return entries, writes
}
