package history

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftarium/netsim/cluster/check"
)

// refuter shrinks a non-linearizable history's results to a small counterexample, the proof. It repeatedly weakens a
// copy of the operations and searches again. Setting Asked hides a result, and setting End to Never removes a reply.
//
// In its methods, ops is such a copy for one key, sorted by start time.
type refuter struct {
	history *History
	key     string
}

// search is like searchKey, for some of the key's operations.
func (r refuter) search(ops []Op, goal searchGoal, remaining *budget) (s *search, complete bool) {
	s = &search{history: r.history, key: r.key, ops: ops, versioned: r.history.versioned(r.key), goal: goal, budget: remaining}
	return s, s.run()
}

// shortestRefutation returns the "no" for a key that has no order.
func (r refuter) shortestRefutation(limit budget) *Answer {
	whole := r.refute(r.history.opsOn(r.key), limit)
	if !whole.Minimal {
		if single := r.refuteOneGet(limit); single != nil {
			return single
		}
	}
	return whole
}

// refutePartOrGiveUp is the fallback when a key's search runs out of budget. Refuting a single Get or a prefix of the
// results is enough for a "no", because more results can only rule out more orders. Failing that, it returns "unknown".
func (r refuter) refutePartOrGiveUp(limit budget) *Answer {
	if no := r.refuteOneGet(limit); no != nil {
		return no
	}
	if no := r.refutePrefix(limit); no != nil {
		return no
	}

	cause := "Too many operations on "
	if len(r.history.Ops) > maxOps {
		cause = "The history is too long, or too many operations on "
	}
	reason := cause + valueName(r.key) + " overlap. The search reached its limit before it found an order or a contradiction."
	return &Answer{History: r.history, Linearizable: check.Unknown, Reason: reason}
}

// refuteOneGet returns a "no" if a single Get, such as a stale read, contradicts the writes. Otherwise it returns nil.
// It doesn't enumerate orders to find that Get, so it copes with heavy concurrency.
func (r refuter) refuteOneGet(limit budget) *Answer {
	e := newExplainer(r.history, r.key)
	if e == nil {
		return nil
	}
	ops := r.history.opsOn(r.key)
	for i := range ops {
		if ops[i].hasStatedResult() && e.refutesAlone(ops[i].index) {
			hideResults(ops[:i])
			hideResults(ops[i+1:])
			return r.refute(upToLastResult(ops), limit)
		}
	}
	return nil
}

// shortestPrefix is refutePrefix's initial length, in operations.
const shortestPrefix = 32

// refutePrefix searches ever longer prefixes of the results for a contradiction. It returns a "no", or nil.
func (r refuter) refutePrefix(limit budget) *Answer {
	ops := r.history.opsOn(r.key)
	remaining := limit
	for n := shortestPrefix; n < len(ops); n *= 2 {
		prefix := withFirstResults(ops, n)
		s, complete := r.search(prefix, firstOrder, &remaining)
		if !complete {
			return nil
		}
		if !s.found {
			return r.refute(prefix, limit)
		}
	}
	return nil
}

// refute builds a "no" with its proof and reason. ops must not be linearizable. Each stage gets its own budget.
func (r refuter) refute(ops []Op, limit budget) *Answer {
	ops = r.firstContradiction(ops, limit)
	ops, minimal := r.minimize(ops, limit)

	a := &Answer{History: r.history, Linearizable: check.No, Minimal: minimal}
	for _, o := range ops {
		if o.hasStatedResult() {
			a.Proof = append(a.Proof, o.index)
		}
	}

	// The explainer compares pairs of results, so it gets only the end of a very long proof.
	a.Reason, a.anomaly = explain(r.history, r.key, a.Proof[max(len(a.Proof)-maxOps, 0):])

	// Listing the correct results is optional, so it gets a smaller budget.
	if results, ok := r.validLastResults(ops, limit/4); ok {
		a.Reason += correctionSentence(r.history, a.Proof, results)
	}
	a.Reason = strings.TrimSpace(cmp.Or(a.Reason, "No order that respects real time explains all of these results."))
	return a
}

