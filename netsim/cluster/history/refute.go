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
// which are called the proof. Setting Op.Asked replaces a result with "?", which fits any order.

// refute makes the answer a "no", with a proof and a reason. ops is a prefix of the operations on the key, in
// which some results may be "?" already. It must have no order. Each step has its own budget.
func (a *Answer) refute(key string, ops []Op, limit budget) {
	c := a.minimize(key, a.firstContradiction(key, ops, limit), limit)
	_, indexInOps := a.opsOn(key)

	a.Linearizable = check.No
	a.Minimal = c.minimal
	a.Proof = nil
	for _, i := range c.needed {
		a.Proof = append(a.Proof, indexInOps[i])
	}

	// The explainer compares pairs of results, so it gets only the end of a very long proof.
	a.Reason, a.anomaly = a.explain(key, a.Proof[max(len(a.Proof)-maxOps, 0):])

	// The results that would have been correct are only an addition, so they get a smaller budget.
	last := c.needed[len(c.needed)-1]
	if results, ok := a.correctResults(key, c.ops, last, limit/4); ok {
		a.Reason += a.possibleResults(indexInOps[last], results)
	}
	a.Reason = strings.TrimSpace(cmp.Or(a.Reason, "No order of the writes explains these results together."))
}

// contradiction is a list of operations on one key that has no order.
type contradiction struct {
	ops     []Op  // with "?" for each result that is not needed
	needed  []int // the positions in ops that keep their results, in increasing order; never empty
	minimal bool  // no search has reached its limit, so each of these results is necessary
}

// minimize replaces each result with "?", from the last to the first, and restores it if an order may then
// exist. All writes stay, because a missing write would cause contradictions that the history does not have.
//
// If Wx1 Rx1 Wx2 Rx1 run one after the other, the result is Wx1 Rx? Wx2 Rx1, and needed is [3].
func (h *History) minimize(key string, ops []Op, remaining budget) contradiction {
	c := contradiction{ops: slices.Clone(ops), minimal: true}
	for i := range slices.Backward(c.ops) {
		o := &c.ops[i]
		if !o.hasStatedResult() {
			continue
		}
		o.Asked = true
		s, complete := h.searchKey(key, upToLastResult(c.ops), firstOrder, &remaining)
		if s.found || !complete {
			o.Asked = false
			c.needed = append(c.needed, i)
			c.minimal = c.minimal && complete
		}
	}
	slices.Reverse(c.needed)
	return c
}

// correctResults returns the results of ops[wrong] with which an order exists. ok is false if there are none,
// or if the budget does not suffice to list them all.
func (h *History) correctResults(key string, ops []Op, wrong int, remaining budget) (results []string, ok bool) {
	ops = slices.Clone(upToLastResult(ops))
	for i := range ops {
		if ops[i].Kind == Get && ops[i].Asked {
			ops[i].End = Never // the search skips a Get without a reply, instead of listing its results too
		}
	}
	ops[wrong].Asked = true
	s, complete := h.searchKey(key, ops, allOutcomes, &remaining)
	return s.results[wrong], complete && s.found
}

// firstContradiction shortens operations that have no order. It finds by bisection how many of the
// first results already contradict each other, and replaces the later ones with "?".
func (h *History) firstContradiction(key string, ops []Op, remaining budget) []Op {
	return withFirstResults(ops, sort.Search(len(ops), func(n int) bool {
		s, complete := h.searchKey(key, withFirstResults(ops, n), firstOrder, &remaining)
		return complete && !s.found
	}))
}

// withFirstResults returns a copy in which only the first n operations keep their results.
func withFirstResults(ops []Op, n int) []Op {
	shorter := slices.Clone(ops)
	for i := n; i < len(shorter); i++ {
		if shorter[i].hasStatedResult() {
			shorter[i].Asked = true
		}
	}
	return upToLastResult(shorter)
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

// possibleResults returns a sentence with the results that the last operation of the proof could have.
func (a *Answer) possibleResults(last int, results []string) string {
	var others []string
	for _, i := range a.Proof {
		if i != last {
			others = append(others, a.name(i))
		}
	}
	given := "any order"
	if len(others) > 0 {
		given = "an order that explains " + joinWords(others, "and", 6)
	}
	return fmt.Sprintf(" In %s, %s can return only %s, not %s.", given, a.nameAs(last, (*Op).invocation), joinWords(results, "or", 6), a.Ops[last].statedResult())
}
