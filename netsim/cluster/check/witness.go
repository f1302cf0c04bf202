package check

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// A history is linearizable if each operation can be given one instant between its invocation and its
// return, so that a single store that executes them in this order gives all results (section 8). Such
// an order is called a witness. A search for one is slow, but a correct Raft already provides one: the
// order of its log. So this file tries only that order, while the run goes on. "The witness accepts" an
// operation in these cases:
//
//   - A write was first applied between its invocation and its return. A CompareAndSwap must also
//     return the result that it had in the model.
//   - A Get returned a value that its key had in the model between the invocation and the return. A Get
//     changes nothing, so any such instant will do. The judge tries the invocation, the return, and the
//     instants at which a command of this Get was applied. If Gets have no log entry, it also keeps the
//     values in between.
//
// Example: x is "a" when C2 invokes a Get, and C1's Append of "b" is applied before the Get returns.
// The witness accepts "a" and "ab", but not "".
//
// A write without a result takes effect when it is applied, or never. Keys are independent of each
// other, so an operation that the witness rejects casts doubt only on its own key.
//
// A rejection is no violation yet, because another order may explain the results. The search in
// linear.go decides.

// longResult is the length, in bytes, from which the judge hashes only the new part of a result.
// Appends make a value grow in place, and never change its old bytes. So a result that begins at the
// same address as the previous result of its key has that result as its beginning.
const longResult = 4096

// digest returns the hash of a value of a key.
func (j *Judge) digest(key int, b []byte) digest {
	var v valueHash
	if len(b) < longResult {
		v.write(b)
		return v.digest()
	}
	k := &j.model.keys[key]
	if k.longResultStart == &b[0] && k.longResultHash.n <= uint64(len(b)) {
		v = k.longResultHash
	}
	v.write(b[v.n:])
	k.longResultStart, k.longResultHash = &b[0], v
	return v.digest()
}

// Invoked records that a client starts an operation.
func (j *Judge) Invoked(id kv.ClientID, op kv.Op) {
	c := j.client(id)
	if c == nil {
		return
	}
	o := c.freeOperation(j.cfg.Window)
	if o.open || !invocable(op.Kind) {
		j.checkInvalidInvocation(id, o, op)
	}
	j.tick++
	j.operations++
	c.operations++
	key := j.model.key(op.Key)
	*o = operation{number: c.operations, kind: op.Kind, open: true, key: key, value: op.Value, old: op.Old, callTick: j.tick, callAt: j.now}
	if op.Kind == kv.Get {
		o.valueAtCall = j.model.keys[key].val.digest()
	}
	j.addOutstanding(c, 1)
}

// invocable reports whether the user of a client can invoke a kind of operation.
func invocable(k kv.Kind) bool { return k == kv.Get || k.Writes() }

// checkInvalidInvocation checks an invocation that exceeds the window, or has an invalid kind.
func (j *Judge) checkInvalidInvocation(id kv.ClientID, o *operation, op kv.Op) {
	if o.open {
		if !o.stopped {
			j.fail(Contract, raft.None, "%v was asked for %q while %q is outstanding", id, op, j.opOf(o))
		}
		j.leaveOpen(id, o)
	}
	if !invocable(op.Kind) {
		j.fail(Contract, raft.None, "%v was asked for an operation of unknown kind %d", id, op.Kind)
	}
}

// freeOperation returns the place for a client's next operation: that of a finished one, a new
// one, or that of the oldest one if the window is full.
func (c *client) freeOperation(window int) *operation {
	var oldest *operation
	for k := range c.ops {
		o := &c.ops[k]
		if !o.open {
			return o
		}
		if oldest == nil || o.number < oldest.number {
			oldest = o
		}
	}
	if len(c.ops) < window {
		c.ops = append(c.ops, operation{})
		return &c.ops[len(c.ops)-1]
	}
	return oldest
}

// operationOfResult returns the operation that a result belongs to, or nil.
func (j *Judge) operationOfResult(c *client, r *kv.Result) *operation {
	for k := range c.ops {
		if o := &c.ops[k]; o.open && (j.cfg.Window == 1 || o.number == c.numberOf(r.Seq)) {
			return o
		}
	}
	return nil
}

