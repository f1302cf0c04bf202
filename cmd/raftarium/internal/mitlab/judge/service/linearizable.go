package service

import (
	"maps"
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// The operations on a key are linearizable if they can be ordered so that a single server would give the same results,
// with each operation after all those that returned before it was called. This file looks for such an order in three
// ways, cheapest first: it tries the log order, derives the order from versions (versions.go), or lets Porcupine
// search.

// never is the returnPos of an undecided write, which may take effect at any time after its call, or not at all. It is
// higher than any position, index or order, so it also serves as infinity for those.
const never = math.MaxInt32

// access is an operation as the search sees it. A diagnosis edits copies of it, to test whether a result is to blame.
type access struct {
	op                 *operation
	call, result       tape.Operation // result is zero for an undecided write
	callPos, returnPos int
	returnsOldValue    bool // an Append that must return the previous value
	// laterGetValue is the result of a Get that definitely follows this Append, or nil. The key's value after the
	// Append must be a prefix of it. Without this pruning, the search would try every order of concurrent Appends.
	laterGetValue *string
}

// undecided reports whether a is a write that may or may not have taken effect.
func (a *access) undecided() bool { return a.returnPos == never }

// accesses returns one key's operations as of tape position end. A write is undecided if it hadn't returned by then, or
// returned ErrMaybe. A pending Get is omitted, because it has no effect.
func accesses(operations []*operation, end int) (list []access) {
	for _, op := range operations {
		if op.callPos > end {
			continue
		}
		a := access{op: op, call: *op.call.Op, callPos: op.callPos, returnPos: never}
		hasReturned := op.result != nil && op.returnPos <= end
		// An Append with an ignored result has still taken effect. Only its old value is ignored.
		ignoredPut := op.resultIgnored && !op.returnsOldValue
		if hasReturned && !op.returned(tape.Maybe) && !ignoredPut {
			a.result = *op.result.Op
			a.returnPos = op.returnPos
			a.returnsOldValue = op.returnsOldValue && !op.resultIgnored
		}
		if op.isWrite() || !a.undecided() {
			list = append(list, a)
		}
	}
	return list
}

// register is a key's state. The zero value means that the key doesn't exist. Only versioned Puts increment version.
type register struct {
	value   string
	version int
}

// perform returns the state after a, and whether a is possible in state r. It assumes that a versioned Put succeeded,
// whatever its result.
func (r register) perform(a *access) (register, bool) {
	switch a.call.Method {
	case tape.Get:
		return r, a.state() == r
	case tape.PutIf:
		return a.state(), a.call.Version == r.version
	case tape.Put:
		return register{value: a.call.Value}, true
	}

	// The access is an Append.
	if a.returnsOldValue && a.result.Value != r.value {
		return r, false
	}
	r.value += a.call.Value
	return r, a.laterGetValue == nil || strings.HasPrefix(*a.laterGetValue, r.value)
}

// logOrderFits reports whether the committed log order linearizes one key's operations. It does for most correct
// services, which saves a search. False proves nothing, and is always the result for a key with a versioned Put.
func logOrderFits(operations []*operation) bool {
	list := accesses(operations, never)
	byOrder := map[int]*access{}
	for i := range list {
		if list[i].call.Method == tape.PutIf {
			return false
		}
		for _, t := range list[i].op.committedAttempts() {
			byOrder[t.order()] = &list[i]
		}
	}

	// Place each access at the first of its entries where it's possible. A Get, for example, may return its second
	// entry's result.
	placed := map[*access]bool{}
	var state register
	latestCall := 0 // among the placed accesses
	for _, order := range slices.Sorted(maps.Keys(byOrder)) {
		a := byOrder[order]
		if placed[a] || a.returnPos < latestCall {
			continue
		}
		if next, possible := state.perform(a); possible {
			placed[a] = true
			state = next
			latestCall = max(latestCall, a.callPos)
		}
	}

	for i := range list {
		if a := &list[i]; !placed[a] && !a.undecided() {
			return false
		}
	}
	return true
}

// searchBudget limits a search by steps rather than time, so that every computer reaches the same verdict.
const searchBudget = 300_000

// checkLinearizable looks for an order of the accesses that explains all results. It returns Unknown if it runs out of
// budget.
func checkLinearizable(list []access) porcupine.CheckResult {
	writesWithoutVersion := func(a access) bool { return a.call.Method == tape.Put || a.call.Method == tape.Append }
	if slices.ContainsFunc(list, writesWithoutVersion) {
		return searchWithPorcupine(slices.Clone(list))
	}
	if versionsFit(list) {
		return porcupine.Ok
	}
	return porcupine.Illegal
}

// searchWithPorcupine implements checkLinearizable for an unversioned key. It modifies list.
func searchWithPorcupine(list []access) porcupine.CheckResult {
	findLaterGets(list)
	var history []porcupine.Operation
	for i := range list {
		a := &list[i]
		history = append(history, porcupine.Operation{Input: a, Call: int64(a.callPos), Return: int64(a.returnPos)})
	}

	// Porcupine has no step limit, so the model ends the search by rejecting every step once the budget is spent.
	budget := searchBudget + 100*len(list)
	model := porcupine.Model{
		Init: func() any { return register{} },
		Step: func(state, input, _ any) (bool, any) {
			next, possible := state.(register).perform(input.(*access))
			budget -= 1 + len(next.value)/256 // a long value takes time to copy
			return possible && budget > 0, next
		},
		Equal: func(a, b any) bool {
			budget--
			return a == b
		},
	}
	if porcupine.CheckOperations(model, history) {
		return porcupine.Ok
	}
	if budget > 0 {
		return porcupine.Illegal
	}
	return porcupine.Unknown
}

// findLaterGets sets each Append's laterGetValue from the first Get that starts after it returns, unless a Put could
// come between them.
func findLaterGets(list []access) {
	gets := sliceutil.Filter(list, func(a access) bool { return a.call.Method == tape.Get })
	puts := sliceutil.Filter(list, func(a access) bool { return a.call.Method == tape.Put })
	slices.SortFunc(gets, func(a, b access) int { return a.callPos - b.callPos })

	for i := range list {
		a := &list[i]
		next := sort.Search(len(gets), func(k int) bool { return gets[k].callPos > a.returnPos })
		if a.call.Method != tape.Append || next == len(gets) {
			continue
		}
		get := &gets[next]
		mayComeBetween := func(put access) bool { return put.returnPos >= a.callPos && put.callPos <= get.returnPos }
		if !slices.ContainsFunc(puts, mayComeBetween) {
			a.laterGetValue = &get.result.Value
		}
	}
}

// firstWrong returns the operation whose result first makes one key's history non-linearizable, or nil. decided is
// false if a search ran out of budget.
func firstWrong(operations []*operation) (wrong *operation, decided bool) {
	if checkLinearizable(accesses(operations, never)) == porcupine.Ok {
		return nil, true
	}

	// Later results can't repair a history, so binary search for the shortest bad prefix.
	returned := sliceutil.Filter(operations, func(op *operation) bool { return op.result != nil })
	slices.SortFunc(returned, func(a, b *operation) int { return a.returnPos - b.returnPos })
	searchUpTo := func(i int) porcupine.CheckResult {
		return checkLinearizable(accesses(operations, returned[i].returnPos))
	}
	i := sort.Search(len(returned), func(i int) bool { return searchUpTo(i) != porcupine.Ok })
	if i == len(returned) || searchUpTo(i) != porcupine.Illegal {
		return nil, false
	}
	return returned[i], true
}
