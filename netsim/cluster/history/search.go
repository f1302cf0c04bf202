package history

import (
	"slices"
	"strings"
)

// This file searches for a linearization of the operations on one key. It builds an order one operation
// at a time. An operation can come next if all that returned before its start are already in the order,
// and if it gives its stated result there. If none can, the search goes back and tries another.

// node stands for all prefixes of a linearization that have the same operations and lead to the same
// state. They have the same continuations, so the search visits only one of them.
type node struct {
	linearized opSet
	state
}

// budget is the remaining work of some searches. It counts work, not time, so that an answer is the
// same on every machine. A node costs nodeCost, and one for each operation and for each byte of its value.
// Once it is negative, all nodes count as unsolvable. An order that was found is still valid then, but the
// lack of one proves nothing.
type budget int

// shareOfKey returns the part of the budget for the next key. One hard key must not use it up, because a later
// key may have a contradiction. But most keys need little, so each gets at least a quarter.
func (b budget) shareOfKey(keysLeft int) budget { return b / budget(min(keysLeft, 4)) }

const (
	nodeCost = 64
	// fullBudget allows about 100,000 nodes of a short history.
	fullBudget budget = 10_000_000
)

// searchGoal selects the point at which a search ends.
type searchGoal uint8

const (
	firstOrder  searchGoal = iota // one linearization suffices
	allOutcomes                   // list each result and final value that any linearization has
)

// search is a depth-first search through the orders of the operations on one key, after Wing and Gong.
type search struct {
	// The inputs, which the caller sets before run.
	history     *History
	key         string
	ops         []Op // from History.opsOn
	goal        searchGoal
	constraints constraints
	budget      *budget

	versioned    bool
	wanted       *outcome // constraints.wanted with an index in ops, or nil if it is for another key
	required     opSet    // the operations with a reply, which every linearization contains
	predecessors []opSet  // of each operation: those that returned before it began
	// overwrites has for each Get the writes that can set the key to a prefix of its result.
	overwrites []opSet
	// unknownValues has the values to try for a Put(x,?), or nil if there is no such Put.
	unknownValues []string

	solvable map[node]bool // for each visited node, whether a linearization begins with it
	path     []move        // the operations that lead to the current node

	found       bool
	order       []move     // the first linearization
	results     [][]string // of each operation with a "?", in all linearizations
	finalValues []string
	recorded    map[outcome]bool
}

// constraints narrow a search beyond what the history states. They refer to operations by their index in History.Ops.
type constraints struct {
	edges     []edge
	wanted    *outcome // an outcome that the order of wantedKey must have, or nil
	wantedKey string
}

// move is an operation in an order, with the value that it writes there.
type move struct {
	op    int
	value string
}

// outcome is a possible result of an operation, a possible value of a Put(x,?), or a possible final value.
type outcome struct {
	op   int // or finalValue
	text string
}

const finalValue = -1

// searchKey searches for a linearization of operations on a key. It reports whether the search reached
// its goal within the budget, from which it subtracts its work.
func searchKey(h *History, key string, ops []Op, goal searchGoal, remaining *budget) (s *search, complete bool) {
	s = &search{history: h, key: key, ops: ops, goal: goal, budget: remaining}
	return s, s.run()
}

// run performs the search, and reports whether it reached its goal within the budget.
func (s *search) run() (complete bool) {
	n := len(s.ops)
	s.results = make([][]string, n)
	*s.budget -= budget(n * n / 8) // for relateOperations
	if *s.budget < 0 {
		return false
	}

	s.versioned = s.history.versioned(s.key)
	s.solvable = map[node]bool{}
	s.recorded = map[outcome]bool{}
	s.relateOperations()
	s.applyConstraints()
	if slices.ContainsFunc(s.ops, func(o Op) bool { return o.writesUnknown }) {
		s.unknownValues = candidateValues(s.ops)
		*s.budget -= budget(len(s.unknownValues) * nodeCost)
	}

	s.visit(node{state: s.history.initial[s.key]})
	for _, list := range append(s.results, s.finalValues) {
		slices.Sort(list)
	}
	reachedGoal := s.found && s.goal == firstOrder
	return reachedGoal || *s.budget >= 0
}

// relateOperations computes required, predecessors and overwrites.
func (s *search) relateOperations() {
	n := len(s.ops)
	s.predecessors = make([]opSet, n)
	s.overwrites = make([]opSet, n)
	s.required = setOf(n, func(i int) bool { return !s.ops[i].Pending() })
	for i := range s.ops {
		o := &s.ops[i]
		s.predecessors[i] = setOf(n, func(k int) bool { return s.ops[k].precedes(o) })
		if o.Kind != Get {
			continue
		}
		s.overwrites[i] = setOf(n, func(k int) bool {
			other := &s.ops[k]
			replacesValue := other.Kind != Get && other.Kind != Append
			fitsResult := other.writesUnknown || strings.HasPrefix(o.Result, other.Value)
			return replacesValue && fitsResult && !o.precedes(other)
		})
	}
}

// applyConstraints adds the constraints on this key to predecessors, required and wanted.
func (s *search) applyConstraints() {
	position := func(op int) int { return slices.IndexFunc(s.ops, func(o Op) bool { return o.index == op }) }
	c := s.constraints
	for _, e := range c.edges {
		if after := position(e.after); after >= 0 {
			s.predecessors[after] = s.predecessors[after].with(position(e.before))
		}
	}

	if c.wanted == nil || c.wantedKey != s.key {
		return
	}
	s.wanted = new(*c.wanted)
	if s.wanted.op != finalValue {
		s.wanted.op = position(s.wanted.op)
		s.required = s.required.with(s.wanted.op)
	}
}

