package check

import (
	"slices"
	"strings"

	"raftarium/kv"
)

// reduction finds a small proof if the rules of proof.go find none. It starts with the last operations
// before the failure, and removes the return of one operation after another. If the search still finds
// no order, the proof does not need that operation. Otherwise the operation gets its return back.
//
// Removing a return only adds possible orders: a Get without a return has no result to explain, and a
// write without one may take effect late or never. So if no order explains the remaining operations,
// none explains the real history.
//
// Example: the candidates are 3, 4 and 5, and the calls 3 and 5 contradict each other.
//
//	trial   has an order   then kept   needed
//	3 4 5   no             3 4 5       0
//	4 5     yes            3 4 5       1
//	3 5     no             3 5         1
//	3       yes            3 5         2, which ends the reduction
type reduction struct {
	// These do not change. Each operation is named by its index in calls.
	calls          []Call
	last           int             // the operation at whose return the history has no order
	pool           []int           // the candidates, and the writes that may explain their results
	resultPrefixes map[digest]bool // the values that a write without a return may produce; nil allows all

	kept   []int // the smallest proof so far; nil until a trial has had no order
	needed int   // kept[:needed] have proved necessary
	trial  []int // the operations that have a return in search
	search *ordering
}

// The limits of a reduction: the operations that may be in its proof, the bytes of their results, and
// the steps of each search.
const (
	maxCandidates = 48
	longestResult = 4096
	trialSteps    = 1 << 17
)

// newReduction starts a reduction. No order explains the history up to the return of the call blocked.
func newReduction(pr prover, blocked int) *reduction {
	last := lastRelevant(pr.calls, blocked)
	candidates, results := candidatesUpTo(pr, last)
	red := &reduction{calls: pr.calls, last: last}

	// A write that is no candidate has no return in any trial, so it matters only if a Get has seen it. If the only
	// result is "ab", such an Append of "c" is not in the pool, and one of "b" is tried only on the value "a". But a
	// CompareAndSwap can depend on any write.
	hasSwap := slices.ContainsFunc(pr.calls, func(c Call) bool { return c.r.kind == kv.CompareAndSwap })
	if !hasSwap {
		red.resultPrefixes = prefixesOf(results)
	}
	for i, c := range pr.calls {
		if c.r.call >= pr.calls[last].r.ret {
			break // this call and all later ones began after the failure
		}
		mayHaveSeen := func(candidate int) bool { return hasSwap || strings.Contains(results[candidate], c.r.value) }
		isSeenWrite := c.r.kind != kv.Get && slices.ContainsFunc(candidates, mayHaveSeen)
		if isSeenWrite || slices.Contains(candidates, i) {
			red.pool = append(red.pool, i)
		}
	}

	red.startTrial(candidates)
	return red
}

// lastRelevant returns the operation up to whose return a proof must reach. That is usually the blocked one. But a
// CompareAndSwap that is still outstanding then could have written the missing value, and only its own result shows
// that it has not.
func lastRelevant(calls []Call, blocked int) int {
	last := blocked
	for i, c := range calls {
		isFinishedSwap := c.r.kind == kv.CompareAndSwap && !c.r.pending()
		if isFinishedSwap && c.r.call < calls[blocked].r.ret && c.r.ret > calls[last].r.ret {
			last = i
		}
	}
	return last
}

// candidatesUpTo returns the latest operations that return no later than last, in increasing order, and the results
// of the Gets among them. It omits a Get whose result is too long or not known in full.
func candidatesUpTo(pr prover, last int) (candidates []int, results map[int]string) {
	results = map[int]string{}
	for i, c := range slices.Backward(pr.calls) {
		hasRoom := len(candidates) < maxCandidates || i == last
		if c.r.ret > pr.calls[last].r.ret || !hasRoom {
			continue
		}
		if c.r.kind == kv.Get {
			result, known := pr.wholeResult(i)
			if !known || len(result) > longestResult {
				continue
			}
			results[i] = result
		}
		candidates = append(candidates, i)
	}
	slices.Reverse(candidates)
	return candidates, results
}

// prefixesOf returns the digests of all prefixes of the results, including the empty one.
func prefixesOf(results map[int]string) map[digest]bool {
	prefixes := map[digest]bool{}
	for _, result := range results {
		var prefix valueHash
		prefixes[prefix.digest()] = true
		for k := range len(result) {
			prefix.writeString(result[k : k+1])
			prefixes[prefix.digest()] = true
		}
	}
	return prefixes
}

// startTrial starts a search of the pool in which only the given operations have a return.
func (red *reduction) startTrial(trial []int) {
	calls := make([]Call, len(red.pool))
	for k, i := range red.pool {
		r := *red.calls[i].r
		if !slices.Contains(trial, i) {
			r.ret = noReturn
			r.appliedTick = 0
		}
		calls[k].r = &r
	}
	red.trial = trial
	red.search = newOrdering(calls)
	red.search.resultPrefixes = red.resultPrefixes
}

// step continues the present trial. If that ends, it starts the next one.
func (red *reduction) step() (done bool, cost int) {
	answer, cost := red.search.step()
	if answer == undecided && red.search.steps < trialSteps {
		return false, cost
	}

	if answer == No {
		red.kept = red.trial // still no order, so the proof needs only these operations
	} else {
		red.needed++ // the trial has an order, or took too long to tell, so the operation stays
	}
	if red.needed >= len(red.kept) {
		return true, cost
	}

	withoutNext := slices.Concat(red.kept[:red.needed], red.kept[red.needed+1:])
	red.startTrial(withoutNext)
	return false, cost + len(red.pool)
}
