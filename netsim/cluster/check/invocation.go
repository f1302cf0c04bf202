package check

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// This file follows an operation from its invocation to its record in the history. Its ticks are steps of a counter,
// which also orders the events of one instant.

type operationState uint8

const (
	ended         operationState = iota // it has a result, or was given up
	awaited                             // its client waits for the result
	clientStopped                       // its client has stopped while it waited
)

// operation is an invoked operation.
type operation struct {
	state operationState

	// The invocation.
	kind     kv.Kind
	number   uint32
	key      int // position in the model's keys
	value    string
	old      string // the value that a CompareAndSwap expects
	callTick uint64
	callAt   netsim.Time

	// The latest request, or zero.
	seq       uint64
	command   uint64 // hash of the encoded command
	session   raft.Index
	requested bool

	// The first application in the model, or zero.
	swapped     bool // the result of a CompareAndSwap
	appliedTick uint64
	appliedAt   netsim.Time

	// A Get may return the value of its key at the invocation, or at the application of any of its commands. Each
	// retry can add a command. The array has room for the usual cases; beyond it, the model keeps old values.
	valueAtCall   digest
	valuesAtApply [3]digest
	applyCount    uint8 // number of used elements
}

func (o *operation) isOpen() bool    { return o.state != ended }
func (o *operation) isAwaited() bool { return o.state == awaited }

// invoke records a client's new operation in the place o. If the client's window is full, o is still open.
func (svc *service) invoke(id kv.ClientID, c *client, o *operation, op *kv.Op) {
	if o.isAwaited() {
		svc.findings.fail(Contract, raft.None, "%v was asked for %q while %q is outstanding", id, *op, svc.opOf(o))
	}
	if o.isOpen() {
		svc.endWithoutResult(id, o)
	}
	if !invocable(op.Kind) {
		svc.findings.fail(Contract, raft.None, "%v was asked for an operation of unknown kind %d", id, op.Kind)
	}

	svc.tick++
	svc.operations++
	c.operations++

	key := svc.model.key(op.Key)
	*o = operation{
		state: awaited, kind: op.Kind, number: c.operations, key: key, value: op.Value, old: op.Old,
		callTick: svc.tick, callAt: svc.now.At,
	}
	if op.Kind == kv.Get {
		o.valueAtCall = svc.model.keys[key].val.digest()
	}
}

// invocable reports whether the user of a client can invoke a kind of operation.
func invocable(k kv.Kind) bool { return k == kv.Get || k.Writes() }

// endExpired ends an operation that a client gave up because its session has ended. Its
// effect is unknown, so it stays pending.
func (svc *service) endExpired(id kv.ClientID, o *operation) {
	if svc.sessionLimit == 0 || svc.sessions.has(o.session) {
		svc.findings.fail(Contract, raft.None, "%v reported that the session of %s has expired, but it has not", id, opText(svc.opOf(o)))
	}
	svc.endWithoutResult(id, o)
}

// keepsInHistory reports whether an operation that ends gets a record.
func (svc *service) keepsInHistory(o *operation) bool {
	return svc.keepsHistory && o.callTick <= svc.model.keys[o.key].cutoff
}

// addToHistory adds an operation that returns now. read is the digest of a Get's result.
func (svc *service) addToHistory(id kv.ClientID, o *operation, r *kv.Result, read digest) {
	svc.model.keys[o.key].countRecord(svc.tick)

	// Filling the element in place is faster than a copy. Its memory is zero, because the history only grows.
	h := tableNext(&svc.history)
	h.setCall(id, o)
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

// endWithoutResult ends an operation that will not return. It may still take effect, so its record is pending.
func (svc *service) endWithoutResult(id kv.ClientID, o *operation) {
	o.state = ended
	if !svc.keepsInHistory(o) {
		return
	}
	if o.kind != kv.Get {
		svc.model.keys[o.key].countRecord(svc.tick)
	}
	tableAdd(&svc.history, pendingRecord(id, o))
}

// outstandingRecords returns records for the operations that have not ended, and so are not in the history yet.
func (svc *service) outstandingRecords() (records []*historyOp) {
	for k := range svc.clients {
		c := &svc.clients[k]
		for i := range c.ops {
			if o := &c.ops[i]; o.isOpen() {
				records = append(records, new(pendingRecord(c.id, o)))
			}
		}
	}
	return records
}

// equalsOp reports whether op equals an invoked operation.
func (svc *service) equalsOp(o *operation, op *kv.Op) bool {
	return op.Kind == o.kind && op.Value == o.value && op.Old == o.old && op.Key == svc.model.keys[o.key].name
}

// opOf returns the invoked operation as a kv.Op.
func (svc *service) opOf(o *operation) kv.Op {
	return kv.Op{Kind: o.kind, Key: svc.model.keys[o.key].name, Value: o.value, Old: o.old}
}
