package history

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftarium/netsim/cluster/check"
)

// refuter reduces the results of a history that is not linearizable to a few that contradict each other,
// which are called the proof. It edits a copy of the history as a user could, and searches that copy for an order:
// Asked turns a result into "?", which fits any order, and the End Never removes a reply.
//
// ops is always such a copy of the operations on one key, in the order of their starts.
type refuter struct {
	history *History
	key     string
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

// answerFromParts is for a key whose search was too large. It tries to refute a part of the history: a single Get,
// or the first results. That suffices for a "no", because further results only exclude more orders. Otherwise it
// returns "unknown".
func (r refuter) answerFromParts(limit budget) *Answer {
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

// refuteOneGet returns a "no" if a Get contradicts the writes alone, such as a stale read, or else nil. Finding
// that Get needs no search, so many overlapping operations do no harm.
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

// shortestPrefix is the number of operations with which refutePrefix begins.
const shortestPrefix = 32

// refutePrefix searches ever longer prefixes of the results for a contradiction. It returns a "no", or nil.
func (r refuter) refutePrefix(limit budget) *Answer {
	ops := r.history.opsOn(r.key)
	remaining := limit
	for n := shortestPrefix; n < len(ops); n *= 2 {
		prefix := withFirstResults(ops, n)
		s, complete := searchKey(r.history, r.key, prefix, firstOrder, &remaining)
		if !complete {
			return nil
		}
		if !s.found {
			return r.refute(prefix, limit)
		}
	}
	return nil
}

// refute returns a "no" with its proof and its reason. ops must have no order. Each stage has its own budget.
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

	// The results that would have been correct are only an addition, so they get a smaller budget.
	if results, ok := r.correctLastResults(ops, limit/4); ok {
		a.Reason += correctionSentence(r.history, a.Proof, results)
	}
	a.Reason = strings.TrimSpace(cmp.Or(a.Reason, "No order of the writes explains these results together."))
	return a
}

// firstContradiction shortens operations that have no order. It finds by bisection how many of the
// first results already contradict each other, and replaces the later ones with "?".
func (r refuter) firstContradiction(ops []Op, remaining budget) []Op {
	return withFirstResults(ops, sort.Search(len(ops), func(n int) bool {
		s, complete := searchKey(r.history, r.key, withFirstResults(ops, n), firstOrder, &remaining)
		return complete && !s.found
	}))
}

// minimize replaces each result with "?", from the last to the first, and restores it if an order may then
// exist. All writes stay, because a missing write would cause contradictions that the history does not have.
//
// If Wx1 Rx1 Wx2 Rx1 run one after the other, the result is Wx1 Rx? Wx2 Rx1. At least one result remains.
// minimal is false if a search has reached its limit, so that a result may have stayed without need.
func (r refuter) minimize(ops []Op, remaining budget) (reduced []Op, minimal bool) {
	reduced = slices.Clone(ops)
	minimal = true
	for i := range slices.Backward(reduced) {
		o := &reduced[i]
		if !o.hasStatedResult() {
			continue
		}
		o.Asked = true
		s, complete := searchKey(r.history, r.key, upToLastResult(reduced), firstOrder, &remaining)
		if s.found || !complete {
			o.Asked = false
			minimal = minimal && complete
		}
	}
	return reduced, minimal
}

// correctLastResults returns the replacements for the last stated result with which an order exists. ok is false
// if there are none, or if the budget does not suffice to list them all.
func (r refuter) correctLastResults(ops []Op, remaining budget) (results []string, ok bool) {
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
	s, complete := searchKey(r.history, r.key, ops, allOutcomes, &remaining)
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
func correctionSentence(h *History, proof []int, results []string) string {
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
