package check

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
)

// The visualizer shows why the history of a key is linearizable or not. This file, ordering.go, proof.go
// and reduction.go compute that explanation. The verdict of a run does not depend on them.

// KeyHistory has the operations on one key with the order that explains their results, or with the
// reason why there is none. Its fields are valid once Work has returned true.
type KeyHistory struct {
	Key string
	// Calls are in the order of their invocation.
	Calls []Call
	// Truncated reports that the judge has kept only the first operations of the key.
	Truncated bool
	// Linearizable is Unknown if the search reached its limit.
	Linearizable Answer
	// Order is the linearization, as indexes in Calls. It includes an operation without a result only if
	// that is a write that was applied, or that explains another result.
	Order []int
	// Proof has the operations that contradict each other, as indexes in Calls. Reason explains it.
	Proof  []int
	Reason string
	// Adopted means that the proof is the failure at the end of a recording.
	Adopted bool

	service     *service
	key         int
	recordsRead int // number of the judge's records that were looked at
	search      *ordering
	reduction   *reduction
}

// Call is an operation in a KeyHistory.
type Call struct {
	// Rank is its place in the linearization, counted from 1, or 0 if it has none. Point is the instant at
	// which it takes effect there. If possible, this is the instant of its first application.
	Rank  int
	Point netsim.Time
	r     *historyOp
}

// Client returns the client of the operation.
func (c *Call) Client() kv.ClientID { return c.r.client }

// Interval returns the times of the invocation and the return. Without a result, the latter is after
// the end of any run.
func (c *Call) Interval() (from, to netsim.Time) { return c.r.callAt, c.r.retAt }

// Writes reports whether the operation can change the value. A Get and a failed CompareAndSwap cannot.
func (c *Call) Writes() bool { return !c.r.reads() }

// Precedes reports whether the operation returned before another was invoked, also within one instant.
func (c *Call) Precedes(next *Call) bool { return c.r.ret < next.r.call }

// keys implements [Judge.Keys].
func (svc *service) keys() (all, suspect []string) {
	for i := range svc.model.keys {
		k := &svc.model.keys[i]
		all = append(all, k.name)
		if svc.recordedVerdict.refutes(k.name) {
			suspect = slices.Insert(suspect, 0, k.name)
		} else if k.rejected {
			suspect = append(suspect, k.name)
		}
	}
	return all, suspect
}

// keyHistory implements [Judge.KeyHistory].
func (svc *service) keyHistory(key string) *KeyHistory {
	k, used := svc.model.names[key]
	if !used {
		return &KeyHistory{Key: key, Linearizable: Yes}
	}
	state := &svc.model.keys[k]
	return &KeyHistory{Key: key, Truncated: state.fullAtTick > 0, Calls: make([]Call, 0, state.records+len(svc.clients)), service: svc, key: k}
}

// Work continues the computation for about the given number of steps, and reports whether the history is
// complete.
func (h *KeyHistory) Work(steps int) (done bool) {
	for steps > 0 && h.Linearizable == "" {
		switch {
		case h.search == nil:
			steps -= h.collect()
		case h.reduction != nil:
			steps -= h.reduce()
		default:
			steps -= h.advance()
		}
	}
	if h.Linearizable != "" {
		h.search, h.reduction = nil, nil
	}
	return h.Linearizable != ""
}

