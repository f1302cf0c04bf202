package history

import (
	"slices"
	"sort"
	"strings"

	"raftarium/netsim/cluster/check"
)

// Answer is the answer to "Is this history linearizable?". It refers to operations by their index in Ops.
type Answer struct {
	*History
	Linearizable check.Answer
	// Order is a linearization. It omits operations without a reply, unless it needs them.
	Order []Step
	// Results has the possible results of each "?", and Finals the possible final values of each key.
	Results, Finals []Outcomes
	// Proof has results that no order of the writes explains. If Minimal is set, each of them is needed.
	Proof   []int
	Minimal bool
	// Reason explains a "no" or an "unknown".
	Reason string
	// Notes state the assumptions on which the answer may depend.
	Notes []string

	trap trap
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

// on returns the operations on a key in the order of their starts, and their indexes in Ops.
func (h *History) on(key string) (ops []Op, index []int) {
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
		a.place()
		a.listOutcomes(limit)
	case check.No:
		a.refute(key, limit)
	default:
		a.Reason = "Too many operations on " + show(key) + " overlap. The search reached its limit before it found an order or a contradiction."
	}
	a.addNotes(limit)
	return a
}

// decide searches each key alone, because linearizability is local (Herlihy and Wing). Unless the answer
// is yes, it returns the key that prevents it.
func (h *History) decide(limit budget) (a *Answer, key string) {
	a = &Answer{History: h, Linearizable: check.Yes}
	for n, k := range h.Keys {
		ops, index := h.on(k)
		share := limit / budget(min(len(h.Keys)-n, 4))
		left := share
		s, complete := h.explore(k, ops, false, &left)
		switch limit -= share - max(left, 0); {
		case !complete:
			a.Linearizable, key = check.Unknown, k
		case !s.found:
			return &Answer{History: h, Linearizable: check.No}, k
		default:
			a.addSteps(s, index, h.initial[k])
		}
	}
	if a.Linearizable != check.Yes {
		a.Order = nil
	}
	return a, key
}

// addSteps adds the order of a key, with the earliest possible points.
func (a *Answer) addSteps(s *search, index []int, now state) {
	at := Time(0)
	for _, i := range s.order {
		o := &s.ops[i]
		next, reply := o.apply(now)
		at = max(at, o.Start)
		step := Step{Op: index[i], Point: at, Value: next.text(s.versioned)}
		if !o.constrains() {
			step.Result = o.replyText(now, reply, s.versioned)
		}
		a.Order, now = append(a.Order, step), next
	}
}

// place merges the orders of the keys, and spreads their points over round times.
func (a *Answer) place() {
	sort.SliceStable(a.Order, func(i, k int) bool { return a.Order[i].Point < a.Order[k].Point })
	for i := range a.Order { // equal points must not reorder the operations of a client
		for k := i; k < len(a.Order); k++ {
			if step := a.Order[k]; !a.waits(a.Order[i:], k-i) {
				copy(a.Order[i+1:], a.Order[i:k])
				a.Order[i] = step
				break
			}
		}
	}
	last := Time(0)
	for _, o := range a.Ops {
		if last = max(last, o.Start+unit); !o.Pending() {
			last = max(last, o.End)
		}
	}
	at := Time(0)
	for i := range a.Order {
		at = max(at, a.Ops[a.Order[i].Op].Start)
		room := Never // for this step, if it shares the time up to each later end with the steps before that end
		for k, later := range a.Order[i:] {
			room = min(room, (min(a.Ops[later.Op].End, last)-at)/Time(k+2))
		}
		for grain := unit; grain > 0; grain /= 10 {
			if round := (at + room) / grain * grain; round > at {
				at = round
				break
			}
		}
		a.Order[i].Point = at
	}
}

// waits reports whether another step must come before steps[n].
func (a *Answer) waits(steps []Step, n int) bool {
	o := &a.Ops[steps[n].Op]
	for i, s := range steps {
		if other := &a.Ops[s.Op]; other.precedes(o) || i < n && other.Key == o.Key {
			return true
		}
	}
	return false
}

func (a *Answer) listOutcomes(limit budget) {
	for _, key := range a.Keys {
		ops, index := a.on(key)
		left := limit / budget(len(a.Keys))
		s, complete := a.explore(key, ops, true, &left)
		final := Outcomes{Key: key, Values: s.finals, Complete: complete}
		for i, o := range ops {
			if o.Asked {
				a.Results = append(a.Results, Outcomes{index[i], key, s.results[i], complete})
			}
		}
		a.Finals = append(a.Finals, final)
	}
}

// refute reduces the results on a key to a minimal contradiction: it replaces each with "?", and keeps it
// only if an order then exists. All writes stay.
func (a *Answer) refute(key string, limit budget) {
	ops, index := a.on(key)
	a.Minimal = true
	left, last := limit, 0
	var proof []int
	for i := range slices.Backward(ops) {
		if !ops[i].constrains() {
			continue
		}
		ops[i].Asked = true
		if s, complete := a.explore(key, ops, false, &left); s.found || !complete {
			ops[i].Asked, a.Minimal = false, a.Minimal && complete
			proof, last = slices.Insert(proof, 0, index[i]), max(last, i)
		}
	}
	a.Proof = proof
	a.Reason, a.trap = a.explain(key, proof)

	// The other Gets change nothing, and only enlarge the search for the results of the last operation.
	ops[last].Asked = true
	for i := range ops {
		if ops[i].Kind == Get && ops[i].Asked && i != last {
			ops[i].End = Never
		}
	}
	left = limit / 4
	if s, complete := a.explore(key, ops, true, &left); complete && s.found {
		a.Reason += a.alternatives(index[last], s.results[last])
	}
	if a.Reason == "" {
		a.Reason = "No order of the writes explains these results together."
	}
	a.Reason = strings.TrimSpace(a.Reason)
}
