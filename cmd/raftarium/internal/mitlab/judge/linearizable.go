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

// The operations on a key are linearizable if they have an order in which a single server would give the same
// results, and in which each operation comes after all those that returned before its call. This file looks for
// such an order in three ways, from cheap to costly: it tries the order of the log, derives the order from versions
// (versions.go), or lets Porcupine search.

// never is the returnPos of an undecided write, which may take effect at any time after its call, or not at all. It
// is higher than any position, index or order, so it also serves as an open end for these.
const never = math.MaxInt32

// access is an operation as the search sees it. A diagnosis edits copies of it, to test whether a result is to blame.
type access struct {
	op                 *operation
	call, result       tape.Operation // result is zero for an undecided write
	callPos, returnPos int
	returnsOldValue    bool // it is an Append whose result must be the value before it
	// laterGetValue is the result of a Get that surely follows this Append, or nil. The value of the key after the
	// Append must be a prefix of that result. Without this early test, the search would try all orders of
	// concurrent Appends.
	laterGetValue *string
}

// undecided reports whether the access is a write without a result that tells whether it has taken effect.
func (a *access) undecided() bool { return a.returnPos == never }

// accesses returns the operations on a key as they were known at the position end of the tape. A write is undecided
// if it had not returned by then, or has returned ErrMaybe. A Get that had not returned is left out, because it has
// no effect.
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
		if op.writes() || !a.undecided() {
			list = append(list, a)
		}
	}
	return list
}

// register is the state of a key. The zero value is a key that does not exist. Only a Put with a version raises
// version.
type register struct {
	value   string
	version int
}

// perform returns the state after an access, and reports whether the access is possible in the state r. It treats a
// Put with a version as one that succeeds, whatever its result.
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

// logOrderFits reports whether the order of the committed entries linearizes the operations on a key. It does so
// for most correct services, which saves the search. False proves nothing, and is also the answer for a key with
// versions.
func logOrderFits(operations []*operation) bool {
	list := accesses(operations, never)
	byOrder := map[int]*access{}
	for i := range list {
		if list[i].call.Method == tape.PutIf {
			return false
		}
		for _, t := range list[i].op.committedTries() {
			byOrder[t.order()] = &list[i]
		}
	}

	// Each access is placed at the first of its entries at which it is possible. For example, a Get may have the result
	// of its second entry.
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

// searchBudget limits a search in steps and not in time, so that all machines get the same verdict.
const searchBudget = 300_000

// search looks for an order of the accesses that explains all results. It returns Unknown if it exceeds its budget.
func search(list []access) porcupine.CheckResult {
	writesWithoutVersion := func(a access) bool { return a.call.Method == tape.Put || a.call.Method == tape.Append }
	if slices.ContainsFunc(list, writesWithoutVersion) {
		return searchWithPorcupine(slices.Clone(list))
	}
	if versionsFit(list) {
		return porcupine.Ok
	}
	return porcupine.Illegal
}

// searchWithPorcupine implements search for a key without versions. It changes the accesses.
func searchWithPorcupine(list []access) porcupine.CheckResult {
	findLaterGets(list)
	var history []porcupine.Operation
	for i := range list {
		a := &list[i]
		history = append(history, porcupine.Operation{Input: a, Call: int64(a.callPos), Return: int64(a.returnPos)})
	}

	// Porcupine has no limit in steps. So the model refuses all steps once the budget is spent, which ends the search.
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

// findLaterGets sets the laterGetValue of each Append from the first Get that begins after the Append has returned,
// unless a Put can come between the two.
func findLaterGets(list []access) {
	gets := filter(list, func(a access) bool { return a.call.Method == tape.Get })
	puts := filter(list, func(a access) bool { return a.call.Method == tape.Put })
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

// firstWrong takes the operations on one key, and returns the one whose result first makes them not linearizable,
// or nil. decided is false if a search has exceeded its budget.
func firstWrong(operations []*operation) (wrong *operation, decided bool) {
	if search(accesses(operations, never)) == porcupine.Ok {
		return nil, true
	}

	// Further results cannot repair a history, so a binary search finds its shortest wrong beginning.
	returned := filter(operations, func(op *operation) bool { return op.result != nil })
	slices.SortFunc(returned, func(a, b *operation) int { return a.returnPos - b.returnPos })
	searchUpTo := func(i int) porcupine.CheckResult { return search(accesses(operations, returned[i].returnPos)) }
	i := sort.Search(len(returned), func(i int) bool { return searchUpTo(i) != porcupine.Ok })
	if i == len(returned) || searchUpTo(i) != porcupine.Illegal {
		return nil, false
	}
	return returned[i], true
}