// collect takes the next record of the judge, or starts the search. It returns its cost.
func (h *KeyHistory) collect() int {
	svc := h.service
	if h.recordsRead < svc.history.n {
		if r := tableRef(&svc.history, h.recordsRead); int(r.key) == h.key && !svc.recordedVerdict.hides(r) {
			h.insert(r)
		}
		h.recordsRead++
		return 1
	}
	for k := range svc.clients {
		for i := range svc.clients[k].ops {
			if o := &svc.clients[k].ops[i]; o.open && o.key == h.key && (!h.Truncated || o.callTick < svc.model.keys[h.key].fullAtTick) {
				r := pendingRecord(kv.ClientID(k+1), o)
				h.insert(&r)
			}
		}
	}
	h.search = newOrdering(h.Calls)
	h.useRecordedVerdict()
	return len(h.Calls)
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
func (svc *service) recordLateWrite(k *keyState, c *client, number uint32) {
	for i := range svc.clients {
		if &svc.clients[i] == c && svc.keepsHistory && len(k.lateWrites) < maxLateWrites {
			k.lateWrites = append(slices.Clip(k.lateWrites), lateWrite{kv.ClientID(i + 1), number, svc.tick, svc.now.At})
		}
	}
}

// insert adds a record at its place, which is near the end.
func (h *KeyHistory) insert(r *historyOp) {
	// A write without a result may have been applied after its record was stored.
	if late := h.service.model.keys[h.key].lateWrites; r.pending() {
		if i := slices.IndexFunc(late, func(b lateWrite) bool { return b.client == r.client && b.number == r.number }); i >= 0 {
			r = new(*r)
			r.appliedTick, r.appliedAt = late[i].tick, late[i].at
			r.swapped = r.kind == kv.CompareAndSwap
		}
	}
	if full := h.service.model.keys[h.key].fullAtTick; h.Truncated && r.ret > full {
		withoutResult := *r // its result may depend on operations that were not kept
		withoutResult.ret, withoutResult.retAt = noReturn, never
		r = &withoutResult
	}
	i := len(h.Calls)
	for i > 0 && h.Calls[i-1].r.call > r.call {
		i--
	}
	h.Calls = slices.Insert(h.Calls, i, Call{r: r})
}

// advance makes one step of the search, and returns its cost.
func (h *KeyHistory) advance() int {
	s := h.search
	blocked := s.blocked
	answer, cost := s.step()
	if s.blocked != blocked && s.proofs < maxProofs {
		s.proofs++
		cost += len(h.Calls)
		if h.prove(s.blocked) {
			answer = No
		}
	}
	h.Linearizable = answer
	switch {
	case answer == Yes:
		h.setOrder(s.path)
	case answer == No && h.Proof == nil && !h.prove(s.blocked):
		h.Linearizable = "" // the reduction still has work
		h.reduction = h.newReduction(s.blocked)
		cost += len(h.Calls)
	}
	return cost
}

// setOrder stores the order that the search has found, and gives each operation its Point. The points
// must not decrease along the order. So a backward pass moves each point before those of the later
// writes, and a forward pass moves it after those of all earlier operations.
func (h *KeyHistory) setOrder(path []move) {
	h.Order = make([]int, len(path))
	at := never
	for k, m := range slices.Backward(path) {
		c := &h.Calls[m.call]
		middle := c.r.callAt
		if !c.r.pending() {
			middle += (c.r.retAt - c.r.callAt) / 2
		}
		at = min(at, c.r.retAt)
		h.Order[k] = m.call
		c.Rank = k + 1
		c.Point = min(at, cmp.Or(c.r.appliedAt, middle))
		if !c.r.reads() { // a read must not move the write before it: the forward pass moves the read instead
			at = c.Point
		}
	}
	at = 0
	for _, i := range h.Order {
		c := &h.Calls[i]
		at = max(at, c.Point, c.r.callAt)
		c.Point = at
	}
}

// Operation returns the operation of Calls[i].
func (h *KeyHistory) Operation(i int) Operation {
	r := h.Calls[i].r
	return Operation{
		Client: r.client, Op: r.op(h.Key), Call: r.callAt, Return: r.retAt, Pending: r.pending(),
		ResultLen: r.resultDigest.n, ResultTail: string(r.tail[:r.tailLen]), Swapped: r.swapped && !r.pending(),
	}
}

// Seq returns the first sequence number of Calls[i], or 0 if its client has sent no request.
func (h *KeyHistory) Seq(i int) uint64 {
	r := h.Calls[i].r
	if r.client == h.service.givenClient {
		return uint64(r.number)
	}
	seqs := &h.service.clients[r.client-1].seqs
	earlier := max(int(r.number)-1-h.service.window, 0)
	k := min(earlier, seqs.n)
	for k > 0 && int(tableRef(seqs, k-1).number) > earlier { // an operation without a request has no entry
		k--
	}
	for ; k < seqs.n; k++ {
		if s := tableRef(seqs, k); s.number == r.number {
			return s.seq
		}
	}
	return 0
}

// ValueAfter returns the value of the key after the first rank operations of Order. Of a long value, it
// returns the last 24 bytes.
func (h *KeyHistory) ValueAfter(rank int) (end string) {
	for _, i := range slices.Backward(h.Order[:rank]) {
		r := h.Calls[i].r
		if r.kind == kv.Get {
			return tailOf(string(r.tail[:r.tailLen]) + end)
		}
		if r.reads() {
			continue
		}
		if end = tailOf(r.value) + end; r.replaces() || len(end) >= len(r.tail) {
			break
		}
	}
	return tailOf(end)
}
