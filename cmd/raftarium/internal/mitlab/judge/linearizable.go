package judge

import (
	"maps"
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftarium/netsim/cluster/recording/tape"
)

// never is the end of an operation that can take effect at any later time, or not at all.
const never = math.MaxInt32

// access is an operation on one key, as the search sees it. A diagnosis edits copies of it.
type access struct {
	op                 *operation
	call, result       tape.Operation
	callPos, returnPos int
	// laterGetValue is the value of a later Get that must begin with the value after this Append, or nil.
	// Without it, the search would try all orders of concurrent Appends.
	laterGetValue *string
	// returnsOldValue reports an Append whose result must be the value before it.
	returnsOldValue bool
}

// accesses returns the operations on a key as they were known at a position of the tape.
func accesses(operations []*operation, end int) (list []access) {
	for _, op := range operations {
		a := access{op: op, call: *op.call.Op, callPos: op.callPos, returnPos: never}
		if op.result != nil && op.returnPos <= end && !op.returned(tape.Maybe) && (!op.resultIgnored || op.returnsOldValue) {
			a.result, a.returnPos, a.returnsOldValue = *op.result.Op, op.returnPos, op.returnsOldValue && !op.resultIgnored
		}
		if op.callPos <= end && (op.writes() || a.returnPos != never) {
			list = append(list, a)
		}
	}
	return list
}

// register is the state of a key.
type register struct {
	value   string
	version int
}

// step returns the state after an access, and reports whether it is possible.
func (r register) step(a *access) (register, bool) {
	switch {
	case a.call.Method == tape.Get:
		return r, a.state() == r
	case a.call.Method == tape.PutIf:
		return a.state(), a.call.Version == r.version
	case a.call.Method == tape.Put:
		return register{value: a.call.Value}, true
	case a.returnsOldValue && a.result.Value != r.value:
		return r, false
	}
	r.value += a.call.Value
	return r, a.laterGetValue == nil || strings.HasPrefix(*a.laterGetValue, r.value)
}

// logOrderFits reports whether the order of the log linearizes the operations on a key without versions.
// It does so for most correct services, and saves the search.
func (h *history) logOrderFits(operations []*operation) bool {
	byIndex, left := map[int]*access{}, map[*access]bool{} // left is true for those that need a place
	for _, a := range accesses(operations, never) {
		if a.call.Method == tape.PutIf {
			return false
		}
		left[&a] = a.returnPos != never
		for _, t := range h.committedTries(a.op) {
			byIndex[t.order()] = &a
		}
	}
	var state register
	latestCall := 0
	for _, index := range slices.Sorted(maps.Keys(byIndex)) {
		a := byIndex[index]
		if _, unplaced := left[a]; !unplaced || a.returnPos < latestCall {
			continue
		}
		if next, ok := state.step(a); ok { // otherwise, a Get may have the result of its next entry
			state, latestCall = next, max(latestCall, a.callPos)
			delete(left, a)
		}
	}
	return !slices.Contains(slices.Collect(maps.Values(left)), true)
}

// searchBudget limits a search in steps and not in time, so that all machines get the same verdict.
const searchBudget = 300_000

// search looks for an order of the accesses that explains all results.
func search(list []access) porcupine.CheckResult {
	if !slices.ContainsFunc(list, func(a access) bool { return a.call.Method == tape.Put || a.call.Method == tape.Append }) {
		if versionsFit(list) {
			return porcupine.Ok
		}
		return porcupine.Illegal
	}
	list = slices.Clone(list)
	findLaterGets(list)
	var history []porcupine.Operation
	for i := range list {
		history = append(history, porcupine.Operation{Input: &list[i], Call: int64(list[i].callPos), Return: int64(list[i].returnPos)})
	}
	budget := searchBudget + 100*len(list)
	found := porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return register{} },
		Step: func(state, input, _ any) (bool, any) {
			next, ok := state.(register).step(input.(*access))
			budget -= 1 + len(next.value)/256
			return ok && budget > 0, next
		},
		Equal: func(a, b any) bool { budget--; return a == b },
	}, history)
	switch {
	case found:
		return porcupine.Ok
	case budget > 0:
		return porcupine.Illegal
	}
	return porcupine.Unknown
}

// findLaterGets gives each Append the next Get as its reader, unless a Put can come between them.
func findLaterGets(list []access) {
	gets := slices.DeleteFunc(slices.Clone(list), func(a access) bool { return a.call.Method != tape.Get })
	puts := slices.DeleteFunc(slices.Clone(list), func(a access) bool { return a.call.Method != tape.Put })
	slices.SortFunc(gets, func(a, b access) int { return a.callPos - b.callPos })
	for i := range list {
		a := &list[i]
		next := sort.Search(len(gets), func(k int) bool { return gets[k].callPos > a.returnPos })
		if a.call.Method == tape.Append && next < len(gets) &&
			!slices.ContainsFunc(puts, func(p access) bool { return p.returnPos >= a.callPos && p.callPos <= gets[next].returnPos }) {
			a.laterGetValue = &gets[next].result.Value
		}
	}
}

// firstWrong returns the operation on one key whose result first makes the history impossible, or
// nil. decided is false if the search has reached its limit.
func firstWrong(operations []*operation) (wrong *operation, decided bool) {
	if search(accesses(operations, never)) == porcupine.Ok {
		return nil, true
	}
	returned := slices.DeleteFunc(slices.Clone(operations), func(op *operation) bool { return op.result == nil })
	slices.SortFunc(returned, func(a, b *operation) int { return a.returnPos - b.returnPos })
	upTo := func(i int) porcupine.CheckResult { return search(accesses(operations, returned[i].returnPos)) }
	i := sort.Search(len(returned), func(i int) bool { return upTo(i) != porcupine.Ok })
	if i == len(returned) || upTo(i) != porcupine.Illegal {
		return nil, false
	}
	return returned[i], true
}