// firstContradiction binary-searches for the shortest prefix of results that is already contradictory, and hides the
// rest.
func (r refuter) firstContradiction(ops []Op, remaining budget) []Op {
	return withFirstResults(ops, sort.Search(len(ops), func(n int) bool {
		s, complete := r.search(withFirstResults(ops, n), firstOrder, &remaining)
		return complete && !s.found
	}))
}

// minimize hides each result in turn, last to first, and restores it unless the contradiction provably remains. It
// keeps all writes, because removing one could create a new contradiction.
//
// For example, the sequence Wx1 Rx1 Wx2 Rx1 becomes Wx1 Rx? Wx2 Rx1. At least one result remains. minimal is false if a
// search ran out of budget, which may leave unnecessary results.
func (r refuter) minimize(ops []Op, remaining budget) (reduced []Op, minimal bool) {
	reduced = r.withoutForcedResults(ops, &remaining)
	minimal = true
	for i := range slices.Backward(reduced) {
		o := &reduced[i]
		if !o.hasStatedResult() {
			continue
		}
		o.Asked = true
		s, complete := r.search(upToLastResult(reduced), firstOrder, &remaining)
		if s.found || !complete {
			o.Asked = false
			minimal = minimal && complete
		}
	}
	return reduced, minimal
}

// withoutForcedResults returns a copy that hides the results of the forced operations, except for the last result of
// all, if the contradiction provably remains. That saves minimize a search for each of them.
func (r refuter) withoutForcedResults(ops []Op, remaining *budget) []Op {
	reduced := slices.Clone(ops)
	earlier := reduced[:min(countForced(ops), lastResult(ops))]
	if !slices.ContainsFunc(earlier, func(o Op) bool { return o.hasStatedResult() }) {
		return reduced
	}
	hideResults(earlier)
	if s, complete := r.search(reduced, firstOrder, remaining); s.found || !complete {
		return slices.Clone(ops)
	}
	return reduced
}

// lastResult returns the index of the last operation with a stated result, or 0 if there is none.
func lastResult(ops []Op) int {
	for i := range slices.Backward(ops) {
		if ops[i].hasStatedResult() {
			return i
		}
	}
	return 0
}

// validLastResults lists the replacements for the last stated result that would make ops linearizable. ok is false if
// there are none or the budget runs out.
func (r refuter) validLastResults(ops []Op, remaining budget) (results []string, ok bool) {
	ops = slices.Clone(upToLastResult(ops))
	last := lastResult(ops)
	for i := range ops {
		if ops[i].Kind == Get && !ops[i].hasStatedResult() {
			ops[i].End = Never // the search skips a pending Get, but would branch on a "?"
		}
	}
	ops[last].Asked = true
	s, complete := r.search(ops, allOutcomes, &remaining)
	return s.results[last], complete && s.found
}

// withFirstResults returns a copy in which only the first n operations keep their results.
func withFirstResults(ops []Op, n int) []Op {
	ops = slices.Clone(ops)
	hideResults(ops[n:])
	return upToLastResult(ops)
}

// hideResults replaces all stated results with "?".
func hideResults(ops []Op) {
	for i := range ops {
		if ops[i].hasStatedResult() {
			ops[i].Asked = true
		}
	}
}

// upToLastResult omits the operations that start after the last stated result has returned. They cannot affect any
// result, but they multiply the orders. ops must be sorted by start time.
func upToLastResult(ops []Op) []Op {
	end := -Never
	for i := range ops {
		if ops[i].hasStatedResult() {
			end = max(end, ops[i].End)
		}
	}
	return ops[:sort.Search(len(ops), func(i int) bool { return ops[i].Start > end })]
}

// correctionSentence says what the proof's last operation could have returned instead.
func correctionSentence(h *History, proof []int, results []string) string {
	last := proof[len(proof)-1]
	var others []string
	describe := h.describer((*Op).String)
	for _, i := range proof[:len(proof)-1] {
		others = append(others, describe(i))
	}
	given := "In any order that respects real time"
	switch {
	case len(others) > 2:
		given += fmt.Sprintf(" and agrees with the other %d results in this contradiction", len(others))
	case len(others) > 0:
		given += " and agrees with " + joinWords(others, "and", 2)
	}
	return fmt.Sprintf(" %s, %s can return only %s, not %s.",
		given, h.describeAs(last, (*Op).invocation), joinWords(results, "or", 6), h.Ops[last].statedResult())
}
