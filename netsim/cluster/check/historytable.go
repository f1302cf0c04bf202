package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
)

// historyTable records operations in the order they ended, for the linearizability searches.
type historyTable struct {
	enabled bool             // see Config.KeepHistory
	records table[historyOp] // append-only
}

func (h *historyTable) clone() historyTable { return historyTable{h.enabled, tableClone(&h.records)} }

func (h *historyTable) len() int { return h.records.n }

// at returns record k, which is read-only.
func (h *historyTable) at(k int) *historyOp { return tableRef(&h.records, k) }

// find returns the record of a client's operation, or nil.
func (h *historyTable) find(client kv.ClientID, number uint32) *historyOp {
	for k := h.len() - 1; k >= 0; k-- {
		if r := h.at(k); r.client == client && r.number == number {
			return r
		}
	}
	return nil
}

// keeps reports whether o should be recorded when it ends.
func (h *historyTable) keeps(key *keyState, o *operation) bool {
	return h.enabled && o.callTick <= key.cutoff
}

// addReturned records an operation that is returning now. The caller fills in the returned record's result.
func (h *historyTable) addReturned(key *keyState, o *operation, tick uint64, now Moment) *historyOp {
	key.countRecord(tick)

	// Filling in place is faster than copying. The slot is zeroed, because the history is never truncated.
	r := tableNext(&h.records)
	r.setCall(o)
	r.ret, r.retAt = tick, now.At
	r.event = now.Event
	return r
}

// addPending adds an operation that ends without a result.
func (h *historyTable) addPending(key *keyState, o *operation, tick uint64) {
	if o.op.Kind != kv.Get {
		key.countRecord(tick)
	}
	tableAdd(&h.records, pendingRecord(o))
}

// keyRecords holds per-key information that supplements the history records, which are immutable because clones share
// them.
//
// A key's history is cut off once it's too long to search, since later operations couldn't change the verdict. With a
// cutoff at tick 900:
//
//	invoked   returned
//	890       895        recorded
//	890       905        recorded, but its result may depend on unrecorded operations
//	901       905        not recorded
type keyRecords struct {
	records int    // number of records, excluding pending Gets
	cutoff  uint64 // the tick at which records exceeded maxKeyOperations, or noCutoff

	// These are used only for explanations. Clones share the slices, so clip them before appending.
	rejectedResults []rejectedResult
	lateWrites      []lateWrite
}

// noCutoff is later than any tick.
const noCutoff = noReturn

// countRecord counts a new record, and sets the cutoff if there are now too many.
func (k *keyRecords) countRecord(tick uint64) {
	k.records++
	if k.records == maxKeyOperations+1 {
		k.cutoff = tick
	}
}

// rejectedResult is the full result of a Get that the witness rejected. Proofs need it, but a historyOp keeps only a
// suffix.
type rejectedResult struct {
	call   uint64 // invocation tick
	result string
}

// maxRejectedResults is a per-key limit.
const maxRejectedResults = 8

func (k *keyRecords) keepRejectedResult(call uint64, result []byte) {
	if len(k.rejectedResults) < maxRejectedResults {
		k.rejectedResults = append(slices.Clip(k.rejectedResults), rejectedResult{call, string(result)})
	}
}

// lateWrite records a write that was first applied after its client had given up on it.
type lateWrite struct {
	client kv.ClientID
	number uint32
	tick   uint64
	at     netsim.Time
}

// maxLateWrites is a per-key limit.
const maxLateWrites = 256

func (k *keyRecords) keepLateWrite(w lateWrite) {
	if len(k.lateWrites) < maxLateWrites {
		k.lateWrites = append(slices.Clip(k.lateWrites), w)
	}
}

// amend returns r, or a copy updated to reflect late writes and the cutoff.
func (k *keyRecords) amend(r *historyOp) *historyOp {
	switch {
	case r.pending(): // a write may have been applied after its record was stored
		i := slices.IndexFunc(k.lateWrites, func(w lateWrite) bool { return w.client == r.client && w.number == r.number })
		if i >= 0 {
			r = new(*r)
			r.appliedTick, r.appliedAt = k.lateWrites[i].tick, k.lateWrites[i].at
			r.swapped = r.kind == kv.CompareAndSwap // failed swaps write nothing, so they aren't in lateWrites
		}
	case r.ret > k.cutoff: // the result may depend on unrecorded operations, so treat it as pending
		r = new(*r)
		r.ret, r.retAt = noReturn, never
	}
	return r
}
