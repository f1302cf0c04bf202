package check

import (
	"maps"
	"slices"
	"strings"

	"raftarium/kv"
)

// reduction shrinks a non-linearizable history to a small counterexample when the rules in proof.go don't apply.
// Starting with the last operations before the failure, it removes one operation's return at a time, making it pending.
// If there is still no valid order, that operation isn't needed. Otherwise its return is restored.
//
// Removing a return can only allow more orders: a pending Get has no result to explain, and a pending write may take
// effect late or never. So if the reduced history has no valid order, neither does the real one.
//
// Example: the candidates are 3, 4 and 5, and calls 3 and 5 contradict each other.
//
//	trial   linearizable   kept    needed
//	3 4 5   no             3 4 5   0
//	4 5     yes            3 4 5   1
//	3 5     no             3 5     1
//	3       yes            3 5     2, which ends the reduction
type reduction struct {
	// Fixed inputs. Operations are identified by their index in calls.
	calls    []Call
	last     int            // the operation whose return makes the history non-linearizable
	pool     []int          // the candidates, and the writes that may explain their results
	observed observedValues // by the candidates, and by any CompareAndSwap

	kept   []int // the smallest counterexample so far, or nil
	needed int   // kept[:needed] have proved necessary
	trial  []int // the operations that keep their returns in the current search
	search *orderSearch
}

// Limits on the operations in a counterexample, the length of each result in bytes, and the steps per trial.
const (
	maxCandidates = 48
	maxResultLen  = 4096
	trialSteps    = 1 << 17
)

// newReduction starts reducing a history that has no valid order up to the blocked call's return.
func newReduction(pr prover, blocked int) *reduction {
	last := lastRelevant(pr.calls, blocked)
	candidates, results := candidatesUpTo(pr, last)
	red := &reduction{calls: pr.calls, last: last}
	red.observed = newObservedValues(pr.calls, slices.Collect(maps.Values(results)))

	// Writes other than the candidates are pending in every trial, so they matter only if a Get saw them. If the only
	// result is "ab", an Append of "c" is left out of the pool. This pruning doesn't work with CompareAndSwap, which
	// can depend on any write.
	hasSwap := slices.ContainsFunc(pr.calls, func(c Call) bool { return c.r.kind == kv.CompareAndSwap })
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

// lastRelevant returns the last-returning operation that a proof must cover. That is usually the blocked one, but a
// CompareAndSwap that was still outstanding could have written the missing value, and only its own result rules that
// out.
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
			if !known || len(result) > maxResultLen {
				continue
			}
			results[i] = result
		}
		candidates = append(candidates, i)
	}
	slices.Reverse(candidates)
	return candidates, results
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
	red.search = newOrderSearch(calls, red.observed)
}

// step advances the current trial, and starts the next when it ends.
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
