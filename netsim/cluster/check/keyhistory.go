package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
)

// The visualizer uses KeyHistory to show why a key's history is or isn't linearizable. The work is done incrementally
// to keep it responsive, and doesn't affect the verdict.

// phase is a stage of a KeyHistory's work. The first two run in this order, and one of the others may follow. Any of them
// can finish the job by setting Linearizable.
type phase uint8

const (
	collecting phase = iota // copying the key's operations from the Judge
	searching               // looking for an order, or a simple proof that none exists
	reducing                // there is no order and no simple proof, so shrinking the history to a small counterexample
	proving                 // the search gave up, so checking each Get for a stale result
)

// undecided is the Answer while a search is still running.
const undecided Answer = ""

// KeyHistory holds the operations on one key, along with either a linearization or the reason why none exists. Its
// fields are valid once Work has returned true.
type KeyHistory struct {
	Key string
	// Calls is in invocation order.
	Calls []Call
	// Truncated means that only the key's earliest operations were kept.
	Truncated bool
	// Linearizable is Unknown if the search reached its limit, or was skipped; see [Judge.OmitOrders].
	Linearizable Answer
	// Order is the linearization, as indexes into Calls. A pending operation appears only if it's a write that was
	// applied or that explains another result.
	Order []int
	// Proof lists the operations that contradict each other, as indexes into Calls. Reason explains the contradiction.
	Proof  []int
	Reason string
	// Adopted means that the proof came from a recording; see [Judge.AdoptProof].
	Adopted bool

	// Read-only references into the Judge. They are nil if the run never used the key.
	service  *service
	playback *playback
	key      int // index into model.keys

	phase       phase
	recordsRead int               // history records scanned so far
	search      *orderSearch      // set when searching begins
	recovered   map[digest]string // see recoverResults
	callsTried  int               // by the proving phase
	reduction   *reduction        // set when reducing begins
}

func newKeyHistory(svc *service, recorded *playback, key string) *KeyHistory {
	k, used := svc.model.names[key]
	if !used {
		return &KeyHistory{Key: key, Linearizable: Yes}
	}
	state := &svc.model.keys[k]
	calls := make([]Call, 0, state.records+len(svc.clients.list))
	return &KeyHistory{Key: key, Truncated: state.cutoff != noCutoff, Calls: calls, service: svc, playback: recorded, key: k}
}

// Operation returns the details of Calls[i].
func (h *KeyHistory) Operation(i int) Operation { return h.Calls[i].r.operation(h.Key) }

// Seq returns the first sequence number of Calls[i], or 0 if its client has sent no request.
func (h *KeyHistory) Seq(i int) uint64 {
	r := h.Calls[i].r
	if r.client == h.service.clients.given {
		return uint64(r.number)
	}
	c := h.service.clients.find(r.client)
	return c.seqs.firstOf(r.number, c.window)
}

// ValueAfter returns the key's value after the first rank operations in Order, truncated to its last 24 bytes.
func (h *KeyHistory) ValueAfter(rank int) (end string) {
	// Walk back through the Appends until an operation reveals or overwrites the whole value. For a Put of "a" followed
	// by Appends of "b" and "c", end becomes "c", "bc" and finally "abc".
	for _, i := range slices.Backward(h.Order[:rank]) {
		r := h.Calls[i].r
		if r.kind == kv.Get {
			return tailOf(string(r.tail[:r.tailLen]) + end)
		}
		if r.isRead() { // a failed CompareAndSwap
			continue
		}
		end = tailOf(r.value) + end
		if r.overwrites() || len(end) >= len(r.tail) {
			break
		}
	}
	return tailOf(end)
}

// Work continues the computation for about the given number of steps, and reports whether the history is
// complete.
func (h *KeyHistory) Work(steps int) (done bool) {
	for steps > 0 && h.Linearizable == undecided {
		switch h.phase {
		case collecting:
			steps -= h.collect()
		case searching:
			steps -= h.advance()
		case reducing:
			steps -= h.reduce()
		case proving:
			steps -= h.proveNext()
		}
	}
	if h.Linearizable != undecided {
		h.search, h.reduction = nil, nil // release their memory
	}
	return h.Linearizable != undecided
}

// collect reads the next history record, or starts the search if none are left. Like the other phases, it returns its
// cost in steps.
func (h *KeyHistory) collect() int {
	history := &h.service.history
	if h.recordsRead == history.len() {
		return h.startSearch()
	}
	r := history.at(h.recordsRead)
	h.recordsRead++

	// In a recording, each redirect leaves a Get without a result behind, which says nothing about the key.
	isRedirectedGet := h.playback.active && r.kind == kv.Get && r.pending()
	if int(r.key) == h.key && !isRedirectedGet {
		h.insert(r)
	}
	return 1
}

// startSearch adds the outstanding operations invoked before the key's cutoff, and begins the searching phase.
func (h *KeyHistory) startSearch() int {
	for _, r := range h.service.clients.outstandingRecords() {
		if int(r.key) == h.key && r.call < h.keyState().cutoff {
			h.insert(r)
		}
	}
	h.phase = searching
	var observed observedValues
	if h.keyState().rejected { // otherwise the search has no need to backtrack
		h.recovered = recoverResults(h.Calls)
		observed = observedBy(h.prover())
	}
	h.search = newOrderSearch(h.Calls, observed)
	h.useRecordedVerdict() // a recording may have the answer already
	return len(h.Calls)
}