// ReadsWithoutLog records that Gets may have no log entry from now on. The server that
// answers them may have applied fewer or more entries than others.
func (j *Judge) ReadsWithoutLog() {
	j.model.readsWithoutLog = true
	j.model.keepVersions()
}

// keepVersions starts to keep the values that writes replace.
func (m *model) keepVersions() {
	if m.versions == nil {
		m.versions = make([]version, versionsKept)
	}
}

// recordValueAtApply records the value that the key of a Get has when a command of that Get is applied.
// Each retry can add a command. If there are more of them than valuesAtApply holds, the model begins to
// keep all replaced values.
func (j *Judge) recordValueAtApply(o *operation, d digest) {
	if int(o.applyCount) == len(o.valuesAtApply) {
		j.model.keepVersions()
		return
	}
	o.valuesAtApply[o.applyCount] = d
	o.applyCount++
}

// Returned records that a client received the result of an operation.
func (j *Judge) Returned(id kv.ClientID, r *kv.Result) {
	c := j.client(id)
	if c == nil || r == nil {
		return
	}
	o := j.operationOfResult(c, r)
	if o == nil {
		j.fail(Contract, raft.None, "%v reported a result with no operation outstanding", id)
		return
	}
	j.endWait(id, &c.wait, o)
	if r.Expired {
		c.wait.expired(o, j.now)
		j.expired(id, o)
		return
	}
	j.recordServed(c)
	j.tick++
	var out digest
	suspect := false // the result may be a stale read, or that of a CompareAndSwap that ran twice
	if o.kind == kv.Get {
		out = j.digest(o.key, r.Value)
		ok := out == o.valueAtCall || out == j.model.keys[o.key].val.digest()
		for k := 0; k < int(o.applyCount) && !ok; k++ {
			ok = out == o.valuesAtApply[k]
		}
		ok = ok || j.model.hadValue(o.key, out, o.callTick)
		suspect = !ok && j.model.readsWithoutLog
		if !ok {
			j.rejectKey(o.key)
			j.keepRejectedResult(o, r.Value)
		}
	} else if !c.executed.has(o.number) {
		j.notApplied(id, c, o)
	} else if o.kind == kv.CompareAndSwap && r.Swapped != o.swapped {
		j.rejectKey(o.key)
		suspect = true
	}
	o.open = false
	if j.keepsInHistory(o, false) {
		rec := tableNext(&j.history) // its memory is new, because the history only grows
		rec.client, rec.number, rec.kind, rec.key, rec.value = id, o.number, o.kind, int32(o.key), o.value
		rec.call, rec.ret, rec.callAt, rec.retAt, rec.event = o.callTick, j.tick, o.callAt, j.now, j.event
		rec.resultDigest, rec.appliedTick, rec.appliedAt = out, o.appliedTick, o.appliedAt
		if o.kind == kv.CompareAndSwap {
			rec.old, rec.swapped = o.old, r.Swapped
		}
		if o.kind == kv.Get {
			rec.setTail(r.Value)
		}
	}
	if j.cfg.KeepHistory && suspect && !j.notLinearizable {
		j.searchEarly(o.key)
	}
	if !o.stopped {
		j.recordProgress()
		j.addOutstanding(c, -1)
	}
}

// notApplied handles a write that returned although the model has not executed it.
func (j *Judge) notApplied(id kv.ClientID, c *client, o *operation) {
	var by uint32
	for i := range j.servers {
		if done := j.servers[i].performed; int(id) <= len(done) && done[id-1].has(o.number) {
			by |= 1 << i
		}
	}
	c.unappliedWrites = append(c.unappliedWrites, unappliedWrite{o.number, j.opOf(o), j.now, j.event, by})
	j.rejectKey(o.key)
	if !j.model.unknownEffect {
		j.fail(AckDurable, raft.None, "%v was told that %s is done, %s", id, opText(j.opOf(o)), j.missingWriteText(by, "no server has applied it"))
	}
}

// missingWriteText returns the end of the sentence about an acknowledged write that is not in the
// committed log. by is the set of servers that have reported the write as executed. never is the text
// for the usual case, in which no server has applied anything but the committed log.
func (j *Judge) missingWriteText(by uint32, never string) string {
	const lacks = "but it has no effect in the entries that were applied first"
	switch {
	case by != 0:
		return "and " + words.Set(by) + " applied it, " + lacks
	case j.diverged:
		return lacks
	}
	return "but " + never
}

