package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
)

// When an operation ends, the judge adds a record of it to the history, which the searches for a linearization read.
// Its fields call, appliedTick and ret are ticks, which also order the events of one instant.

// keyRecords describes the part of the history that concerns one key.
//
// That part ends when it has more operations than a search accepts. Later ones could not change the verdict, because
// the search of an accepted key covers only its first operations, and that of a rejected key ends with Unknown.
type keyRecords struct {
	records    int    // their number, without the Gets that have no result
	fullAtTick uint64 // the tick at which records exceeded maxKeyOperations, or 0

	// These serve only a KeyHistory. Clones share the lists, so clip them before an append.
	rejectedResults []rejectedResult
	lateWrites      []lateWrite
}

func (k *keyRecords) isFull() bool { return k.fullAtTick > 0 }

// keptCall reports whether an operation that was invoked at a tick began before the key was full.
func (k *keyRecords) keptCall(tick uint64) bool { return !k.isFull() || tick < k.fullAtTick }

// keepsInHistory reports whether an operation that ends gets a record.
func (svc *service) keepsInHistory(o *operation) bool {
	k := &svc.model.keys[o.key]
	beganAfterEnd := k.isFull() && o.callTick > k.fullAtTick
	return svc.keepsHistory && !beganAfterEnd
}

func (svc *service) countRecord(key int) {
	k := &svc.model.keys[key]
	k.records++
	if k.records > maxKeyOperations && !k.isFull() {
		k.fullAtTick = svc.tick
	}
}

// addToHistory adds an operation that returns now. read is the digest of a Get's result.
func (svc *service) addToHistory(id kv.ClientID, o *operation, r *kv.Result, read digest) {
	svc.countRecord(o.key)

	// Filling the element in place is faster than a copy. Its memory is zero, because the history only grows.
	h := tableNext(&svc.history)
	h.client = id
	h.number = o.number
	h.kind = o.kind
	h.key = int32(o.key)
	h.value = o.value

	h.call, h.callAt = o.callTick, o.callAt
	h.appliedTick, h.appliedAt = o.appliedTick, o.appliedAt
	h.ret, h.retAt = svc.tick, svc.now.At
	h.event = svc.now.Event

	switch o.kind {
	case kv.Get:
		h.resultDigest = read
		h.setTail(r.Value)
	case kv.CompareAndSwap:
		h.old = o.old
		h.swapped = r.Swapped
	}
}

// leaveOpen records an operation that will not return.
func (svc *service) leaveOpen(id kv.ClientID, o *operation) {
	if !svc.keepsInHistory(o) {
		return
	}
	if o.kind != kv.Get {
		svc.countRecord(o.key)
	}
	tableAdd(&svc.history, pendingRecord(id, o))
}

func pendingRecord(id kv.ClientID, o *operation) historyOp {
	return historyOp{
		client: id, number: o.number, kind: o.kind, key: int32(o.key), value: o.value, old: o.old, swapped: o.swapped,
		call: o.callTick, ret: noReturn, callAt: o.callAt, retAt: never, appliedTick: o.appliedTick, appliedAt: o.appliedAt,
	}
}

// outstandingRecords returns records for the operations that have not ended, and so are not in the history yet.
func (svc *service) outstandingRecords() (records []*historyOp) {
	for k := range svc.clients {
		c := &svc.clients[k]
		for i := range c.ops {
			if o := &c.ops[i]; o.open {
				records = append(records, new(pendingRecord(c.id, o)))
			}
		}
	}
	return records
}

// rejectedResult is the whole result of a Get that the witness did not accept.
type rejectedResult struct {
	call   uint64
	result string
}

// maxRejectedResults is the number of such results that a key keeps.
const maxRejectedResults = 8

// keepRejectedResult keeps the result of a Get for a proof.
func (svc *service) keepRejectedResult(o *operation, result []byte) {
	if k := &svc.model.keys[o.key]; svc.keepsHistory && len(k.rejectedResults) < maxRejectedResults {
		k.rejectedResults = append(slices.Clip(k.rejectedResults), rejectedResult{o.callTick, string(result)})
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

// recordLateWrite records that the model executes a write whose client no longer waits for it.
func (svc *service) recordLateWrite(id kv.ClientID, o *operation) {
	if k := &svc.model.keys[o.key]; svc.keepsHistory && len(k.lateWrites) < maxLateWrites {
		k.lateWrites = append(slices.Clip(k.lateWrites), lateWrite{id, o.number, svc.tick, svc.now.At})
	}
}

// corrected returns a record as a KeyHistory needs it. It changes only a copy, because clones share the history.
func (k *keyRecords) corrected(r *historyOp) *historyOp {
	switch {
	case r.pending(): // a write may have been applied after its record was stored
		i := slices.IndexFunc(k.lateWrites, func(w lateWrite) bool { return w.client == r.client && w.number == r.number })
		if i >= 0 {
			r = new(*r)
			r.appliedTick, r.appliedAt = k.lateWrites[i].tick, k.lateWrites[i].at
			r.swapped = r.kind == kv.CompareAndSwap
		}
	case k.isFull() && r.ret > k.fullAtTick: // its result may depend on operations that were not kept
		r = new(*r)
		r.ret, r.retAt = noReturn, never
	}
	return r
}