// useRecordedVerdict adopts the recording's verdict for this key, if it has one.
func (h *KeyHistory) useRecordedVerdict() {
	if h.playback.unordered != "" {
		h.Linearizable, h.Reason = Unknown, h.playback.unordered
	}
	if !h.playback.refutes(h.Key) {
		return
	}
	h.Linearizable = No
	h.Reason = h.playback.reason
	h.Adopted = true
	for i, call := range h.Calls {
		if h.playback.isInProof(call.r.client, h.Seq(i)) {
			h.Proof = append(h.Proof, i)
		}
	}
}

func (h *KeyHistory) keyState() *keyState { return &h.service.model.keys[h.key] }

func (h *KeyHistory) prover() prover {
	return prover{h.Calls, h.keyState().rejectedResults, h.recovered}
}

// insert adds r to Calls in invocation order. Records arrive in return order, so r usually belongs near the end.
func (h *KeyHistory) insert(r *historyOp) {
	i := len(h.Calls)
	for i > 0 && h.Calls[i-1].r.call > r.call {
		i--
	}
	h.Calls = slices.Insert(h.Calls, i, Call{r: h.keyState().amend(r)})
}

// advance runs one step of the search, and returns its cost.
func (h *KeyHistory) advance() int {
	answer, p, cost := h.search.stepOrProve(h.prover())
	if p != nil {
		h.refute(p)
		return cost
	}

	switch answer {
	case Yes:
		h.accept(h.search.path)
	case Unknown:
		h.phase = proving
	case No:
		h.phase = reducing
		h.reduction = newReduction(h.prover(), h.search.blocked)
		cost += len(h.Calls)
	}
	return cost
}

// reduce runs one step of the reduction, and returns its cost.
func (h *KeyHistory) reduce() int {
	done, cost := h.reduction.step()
	if done {
		h.refute(h.prover().proofOf(h.reduction))
	}
	return cost
}

// proveNext checks whether the next call is a stale read, and returns the cost. After the last call, it gives up.
func (h *KeyHistory) proveNext() int {
	p := h.prover().proveIfStale(h.callsTried)
	h.callsTried++
	switch {
	case p != nil:
		h.refute(p)
	case h.callsTried == len(h.Calls):
		h.Linearizable = Unknown
	}
	return len(h.Calls)
}

// refute finishes with the answer No.
func (h *KeyHistory) refute(p *proof) {
	h.Linearizable = No
	h.Proof = p.calls
	h.Reason = p.reason
}

// accept finishes with the answer Yes and the order that the search found.
func (h *KeyHistory) accept(path []move) {
	h.Linearizable = Yes
	h.Order = make([]int, len(path))
	for k, m := range path {
		h.Order[k] = m.call
		h.Calls[m.call].Rank = k + 1
	}
	placePoints(h.Calls, h.Order)
}

// Call is an operation in a KeyHistory.
type Call struct {
	// Rank is the call's 1-based position in the linearization, or 0 if it isn't included. Point is its linearization
	// point, which is the time of its first application where possible.
	Rank  int
	Point netsim.Time
	r     *historyOp
}

// Client returns the client that invoked the operation.
func (c *Call) Client() kv.ClientID { return c.r.client }

// Interval returns the invocation and return times. For a pending operation, to is later than the end of any run.
func (c *Call) Interval() (from, to netsim.Time) { return c.r.callAt, c.r.retAt }

// Writes reports whether the operation can change the value. A Get and a failed CompareAndSwap cannot.
func (c *Call) Writes() bool { return !c.r.isRead() }

// Retried reports whether the client sent the operation again after a timeout. Following a redirect doesn't count.
func (c *Call) Retried() bool { return c.r.retried }

// Precedes reports whether c returned before next was invoked, even if both happened at the same virtual time.
func (c *Call) Precedes(next *Call) bool { return c.r.ret < next.r.call }

// preferredPoint returns when the call was first applied, falling back to the middle of its interval, or to its start
// if it's pending.
func (c *Call) preferredPoint() netsim.Time {
	switch {
	case c.r.appliedAt != 0:
		return c.r.appliedAt
	case c.r.pending():
		return c.r.callAt
	}
	return c.r.callAt + (c.r.retAt-c.r.callAt)/2
}

// placePoints assigns the linearization points. Each lies within its call's interval, and they never decrease along the
// order. If a read's preferred point conflicts with a write's, the read gives way.
//
// Example: a Put is applied at 8 ms. A Get from 0 ms to 10 ms returns its value, and so must follow it. The Get would
// prefer 5 ms, but is placed at 8 ms.
func placePoints(calls []Call, order []int) {
	// Backward pass: no point may come after a later write's point or a later call's return.
	latest := never
	for _, i := range slices.Backward(order) {
		c := &calls[i]
		latest = min(latest, c.r.retAt)
		c.Point = min(latest, c.preferredPoint())
		if c.Writes() {
			latest = c.Point
		}
	}

	// Forward pass: no point may come before its own invocation or an earlier point.
	var earliest netsim.Time
	for _, i := range order {
		c := &calls[i]
		c.Point = max(c.Point, c.r.callAt, earliest)
		earliest = c.Point
	}
}