// expired handles an operation that a client gave up because its session has ended. Its
// effect is unknown, so it stays pending.
func (j *Judge) expired(id kv.ClientID, o *operation) {
	if j.cfg.Sessions == 0 || j.sessions.has(o.session) {
		j.fail(Contract, raft.None, "%v reported that the session of %s has expired, but it has not", id, opText(j.opOf(o)))
	}
	o.open = false
	j.leaveOpen(id, o)
	if !o.stopped {
		j.recordProgress()
	}
}

// Stopped records that a client stops. Its outstanding operations stay pending.
func (j *Judge) Stopped(id kv.ClientID) {
	c := j.client(id)
	if c == nil {
		return
	}
	for k := range c.ops {
		if o := &c.ops[k]; o.open && !o.stopped {
			o.stopped = true
			j.addOutstanding(c, -1)
		}
	}
}

// leaveOpen records an operation that will not return.
func (j *Judge) leaveOpen(id kv.ClientID, o *operation) {
	if j.keepsInHistory(o, true) {
		tableAdd(&j.history, pendingRecord(id, o))
	}
	if !o.stopped {
		j.addOutstanding(&j.clients[id-1], -1)
	}
}

// keepsInHistory reports whether an operation is to be stored in the history, and counts it if so. The
// history of a key ends when it has more operations than a search accepts. Later ones could not change
// the verdict, because the search of an accepted key covers only its first operations, and that of a
// rejected key ends with Unknown.
func (j *Judge) keepsInHistory(o *operation, pending bool) bool {
	k := &j.model.keys[o.key]
	if !j.cfg.KeepHistory || k.fullAtTick > 0 && o.callTick > k.fullAtTick {
		return false
	}
	if !pending || o.kind != kv.Get {
		if k.records++; k.records > maxKeyOperations && k.fullAtTick == 0 {
			k.fullAtTick = j.tick
		}
	}
	return true
}

func pendingRecord(id kv.ClientID, o *operation) record {
	return record{
		client: id, number: o.number, kind: o.kind, key: int32(o.key), value: o.value, old: o.old, swapped: o.swapped,
		call: o.callTick, ret: noReturn, callAt: o.callAt, retAt: never, appliedTick: o.appliedTick, appliedAt: o.appliedAt,
	}
}

// rejectKey records that the witness does not accept a key.
func (j *Judge) rejectKey(key int) {
	if k := &j.model.keys[key]; !k.rejected {
		k.rejected = true
		j.model.rejectedKeys++
	}
}

// record is an operation in the history.
type record struct {
	client  kv.ClientID
	number  uint32
	key     int32
	kind    kv.Kind
	tailLen uint8 // number of bytes used in tail
	// swapped is the result of a CompareAndSwap: the client's, or the model's if it is pending.
	swapped    bool
	value, old string
	// call and ret are ticks of the judge, which order the events.
	call, ret     uint64
	callAt, retAt netsim.Time
	event         netsim.EventID // event of the return
	resultDigest  digest         // result of a read
	tail          [24]byte       // end of a read's result
	appliedTick   uint64         // see operation
	appliedAt     netsim.Time
}

// noReturn is the ret of an operation without a result.
const noReturn = 1<<63 - 1

func (r *record) pending() bool { return r.ret == noReturn }

// reads reports whether the operation leaves the value unchanged in every order: it is a Get, or a
// CompareAndSwap that has failed.
func (r *record) reads() bool {
	return r.kind == kv.Get || r.kind == kv.CompareAndSwap && !r.swapped && !r.pending()
}

// replaces reports whether the operation may replace the whole value.
func (r *record) replaces() bool { return r.kind != kv.Append && !r.reads() }

// applied reports whether the operation took effect in the log. A failed comparison does not count.
func (r *record) applied() bool {
	return r.appliedTick != 0 && (r.kind != kv.CompareAndSwap || r.swapped)
}

// op returns the operation on a key of this name.
func (r *record) op(key string) kv.Op {
	return kv.Op{Kind: r.kind, Key: key, Value: r.value, Old: r.old}
}

func (r *record) setTail(b []byte) {
	if len(b) > len(r.tail) {
		b = b[len(b)-len(r.tail):]
	}
	r.tailLen = uint8(copy(r.tail[:], b))
}
