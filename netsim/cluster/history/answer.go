package history

import (
	"slices"
	"sort"
	"strings"

	"raftarium/netsim/cluster/check"
)

// This file turns the searches of search.go into an answer. For a "yes", it merges the orders of all keys
// into one, and gives each operation a linearization point. For a "no", it reduces the results to a few
// that contradict each other, which are called the proof.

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

// opsOn returns the operations on a key in the order of their starts, and their indexes in Ops.
func (h *History) opsOn(key string) (ops []Op, index []int) {
	for i := range h.Ops {
		if h.Ops[i].Key == key {
			index = append(index, i)
		}
	}
	// Each instance of the generic sort would add kilobytes to the page.
	sort.SliceStable(index, func(a, b int) bool { return h.Ops[index[a]].Start < h.Ops[index[b]].Start })
	for _, i := range index {
		ops = append(ops, h.Ops[i])
	}
	return ops, index
}

// Check answers the question, with a bounded amount of work.
func (h *History) Check() *Answer { return h.checkWithin(fullBudget) }

func (h *History) checkWithin(limit budget) *Answer {
	a, key := h.decide(limit)
	switch a.Linearizable {
	case check.Yes:
		a.mergeOrders()
		a.spreadPoints()
		a.listOutcomes(limit)
	case check.No:
		ops, _ := h.opsOn(key)
		a.refute(key, ops, limit)
		if !a.Minimal {
			a.refuteOneGet(key, limit)
		}
	default:
		if a.refuteOneGet(key, limit) || a.refutePrefix(key, limit) {
			break
		}
		a.Reason = "Too many operations on " + valueName(key) + " overlap."
		if len(h.Ops) > maxOps {
			a.Reason = "The history is too long, or too many operations on " + valueName(key) + " overlap."
		}
		a.Reason += " The search reached its limit before it found an order or a contradiction."
	}
	a.addNotes(limit)
	return a
}

// decide searches each key alone, because linearizability is local (Herlihy and Wing). Unless the answer
// is yes, it returns the key that prevents it.
func (h *History) decide(limit budget) (a *Answer, key string) {
	a = &Answer{History: h, Linearizable: check.Yes}
	for position, current := range h.Keys {
		ops, index := h.opsOn(current)
		// One hard key must not use up the budget, because a later key may have a contradiction.
		share := limit / budget(min(len(h.Keys)-position, 4))
		remaining := share
		s, complete := h.searchKey(current, ops, firstOrder, &remaining)
		limit -= share - max(remaining, 0)
		switch {
		case !complete:
			a.Linearizable, key = check.Unknown, current
		case !s.found:
			return &Answer{History: h, Linearizable: check.No}, current
		default:
			a.addSteps(s, index, h.initial[current])
		}
	}
	if a.Linearizable != check.Yes {
		a.Order = nil
	}
	return a, key
}

// addSteps adds the order that a search has found for one key, with the earliest possible points. index
// maps the operations of the search to Ops, and now is the initial state of the key.
func (a *Answer) addSteps(s *search, index []int, now state) {
	at := Time(0)
	for _, m := range s.order {
		o := s.ops[m.op].withValue(m.value)
		next, reply := o.apply(now)
		at = max(at, o.Start)
		step := Step{Op: index[m.op], Point: at, Value: next.text(s.versioned)}
		if !o.hasStatedResult() {
			step.Result = o.replyText(now, reply, s.versioned)
		}
		a.Order = append(a.Order, step)
		now = next
	}
}

// mergeOrders turns the orders of the keys into one linearization.
func (a *Answer) mergeOrders() {
	sort.SliceStable(a.Order, func(i, k int) bool { return a.Order[i].Point < a.Order[k].Point })
	// Steps with equal points may now be in the wrong order, such as two operations of one client on
	// different keys. So each place gets the first remaining step that waits for no other.
	for i := range a.Order {
		for k := i; k < len(a.Order); k++ {
			if !a.hasPredecessor(a.Order[i:], k-i) {
				step := a.Order[k]
				copy(a.Order[i+1:], a.Order[i:k])
				a.Order[i] = step
				break
			}
		}
	}
}

