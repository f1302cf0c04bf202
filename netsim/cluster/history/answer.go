package history

import (
	"slices"
	"sort"

	"raftarium/netsim/cluster/check"
)

// This file answers the question with one search for each key. A "yes" comes with an order of the operations,
// and a "no" with a proof, which is a few results that contradict each other.

// Answer is the answer to "Is this history linearizable?". It refers to operations by their index in Ops.
type Answer struct {
	*History
	Linearizable check.Answer
	// Order is a linearization. It omits operations without a reply, unless it needs them.
	Order []Step
	// Results has the possible results of each "?", and the possible values of each Put(x,?). Finals has
	// the possible final values of each key. "<unknown>" stands for any value that the history does not have.
	Results, Finals []Outcomes
	// Proof has results that no order of the writes explains. If Minimal is set, each of them is needed.
	Proof   []int
	Minimal bool
	// Reason explains a "no" or an "unknown".
	Reason string
	// Notes state the assumptions on which the answer may depend.
	Notes []string

	anomaly anomaly // of a "no"
}

// Step is an operation in a linearization.
type Step struct {
	Op    int
	Point Time
	// Result is the result of an operation with a "?" or ErrMaybe, or without a reply, in this order.
	Result string
	// Value is the value of the key after the operation.
	Value string
}

// Outcomes lists the possible results of an operation, or the possible final values of a key.
type Outcomes struct {
	Op     int // only of results
	Key    string
	Values []string
	// Complete is false if the search reached its limit. Other values may then be possible too.
	Complete bool
}

// Decided reports whether the answer has a yes or a no, and all results of each "?".
func (a *Answer) Decided() bool {
	return a.Linearizable != check.Unknown && !slices.ContainsFunc(a.Results, func(o Outcomes) bool { return !o.Complete })
}

// opsOn returns copies of the operations on a key, in the order of their starts. Each knows its index in Ops.
func (h *History) opsOn(key string) (ops []Op) {
	for i := range h.Ops {
		if h.Ops[i].Key == key {
			o := h.Ops[i]
			o.index = i
			ops = append(ops, o)
		}
	}
	// Each instance of the generic sort would add kilobytes to the page.
	sort.SliceStable(ops, func(a, b int) bool { return ops[a].Start < ops[b].Start })
	return ops
}

// Check answers the question, with a bounded amount of work.
func (h *History) Check() *Answer { return h.checkWithin(fullBudget) }

// checkWithin finds the verdict, and then its evidence. A budget is an amount of work. Each of these stages
// starts with the whole limit, and divides it among its own searches.
func (h *History) checkWithin(limit budget) *Answer {
	a, key := h.decide(limit)
	switch a.Linearizable {
	case check.Yes:
		mergeOrders(a.Order, h.Ops)
		spreadPoints(a.Order, h.Ops)
		a.Results, a.Finals = h.listOutcomes(limit)
	case check.No:
		a = h.shortestRefutation(key, limit)
	default:
		a = h.answerFromParts(key, limit)
	}
	a.addNotes(limit)
	return a
}

// shortestRefutation returns the "no" for a key that has no order.
func (h *History) shortestRefutation(key string, limit budget) *Answer {
	whole := h.refute(key, h.opsOn(key), limit)
	if !whole.Minimal {
		if single := h.refuteOneGet(key, limit); single != nil {
			return single
		}
	}
	return whole
}

// answerFromParts is for a key whose search was too large. It returns a "no" if a part of the results has a
// contradiction, and otherwise "unknown".
func (h *History) answerFromParts(key string, limit budget) *Answer {
	if no := h.refuteOneGet(key, limit); no != nil {
		return no
	}
	if no := h.refutePrefix(key, limit); no != nil {
		return no
	}

	cause := "Too many operations on "
	if len(h.Ops) > maxOps {
		cause = "The history is too long, or too many operations on "
	}
	reason := cause + valueName(key) + " overlap. The search reached its limit before it found an order or a contradiction."
	return &Answer{History: h, Linearizable: check.Unknown, Reason: reason}
}

// shareOfKey returns the part of the budget for the next key. One hard key must not use it up, because a later
// key may have a contradiction. But most keys need little, so each gets at least a quarter.
func (b budget) shareOfKey(keysLeft int) budget { return b / budget(min(keysLeft, 4)) }

// decide searches each key alone, because linearizability is local (Herlihy and Wing). Unless the answer
// is yes, it returns the key that prevents it. The Order of a yes has one key after the other.
func (h *History) decide(limit budget) (a *Answer, key string) {
	a = &Answer{History: h, Linearizable: check.Yes}
	for position, current := range h.Keys {
		share := limit.shareOfKey(len(h.Keys) - position)
		remaining := share
		s, complete := h.searchKey(current, h.opsOn(current), firstOrder, &remaining) // subtracts its work
		used := share - max(remaining, 0)
		limit -= used

		switch {
		case !complete:
			a.Linearizable, key = check.Unknown, current
		case !s.found:
			return &Answer{History: h, Linearizable: check.No}, current
		default:
			a.Order = append(a.Order, s.steps(h.initial[current])...)
		}
	}
	if a.Linearizable != check.Yes {
		a.Order = nil
	}
	return a, key
}

// listOutcomes returns the Results and Finals of a linearizable history. The keys get equal shares of the limit.
func (h *History) listOutcomes(limit budget) (results, finals []Outcomes) {
	for _, key := range h.Keys {
		ops := h.opsOn(key)
		remaining := limit / budget(len(h.Keys))
		s, complete := h.searchKey(key, ops, allOutcomes, &remaining)
		for i, o := range ops {
			if o.Asked || o.writesUnknown {
				results = append(results, Outcomes{o.index, key, s.results[i], complete})
			}
		}
		finals = append(finals, Outcomes{Key: key, Values: s.finalValues, Complete: complete})
	}
	return results, finals
}
