package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
)

// historyTable has a record for each operation that has ended, in that order. The searches for a linearization read it.
type historyTable struct {
	enabled bool             // see Config.KeepHistory
	records table[historyOp] // only grows
}

func (h *historyTable) clone() historyTable { return historyTable{h.enabled, tableClone(&h.records)} }

func (h *historyTable) len() int { return h.records.n }

// at returns a record, only for reading.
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

// keeps reports whether an operation that ends gets a record.
func (h *historyTable) keeps(key *keyState, o *operation) bool {
	return h.enabled && o.callTick <= key.cutoff
}

// addReturned adds an operation that returns now, and returns its record, in which the caller sets any result.
func (h *historyTable) addReturned(key *keyState, o *operation, tick uint64, now Moment) *historyOp {
	key.countRecord(tick)

	// Filling the element in place is faster than a copy. Its memory is zero, because the history only grows.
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

// keyRecords has the facts about one key that its records in the history lack. Clones of the judge share the records,
// so these never change. A tick is a step of a counter, which also orders the events of one instant.
//
// The history of a key is cut off when it has more operations than a search accepts, because later ones could not
// change the verdict. With a cutoff at tick 900:
//
//	invoked   returned
//	890       895        has a record
//	890       905        has a record, but its result may depend on operations without one
//	901       905        has no record
type keyRecords struct {
	records int    // their number, without the Gets that have no result
	cutoff  uint64 // the tick at which records exceeded maxKeyOperations, or noCutoff

	// These serve only for explanations. Clones share the lists, so clip them before an append.
	rejectedResults []rejectedResult
	lateWrites      []lateWrite
}

// noCutoff is later than any tick.
const noCutoff = noReturn

// countRecord counts a record that is added to the history at a tick.
func (k *keyRecords) countRecord(tick uint64) {
	k.records++
	if k.records == maxKeyOperations+1 {
		k.cutoff = tick
	}
}

// rejectedResult is the whole result of a Get that the order of the log does not explain. A proof needs it, but
// the record has only its end.
type rejectedResult struct {
	call   uint64 // the tick of its invocation
	result string
}

// maxRejectedResults is the number of such results that a key keeps.
const maxRejectedResults = 8

func (k *keyRecords) keepRejectedResult(call uint64, result []byte) {
	if len(k.rejectedResults) < maxRejectedResults {
		k.rejectedResults = append(slices.Clip(k.rejectedResults), rejectedResult{call, string(result)})
	}
}

// lateWrite is the first application of a write whose client no longer waited for it.
type lateWrite struct {
	client kv.ClientID
	number uint32
	tick   uint64
	at     netsim.Time
}

// maxLateWrites is the number of such writes that a key keeps.
const maxLateWrites = 256

func (k *keyRecords) keepLateWrite(w lateWrite) {
	if len(k.lateWrites) < maxLateWrites {
		k.lateWrites = append(slices.Clip(k.lateWrites), w)
	}
}

// withLaterFacts returns a record, or a copy that includes the facts which the record lacks.
func (k *keyRecords) withLaterFacts(r *historyOp) *historyOp {
	switch {
	case r.pending(): // a write may have been applied after its record was stored
		i := slices.IndexFunc(k.lateWrites, func(w lateWrite) bool { return w.client == r.client && w.number == r.number })
		if i >= 0 {
			r = new(*r)
			r.appliedTick, r.appliedAt = k.lateWrites[i].tick, k.lateWrites[i].at
			r.swapped = r.kind == kv.CompareAndSwap // one that fails writes nothing, so it is not in the list
		}
	case r.ret > k.cutoff: // the kept operations need not explain its result, so it counts as pending
		r = new(*r)
		r.ret, r.retAt = noReturn, never
	}
	return r
}
