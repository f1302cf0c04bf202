package history

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftarium/netsim/cluster/check"
)

// This file reduces the results of a history that is not linearizable to a few that contradict each other,
// which are called the proof. It edits a copy of the history as a user could, and searches that copy for an order:
// Asked turns a result into "?", which fits any order, and the End Never removes a reply.
//
// ops is always such a copy of the operations on one key, in the order of their starts.

// refute returns a "no" with its proof and its reason. ops must have no order. Each stage has its own budget.
func (h *History) refute(key string, ops []Op, limit budget) *Answer {
	ops = h.firstContradiction(key, ops, limit)
	ops, minimal := h.minimize(key, ops, limit)

	a := &Answer{History: h, Linearizable: check.No, Minimal: minimal}
	for _, o := range ops {
		if o.hasStatedResult() {
			a.Proof = append(a.Proof, o.index)
		}
	}

	// The explainer compares pairs of results, so it gets only the end of a very long proof.
	a.Reason, a.anomaly = h.explain(key, a.Proof[max(len(a.Proof)-maxOps, 0):])

	// The results that would have been correct are only an addition, so they get a smaller budget.
	if results, ok := h.correctLastResults(key, ops, limit/4); ok {
		a.Reason += h.correctionSentence(a.Proof, results)
	}
	a.Reason = strings.TrimSpace(cmp.Or(a.Reason, "No order of the writes explains these results together."))
	return a
}

// firstContradiction shortens operations that have no order. It finds by bisection how many of the
// first results already contradict each other, and replaces the later ones with "?".
func (h *History) firstContradiction(key string, ops []Op, remaining budget) []Op {
	return withFirstResults(ops, sort.Search(len(ops), func(n int) bool {
		s, complete := h.searchKey(key, withFirstResults(ops, n), firstOrder, &remaining)
		return complete && !s.found
	}))
}

// minimize replaces each result with "?", from the last to the first, and restores it if an order may then
// exist. All writes stay, because a missing write would cause contradictions that the history does not have.
//
// If Wx1 Rx1 Wx2 Rx1 run one after the other, the result is Wx1 Rx? Wx2 Rx1. At least one result remains.
// minimal is false if a search has reached its limit, so that a result may have stayed without need.
func (h *History) minimize(key string, ops []Op, remaining budget) (reduced []Op, minimal bool) {
	reduced = slices.Clone(ops)
	minimal = true
	for i := range slices.Backward(reduced) {
		o := &reduced[i]
		if !o.hasStatedResult() {
			continue
		}
		o.Asked = true
		s, complete := h.searchKey(key, upToLastResult(reduced), firstOrder, &remaining)
		if s.found || !complete {
			o.Asked = false
			minimal = minimal && complete
		}
	}
	return reduced, minimal
}

// correctLastResults returns the replacements for the last stated result with which an order exists. ok is false
// if there are none, or if the budget does not suffice to list them all.
func (h *History) correctLastResults(key string, ops []Op, remaining budget) (results []string, ok bool) {
	ops = slices.Clone(upToLastResult(ops))
	last := 0
	for i := range ops {
		if ops[i].hasStatedResult() {
			last = i
		} else if ops[i].Kind == Get {
			ops[i].End = Never // a Get without a reply costs nothing, while the search would list the results of a "?"
		}
	}
	ops[last].Asked = true
	s, complete := h.searchKey(key, ops, allOutcomes, &remaining)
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

// upToLastResult omits the operations that start after the last stated result has returned. They
// cannot affect any result, but they multiply the orders. ops must be in the order of their starts.
func upToLastResult(ops []Op) []Op {
	end := -Never
	for i := range ops {
		if ops[i].hasStatedResult() {
			end = max(end, ops[i].End)
		}
	}
	return ops[:sort.Search(len(ops), func(i int) bool { return ops[i].Start > end })]
}

// correctionSentence names the results that the last operation of a proof could have.
func (h *History) correctionSentence(proof []int, results []string) string {
	last := proof[len(proof)-1]
	var others []string
	for _, i := range proof[:len(proof)-1] {
		others = append(others, h.name(i))
	}
	given := "any order"
	if len(others) > 0 {
		given = "an order that explains " + joinWords(others, "and", 6)
	}
	return fmt.Sprintf(" In %s, %s can return only %s, not %s.",
		given, h.nameAs(last, (*Op).invocation), joinWords(results, "or", 6), h.Ops[last].statedResult())
}
