package check

import (
	"cmp"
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
type reduction struct {
	get            int
	results        map[int]string  // of the Gets among the candidates
	resultPrefixes map[digest]bool // the prefixes of these results; nil if the key has a CompareAndSwap
	pool           []int           // the candidates, and the writes that one of these results may contain
	kept           []int           // the smallest proof so far, or nil
	needed         int             // the first so many operations of kept have proved necessary
	trial          []int           // the operations that have a return in search
	search         *ordering
}

// The limits of a reduction: the operations that may be in its proof, the bytes of their results, and
// the steps of each search.
const (
	maxCandidates = 48
	longestResult = 4096
	trialSteps    = 1 << 17
)

// newReduction starts a reduction. No order explains the history up to the return of Calls[get], so the
// candidates for the proof are the last operations up to there.
func (h *KeyHistory) newReduction(get int) *reduction {
	// A CompareAndSwap that is still outstanding at that return could have written the missing value. Only
	// its own result shows that it has not, so the candidates must reach up to its return.
	blocked := h.Calls[get].r.ret
	for i, c := range h.Calls {
		if r := c.r; r.kind == kv.CompareAndSwap && r.call < blocked && !r.pending() && r.ret > h.Calls[get].r.ret {
			get = i
		}
	}
	red := &reduction{get: get, results: map[int]string{}, resultPrefixes: map[digest]bool{}}
	lastReturn := h.Calls[get].r.ret
	var candidates []int
	for i, c := range slices.Backward(h.Calls) {
		hasRoom := len(candidates) < maxCandidates || i == get
		if c.r.ret > lastReturn || !hasRoom {
			continue
		}
		if result, known := h.wholeResult(i); known && len(result) <= longestResult {
			red.addResult(i, result)
		} else if c.r.kind == kv.Get {
			continue
		}
		candidates = append(candidates, i)
	}
	slices.Reverse(candidates)
	// A comparison can depend on a write that no Get sees.
	hasCAS := slices.ContainsFunc(h.Calls, func(c Call) bool { return c.r.kind == kv.CompareAndSwap })
	if hasCAS {
		red.resultPrefixes = nil
	}
	for i, c := range h.Calls {
		mayMatterTo := func(k int) bool {
			if k == i {
				return true
			}
			return c.r.kind != kv.Get && (hasCAS || strings.Contains(red.results[k], c.r.value))
		}
		if c.r.call < lastReturn && slices.ContainsFunc(candidates, mayMatterTo) {
			red.pool = append(red.pool, i)
		}
	}
	red.try(h.Calls, candidates)
	return red
}

// addResult records the result of a Get, and the hash of each of its prefixes.
func (d *reduction) addResult(get int, result string) {
	var v valueHash
	d.results[get], d.resultPrefixes[v.digest()] = result, true
	for k := range len(result) {
		v.writeString(result[k : k+1])
		d.resultPrefixes[v.digest()] = true
	}
}

// try starts a search in which only some operations have a return.
func (d *reduction) try(all []Call, returned []int) {
	calls := make([]Call, len(d.pool))
	for k, i := range d.pool {
		r := *all[i].r
		if !slices.Contains(returned, i) {
			r.ret, r.appliedTick = noReturn, 0
		}
		calls[k].r = &r
	}
	d.trial, d.search = returned, newOrdering(calls)
	d.search.resultPrefixes = d.resultPrefixes
}

// reduce makes one step of the reduction, and returns its cost.
func (h *KeyHistory) reduce() int {
	red := h.reduction
	answer, cost := red.search.step()
	switch {
	case answer == "" && red.search.steps < trialSteps:
		return cost
	case answer == No:
		red.kept = red.trial // still no order, so the proof needs only these operations
	default:
		red.needed++ // an order may exist without this return, so the operation stays
	}
	if red.needed < len(red.kept) {
		red.try(h.Calls, slices.Concat(red.kept[:red.needed], red.kept[red.needed+1:]))
		return cost + len(red.pool)
	}
	h.Linearizable = No
	if red.kept == nil {
		h.describeNeighbors(red.get)
		return cost
	}
	const format = "%s %s. No order explains %s, even if each unmarked write may take effect late or never."
	what := "this together with the other marked operations"
	if len(red.kept) == 1 {
		what = "this"
	}
	last := slices.MaxFunc(red.kept, func(a, b int) int { return cmp.Compare(h.Calls[a].r.ret, h.Calls[b].r.ret) })
	h.setProof(red.kept, format, h.name(last), h.Calls[last].r.result(), what)
	return cost
}
