//go:build !js

package driver

import (
	"encoding/json"
	"fmt"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// writeHandler serves Put, Append and CompareAndSwap. A session has at most one pending write.
type writeHandler struct {
	machines *machines
	clients  *clients
	maxStore int
	examined int // bytes read to evaluate conditions this round; see maxExaminedBytes
}

const superseded = "the session has already used a higher sequence number"

// update passes a write to the service, unless it conflicts with its session's pending request.
//
// Even an oversized write goes to the service first, because only the service can detect duplicates. Suppose an Append
// fills the store and its reply is lost: the retry no longer fits, but must still get OK. That's why update waits for
// the service to propose an oversized write, and then withdraws the proposal.
func (h *writeHandler) update(r *request) {
	sizeStatus, sizeReason := h.checkSize(r)

	client := clientOf(r.Session.Index())
	old, hasOld := h.clients.pending[client]
	if hasOld && old.Session != r.Session { // rare: two sessions have the same ClientID
		h.clients.respond(r, kv.Busy, overloaded)
		return
	}
	if hasOld && old.Seq > r.Seq {
		h.clients.respond(r, wire.Superseded, superseded)
		return
	}
	if sameCall := old.conn == r.conn && old.Tag == r.Tag; hasOld && !sameCall {
		h.clients.respond(&old, kv.Lost, "") // r takes its place
	}

	proposed, replied := h.machines.forward(r, kv.Command{Client: client, Seq: r.Seq, Op: r.Op, Session: r.Session.Index()})
	inProgress := hasOld && old.Seq == r.Seq // r will get the earlier attempt's result
	ignoredAsTooOld := !proposed && !replied && !inProgress
	switch {
	case proposed && sizeStatus != kv.OK:
		h.machines.withdraw(r, sizeStatus, sizeReason)
	case ignoredAsTooOld:
		h.clients.refusePending(r, wire.Superseded, superseded)
	}
}

// maxExaminedBytes limits the bytes copied and hashed for conditions in one round, to avoid delaying heartbeats.
// Cloning the service counts as cloneCost bytes.
const maxExaminedBytes, cloneCost = 16 << 20, 128 << 10

func (h *writeHandler) resetBudget() { h.examined = 0 }

// conditionalUpdate turns a conditional Put or Append into a compare-and-swap.
//
// The leader's log determines the value that the next entry will see. If that entry commits, so do all earlier entries
// (Log Matching), which makes the leader's decision atomic with the write. A false condition is logged too, as a
// failing comparison, because the session must remember that result, and must return the original result if this
// request is a retry.
func (h *writeHandler) conditionalUpdate(r *request) {
	var c condition
	err := json.Unmarshal([]byte(r.Condition), &c)
	switch {
	case err != nil || r.Kind == kv.CompareAndSwap:
		h.clients.respond(r, wire.Invalid, "the request has an invalid condition")
	case !h.machines.isLeader():
		h.clients.redirect(r, h.machines.status().Leader)
	case h.examined > maxExaminedBytes:
		h.clients.respond(r, kv.Busy, overloaded)
	default:
		unapplied := h.machines.submitForUnapplied()
		swap, cost := decideSwap(r, c, h.machines.service, unapplied)
		h.examined += cost
		r.Op = swap
		h.update(r)
	}
}

// decideSwap evaluates c against the value that the key will have once the whole log is applied. cost counts towards
// maxExaminedBytes.
func decideSwap(r *request, c condition, service kv.Server, unapplied []raft.Entry) (swap kv.Op, cost int) {
	writes := writesTo(r.Key, unapplied)
	cost = entriesSize(unapplied)
	for _, w := range writes {
		// Reuse an earlier attempt's decision, so that a replay sees one operation per sequence number.
		if w.Session == r.Session.Index() && w.Seq == r.Seq {
			return w.Op, cost
		}
	}

	if len(writes) > 0 { // only the service knows which of them take effect
		service = service.Clone()
		service.Step(&kv.Applied{Entries: unapplied}, new(kv.ServerEffects))
		cost += cloneCost
	}
	value := kvserver.Value(service, r.Key)
	return c.asSwap(r.Op, value), cost + len(value)
}

// writesTo returns the commands in entries that write to the given key.
func writesTo(key string, entries []raft.Entry) (writes []kv.Command) {
	for i := range entries {
		if c, err := kv.DecodeCommand(entries[i].Data); err == nil && c.Op.Key == key {
			writes = append(writes, c)
		}
	}
	return writes
}

// The service knows nothing about the store and value size limits, so the driver enforces them.

// checkSize returns OK if a write fits both limits. If the value is near its limit, this submits the queued proposals.
func (h *writeHandler) checkSize(r *request) (status kv.Status, reason string) {
	if status, reason = h.checkStoreLimit(r); status != kv.OK || !h.mayExceedValueLimit(r) {
		return status, reason
	}
	unapplied := h.machines.submitForUnapplied()
	return checkValueLimit(r, h.machines.service, unapplied)
}

// checkStoreLimit rejects a write that doesn't fit in the store. It only counts applied writes, so those in progress
// can overshoot the limit.
func (h *writeHandler) checkStoreLimit(r *request) (status kv.Status, reason string) {
	if len(r.Value) > wire.MaxValue { // a conditional Append carries the whole new value
		return wire.TooLarge, valueTooLarge(len(r.Value))
	}
	free := max(h.maxStore-kvserver.StoreSize(h.machines.service), 0)
	surelyFits := r.Value == "" || len(r.Key)+len(r.Value) <= free // avoids the lookup in growth
	switch {
	case !h.machines.isLeader() || surelyFits || growth(r, h.machines.service) <= free:
		return kv.OK, ""
	case h.machines.appliedTerm != h.machines.status().Term:
		return kv.Busy, "the new leader does not know the size of the store yet"
	}
	return wire.TooLarge, fmt.Sprintf("the store has reached its limit of %d bytes: delete keys to make room", h.maxStore)
}

// growth returns the change in the applied store's size that r would cause, in bytes.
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

// mayExceedValueLimit is a cheap pre-check for checkValueLimit. It assumes that all writes in progress append to the
// same key.
func (h *writeHandler) mayExceedValueLimit(r *request) bool {
	if !h.machines.isLeader() || r.Kind != kv.Append || r.Value == "" {
		return false
	}
	inProgress := h.machines.status().Uncommitted + h.machines.proposedBytes
	return kvserver.ValueSize(h.machines.service, r.Key)+inProgress+len(r.Value) > wire.MaxValue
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
