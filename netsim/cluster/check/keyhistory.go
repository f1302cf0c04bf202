package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
)

// The visualizer shows why the history of a key is linearizable or not. It computes that explanation in small
// steps, so that it stays responsive. The verdict of a run does not depend on it.

// phase is the part of the work that a KeyHistory does next. The phases follow each other in this order, and each
// can end the work by setting Linearizable.
type phase uint8

const (
	collecting phase = iota // copies the operations of the key from the judge
	searching               // looks for an order, or for a simple proof that there is none
	reducing                // there is neither, so it looks for a small set of operations without an order
)

// undecided is the Answer of a search that has not ended.
const undecided Answer = ""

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

	// The history only reads these parts of the judge. They are nil for a key that the run has not used.
	service  *service
	playback *playback
	key      int // position in the model's keys

	phase       phase
	recordsRead int        // number of the judge's records that collecting has looked at
	search      *ordering  // set when searching begins
	earlyProofs int        // number of attempts to end the search with a proof
	reduction   *reduction // set when reducing begins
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

// Operation returns the operation of Calls[i].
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

// ValueAfter returns the value of the key after the first rank operations of Order. Of a long value, it
// returns the last 24 bytes.
func (h *KeyHistory) ValueAfter(rank int) (end string) {
	// Go back through the Appends, to an operation that shows or replaces the whole value. For a Put of "a"
	// and Appends of "b" and "c", end becomes "c", "bc" and "abc".
	for _, i := range slices.Backward(h.Order[:rank]) {
		r := h.Calls[i].r
		if r.kind == kv.Get {
			return tailOf(string(r.tail[:r.tailLen]) + end)
		}
		if r.reads() { // a CompareAndSwap that has failed
			continue
		}
		end = tailOf(r.value) + end
		if r.replaces() || len(end) >= len(r.tail) {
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
		}
	}
	if h.Linearizable != undecided {
		h.search, h.reduction = nil, nil // frees their memory
	}
	return h.Linearizable != undecided
}

// collect takes the next record of the judge, or starts the search. Like the other phases, it returns its cost in steps.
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

// startSearch adds the operations that have not ended, unless the history of the key was cut off before them.
func (h *KeyHistory) startSearch() int {
	for _, r := range h.service.clients.outstandingRecords() {
		if int(r.key) == h.key && r.call < h.keyState().cutoff {
			h.insert(r)
		}
	}
	h.phase = searching
	h.search = newOrdering(h.Calls)
	h.useRecordedVerdict() // a recording may have the answer already
	return len(h.Calls)
}

// useRecordedVerdict completes a history if the recording decides it.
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

func (h *KeyHistory) prover() prover { return prover{h.Calls, h.keyState().rejectedResults} }

// insert adds a record to Calls. Records arrive in the order of their returns, so its place is near the end.
func (h *KeyHistory) insert(r *historyOp) {
	i := len(h.Calls)
	for i > 0 && h.Calls[i-1].r.call > r.call {
		i--
	}
	h.Calls = slices.Insert(h.Calls, i, Call{r: h.keyState().withLaterFacts(r)})
}

// maxEarlyProofs limits the attempts to end a search with a proof, because each reads all calls.
const maxEarlyProofs = 8

// advance makes one step of the search, and returns its cost.
func (h *KeyHistory) advance() int {
	blockedBefore := h.search.blocked
	answer, cost := h.search.step()
	blocked := h.search.blocked

	// If the search fails at a new operation, a proof about that one saves trying all other orders.
	triesEarly := blocked != blockedBefore && h.earlyProofs < maxEarlyProofs
	if triesEarly {
		h.earlyProofs++
		cost += len(h.Calls)
	}
	if triesEarly || answer == No {
		if p := h.prover().prove(blocked); p != nil {
			h.refute(p)
			return cost
		}
	}

	switch answer {
	case Yes:
		h.accept(h.search.path)
	case Unknown:
		h.Linearizable = Unknown
	case No:
		h.phase = reducing
		h.reduction = newReduction(h.prover(), blocked)
		cost += len(h.Calls)
	}
	return cost
}

// reduce makes one step of the reduction, and returns its cost.
func (h *KeyHistory) reduce() int {
	done, cost := h.reduction.step()
	if done {
		h.refute(h.prover().proofOf(h.reduction))
	}
	return cost
}

// refute ends the work with the answer No.
func (h *KeyHistory) refute(p *proof) {
	h.Linearizable = No
	h.Proof = p.calls
	h.Reason = p.reason
}

// accept ends the work with the order that the search has found.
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

// preferredPoint returns the time of the first application. Without one, it returns the middle of the interval, or
// its start if it has no end.
func (c *Call) preferredPoint() netsim.Time {
	switch {
	case c.r.appliedAt != 0:
		return c.r.appliedAt
	case c.r.pending():
		return c.r.callAt
	}
	return c.r.callAt + (c.r.retAt-c.r.callAt)/2
}

// placePoints gives each call of a linearization its Point. The points lie within the intervals of their calls, and
// do not decrease along the order. If a read and a write prefer points in the wrong order, the read gives way.
//
// Example: a Put is applied at 8 ms. A Get from 0 ms to 10 ms returns its value, and so follows it in the order. The
// Get prefers 5 ms, but gets 8 ms.
func placePoints(calls []Call, order []int) {
	// Move each point before the points of later writes, and before the returns of all later calls.
	latest := never
	for _, i := range slices.Backward(order) {
		c := &calls[i]
		latest = min(latest, c.r.retAt)
		c.Point = min(latest, c.preferredPoint())
		if c.Writes() {
			latest = c.Point
		}
	}

	// Move each point after its invocation, and after all earlier points.
	var earliest netsim.Time
	for _, i := range order {
		c := &calls[i]
		c.Point = max(c.Point, c.r.callAt, earliest)
		earliest = c.Point
	}
}