// wantsOutcomeOf reports whether the constraints prescribe the outcome of ops[i], or of finalValue.
func (s *search) wantsOutcomeOf(i int) bool { return s.wanted != nil && s.wanted.op == i }

// visit reports whether a linearization that begins with a node explains all results.
func (s *search) visit(n node) (solvable bool) {
	if known, visited := s.solvable[n]; visited {
		return known
	}
	*s.budget -= budget(nodeCost + len(s.ops) + len(n.value))
	if *s.budget < 0 {
		return false
	}

	solvable = n.linearized.contains(s.required)
	if solvable && s.wantsOutcomeOf(finalValue) {
		solvable = n.text(s.versioned) == s.wanted.text
	}
	if solvable {
		if !s.found {
			s.found = true
			s.order = slices.Clone(s.path)
		}
		s.record(&s.finalValues, outcome{finalValue, n.text(s.versioned)})
	}

	// A complete order can still grow by operations without a reply, which give further final values.
	for _, i := range s.candidates(n) {
		values := []string{s.ops[i].Value}
		if s.ops[i].writesUnknown {
			values = s.unknownValues
			*s.budget -= budget(len(values)) // also those that lead to visited nodes take time
		}
		for _, value := range values {
			reachedGoal := solvable && s.goal == firstOrder
			if reachedGoal || *s.budget < 0 {
				break
			}
			if s.visitAfter(n, move{i, value}) {
				solvable = true
			}
		}
	}
	s.solvable[n] = solvable
	return solvable
}

// visitAfter visits the node that follows n by one operation, and records the result of a "?".
func (s *search) visitAfter(n node, m move) (solvable bool) {
	i := m.op
	o := &s.ops[i]
	if o.writesUnknown {
		o = o.withValue(m.value)
	}
	next, reply := o.apply(n.state)
	if !s.versioned {
		next.version = 0 // no operation sees the version, so equal values are equal states
	}

	outcomeText := func() string {
		if o.writesUnknown {
			return quoteIfNeeded(m.value)
		}
		return o.replyText(n.state, reply, s.versioned)
	}
	if s.wantsOutcomeOf(i) && outcomeText() != s.wanted.text {
		return false
	}

	s.path = append(s.path, m)
	solvable = s.visit(node{n.linearized.with(i), next})
	s.path = s.path[:len(s.path)-1]

	if solvable && (o.Asked || o.writesUnknown) {
		s.record(&s.results[i], outcome{i, outcomeText()})
	}
	return solvable
}

// record adds an outcome to a list, once.
func (s *search) record(list *[]string, o outcome) {
	if !s.recorded[o] {
		s.recorded[o] = true
		*list = append(*list, o.text)
	}
}

// isDeadEnd reports whether a remaining Get can no longer return its result. After the last of its
// overwrites, only Appends can lead there, so the value must already be a prefix of the result. Without
// this test, the search would try all orders of n concurrent Appends before it reaches the Get.
func (s *search) isDeadEnd(n node) bool {
	for i := range s.ops {
		o := &s.ops[i]
		remainingGet := !n.linearized.has(i) && o.Kind == Get && o.hasStatedResult()
		if remainingGet && !strings.HasPrefix(o.Result, n.value) && n.linearized.contains(s.overwrites[i]) {
			return true
		}
	}
	return false
}

// candidates returns the operations that can follow a node. Those without a reply come last, so that
// the first linearization omits them if it can.
func (s *search) candidates(n node) []int {
	if s.isDeadEnd(n) {
		return nil
	}
	var replied, pending []int
	for i := range s.ops {
		o := &s.ops[i]
		ready := !n.linearized.has(i) && n.linearized.contains(s.predecessors[i])
		irrelevant := o.Kind == Get && o.Pending() // it has neither an effect nor a result
		if !ready || irrelevant {
			continue
		}
		switch {
		case !o.fits(n.state):
		case s.needsNoBranch(o) && !s.wantsOutcomeOf(i):
			return []int{i}
		case o.Pending():
			pending = append(pending, i)
		default:
			replied = append(replied, i)
		}
	}
	return append(replied, pending...)
}

// needsNoBranch reports whether an operation that can come next may as well come next in every order. That
// holds if it changes no state: any linearization that has it later stays valid if it moves here.
//
// If x is 1, and both Rx1 and Wx2 can come next, the search tries only Rx1. But to list the results of Rx?, it
// must try both orders.
func (s *search) needsNoBranch(o *Op) bool {
	if o.Kind == Get {
		listsResults := o.Asked && s.goal == allOutcomes
		return !listsResults
	}
	isFailedWrite := o.hasStatedResult() && o.Result != swapped && o.Result != written
	return isFailedWrite
}

// steps returns the order that the search has found, with the earliest possible points.
func (s *search) steps() (steps []Step) {
	now := s.history.initial[s.key]
	at := Time(0)
	for _, m := range s.order {
		o := s.ops[m.op].withValue(m.value)
		next, reply := o.apply(now)
		at = max(at, o.Start)
		step := Step{Op: o.index, Point: at, Value: next.text(s.versioned)}
		if !o.hasStatedResult() {
			step.Result = o.replyText(now, reply, s.versioned)
		}
		steps = append(steps, step)
		now = next
	}
	return steps
}
