package check

import (
	"slices"

	"raftarium/kv"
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

	service *service
	key     int // position in the model's keys

	phase       phase
	recordsRead int        // number of the judge's records that collecting has looked at
	search      *ordering  // set when searching begins
	earlyProofs int        // number of attempts to end the search with a proof
	reduction   *reduction // set when reducing begins
}

// Keys returns the keys in the order of their first use, and those of them whose results the order of
// the log does not explain.
func (j *Judge) Keys() (all, suspect []string) {
	svc := &j.service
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

// KeyHistory starts the history of a key. The judge must get no further event until Work has returned
// true. It needs Config.KeepHistory.
func (j *Judge) KeyHistory(key string) *KeyHistory {
	svc := &j.service
	k, used := svc.model.names[key]
	if !used {
		return &KeyHistory{Key: key, Linearizable: Yes}
	}
	state := &svc.model.keys[k]
	calls := make([]Call, 0, state.records+len(svc.clients))
	return &KeyHistory{Key: key, Truncated: state.cutoff != noCutoff, Calls: calls, service: svc, key: k}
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
	svc := h.service
	if h.recordsRead == svc.history.n {
		return h.startSearch()
	}
	r := tableRef(&svc.history, h.recordsRead)
	h.recordsRead++

	// In a recording, each redirect leaves a Get without a result behind, which says nothing about the key.
	isRedirectedGet := svc.recordedVerdict.recorded && r.kind == kv.Get && r.pending()
	if int(r.key) == h.key && !isRedirectedGet {
		h.insert(r)
	}
	return 1
}

// startSearch adds the operations that have not ended, unless the history of the key was cut off before them.
func (h *KeyHistory) startSearch() int {
	for _, r := range h.service.outstandingRecords() {
		if int(r.key) == h.key && r.call < h.keyState().cutoff {
			h.insert(r)
		}
	}
	h.phase = searching
	h.search = newOrdering(h.Calls)
	h.useRecordedVerdict() // a recording may have the answer already
	return len(h.Calls)
}

func (h *KeyHistory) keyState() *keyState { return &h.service.model.keys[h.key] }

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
		if p := h.prove(blocked); p != nil {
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
		h.reduction = h.newReduction(blocked)
		cost += len(h.Calls)
	}
	return cost
}

// reduce makes one step of the reduction, and returns its cost.
func (h *KeyHistory) reduce() int {
	done, cost := h.reduction.step()
	if done {
		h.refute(h.proofOf(h.reduction))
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