// hasPredecessor reports whether another step must come before steps[n].
func (a *Answer) hasPredecessor(steps []Step, n int) bool {
	o := &a.Ops[steps[n].Op]
	for i, s := range steps {
		other := &a.Ops[s.Op]
		earlierOnKey := i < n && other.Key == o.Key
		if other.precedes(o) || earlierOnKey {
			return true
		}
	}
	return false
}

// spreadPoints moves the linearization points to distinct, round times, so that a picture shows their order.
func (a *Answer) spreadPoints() {
	historyEnd := Time(0)
	for _, o := range a.Ops {
		historyEnd = max(historyEnd, o.Start+unit)
		if !o.Pending() {
			historyEnd = max(historyEnd, o.End)
		}
	}
	point := Time(0)
	for i := range a.Order {
		point = max(point, a.Ops[a.Order[i].Op].Start)
		// Each later step needs a point before its own end. So this step takes at most an equal share
		// of the time up to that end.
		maxDelay := Never
		for k, later := range a.Order[i:] {
			deadline := min(a.Ops[later.Op].End, historyEnd)
			maxDelay = min(maxDelay, (deadline-point)/Time(k+2))
		}
		// Take the roundest time within that share: a whole number if there is one, else tenths, and so
		// on.
		for precision := unit; precision > 0; precision /= 10 {
			if rounded := (point + maxDelay) / precision * precision; rounded > point {
				point = rounded
				break
			}
		}
		a.Order[i].Point = point
	}
}

// listOutcomes computes Results and Finals.
func (a *Answer) listOutcomes(limit budget) {
	for _, key := range a.Keys {
		ops, index := a.opsOn(key)
		remaining := limit / budget(len(a.Keys))
		s, complete := a.searchKey(key, ops, allOutcomes, &remaining)
		for i, o := range ops {
			if o.Asked || o.writesUnknown {
				a.Results = append(a.Results, Outcomes{index[i], key, s.results[i], complete})
			}
		}
		a.Finals = append(a.Finals, Outcomes{Key: key, Values: s.finalValues, Complete: complete})
	}
}

// refute reduces the results on a key to a minimal contradiction, and explains it. It replaces each
// result with "?", and restores it only if an order then exists. All writes stay, because a missing write
// would cause contradictions that the history does not have. ops is a prefix of the operations on the
// key, in which some results may be "?" already. It must have no order.
func (a *Answer) refute(key string, ops []Op, limit budget) {
	a.Linearizable = check.No
	a.Proof = nil
	_, index := a.opsOn(key)
	ops = a.firstContradiction(key, ops, limit)
	a.Minimal = true
	remaining := limit
	last := 0 // in ops, the last operation of the proof
	for i := range slices.Backward(ops) {
		if !ops[i].hasStatedResult() {
			continue
		}
		ops[i].Asked = true
		s, complete := a.searchKey(key, upToLastResult(ops), firstOrder, &remaining)
		if s.found || !complete {
			ops[i].Asked = false
			a.Minimal = a.Minimal && complete
			a.Proof = slices.Insert(a.Proof, 0, index[i])
			last = max(last, i)
		}
	}
	// The explainer compares pairs of results, so it gets only the end of a very long proof.
	a.Reason, a.anomaly = a.explain(key, a.Proof[max(len(a.Proof)-maxOps, 0):])

	// The other Gets change nothing, and only enlarge the search for the results of the last operation.
	ops = upToLastResult(ops)
	ops[last].Asked = true
	for i := range ops {
		if ops[i].Kind == Get && ops[i].Asked && i != last {
			ops[i].End = Never
		}
	}
	remaining = limit / 4
	if s, complete := a.searchKey(key, ops, allOutcomes, &remaining); complete && s.found {
		a.Reason += a.possibleResults(index[last], s.results[last])
	}
	if a.Reason == "" {
		a.Reason = "No order of the writes explains these results together."
	}
	a.Reason = strings.TrimSpace(a.Reason)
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
