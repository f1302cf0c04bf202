package history

import (
	"slices"
	"strings"
)

// The search builds a linearization for one key, one operation at a time. An operation can go next if all its
// predecessors are already placed and it returns its stated result. If none qualifies, the search backtracks.

// node is the memoization key. Prefixes that contain the same operations and end in the same state have the same
// continuations, so only one needs exploring.
type node struct {
	linearized opSet
	state
}

// budget measures remaining work rather than time, so answers are the same on every computer. A node costs nodeCost,
// plus one per operation and per byte of its value. Once the budget is negative, new nodes count as unsolvable: an
// order already found is still valid, but finding none proves nothing.
type budget int

// shareOfKey returns the next key's share of the budget. One hard key mustn't starve a later key that may hold a
// contradiction. Most keys need little, though, so each may use at least a quarter of what's left.
func (b budget) shareOfKey(keysLeft int) budget { return b / budget(min(keysLeft, 4)) }

const (
	nodeCost = 64
	// A forced operation needs no node. It costs forcedCost, and an Append also pays for copying the value.
	forcedCost   = 4
	bytesPerUnit = 16
	// fullBudget allows about 100,000 nodes of a short history.
	fullBudget budget = 10_000_000
)

// searchGoal determines when a search stops.
type searchGoal uint8

const (
	firstOrder  searchGoal = iota // one linearization suffices
	allOutcomes                   // collect the outcomes of every linearization
)

// search is Wing and Gong's depth-first search over one key's operations.
type search struct {
	// The inputs, which the caller sets before run.
	history     *History
	key         string
	ops         []Op // from History.opsOn
	versioned   bool // an operation on the key states a version, even if ops omits it
	goal        searchGoal
	constraints constraints
	budget      *budget

	// ops[:first] are forced, and placed before the search begins. No opSet contains them.
	first int

	wanted       *outcome // constraints.wanted with an index in ops, or nil if it is for another key
	required     opSet    // operations that the linearization must contain
	predecessors []opSet  // predecessors[i] must come before ops[i]
	// overwrites maps each Get to the writes that can reset the key to a prefix of its result.
	overwrites []opSet
	// unknownValues lists the values to try for a Put(x,?), or nil if there is no such Put.
	unknownValues []string

	solvable map[node]bool // for each visited node, whether a linearization begins with it
	path     []move        // the operations that lead to the current node

	found       bool
	order       []move     // the first linearization
	results     [][]string // possible outcomes of each "?", indexed like ops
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
	op   int // an operation's index, or finalValue
	text string
}

const finalValue = -1

// searchKey runs an unconstrained search of all of a key's operations, and charges its work to remaining. complete reports
// whether it finished within the budget.
func searchKey(h *History, key string, ops []Op, goal searchGoal, remaining *budget) (s *search, complete bool) {
	s = &search{history: h, key: key, ops: ops, versioned: statesVersion(ops), goal: goal, budget: remaining}
	return s, s.run()
}

// run performs the search, and reports whether it reached its goal within the budget.
func (s *search) run() (complete bool) {
	n := len(s.ops)
	s.results = make([][]string, n)
	if *s.budget < 0 {
		return false
	}

	if s.constraints.edges == nil && s.constraints.wanted == nil {
		s.first = countForced(s.ops)
	}
	start, asked, ok := s.placeForced()
	if !ok {
		return *s.budget >= 0
	}

	open := n - s.first
	*s.budget -= budget(open * open / 8) // for relateOperations
	if *s.budget < 0 {
		return false
	}
	s.solvable = map[node]bool{}
	s.recorded = map[outcome]bool{}
	s.relateOperations()
	s.applyConstraints()
	if slices.ContainsFunc(s.ops, func(o Op) bool { return o.writesUnknown }) {
		s.unknownValues = candidateValues(s.ops)
		*s.budget -= budget(len(s.unknownValues) * nodeCost)
	}

	if s.visit(node{state: start}) {
		for _, o := range asked {
			s.record(&s.results[o.op], o)
		}
	}
	for _, list := range append(s.results, s.finalValues) {
		slices.Sort(list)
	}
	reachedGoal := s.found && s.goal == firstOrder
	return reachedGoal || *s.budget >= 0
}

// countForced returns how many operations at the start of ops leave the search no choice: each returns before all later
// ones begin, and its effect is known. A pending Get counts too, because the search ignores it. In a history without
// overlaps, all operations are forced. ops must be sorted by start time.
func countForced(ops []Op) int {
	for i := range ops {
		o := &ops[i]
		if o.Kind == Get && o.Pending() {
			continue
		}
		if o.Pending() || o.writesUnknown {
			return i
		}
		for k := i + 1; k < len(ops) && ops[k].Start <= o.End; k++ {
			if !o.precedes(&ops[k]) {
				return i
			}
		}
	}
	return len(ops)
}

// placeForced puts ops[:first] on the path, in linear time. It returns the state after them, and the result of each "?"
// among them. ok is false if one of them contradicts its stated result, or if the budget runs out.
func (s *search) placeForced() (current state, asked []outcome, ok bool) {
	current = s.history.initial[s.key]
	for i := range s.first {
		o := &s.ops[i]
		*s.budget -= forcedCost
		if o.Kind == Append {
			*s.budget -= budget(len(current.value) / bytesPerUnit)
		}
		if *s.budget < 0 || !o.matchesResult(current) {
			return state{}, nil, false
		}
		if o.Pending() {
			continue
		}

		next, reply := o.apply(current)
		if o.Asked && s.goal == allOutcomes {
			asked = append(asked, outcome{i, o.replyText(current, reply, s.versioned)})
		}
		s.path = append(s.path, move{i, o.Value})
		current = next
	}
	return current, asked, true
}

// relateOperations computes required, predecessors and overwrites.
func (s *search) relateOperations() {
	n := len(s.ops)
	s.predecessors = make([]opSet, n)
	s.overwrites = make([]opSet, n)
	s.required = setOf(s.first, n, func(i int) bool { return !s.ops[i].Pending() })
	for i := s.first; i < len(s.ops); i++ {
		o := &s.ops[i]
		s.predecessors[i] = setOf(s.first, n, func(k int) bool { return s.ops[k].precedes(o) })
		if o.Kind != Get {
			continue
		}
		s.overwrites[i] = setOf(s.first, n, func(k int) bool {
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

// visit reports whether n can be extended to a full linearization.
func (s *search) visit(n node) (solvable bool) {
	if known, visited := s.solvable[n]; visited {
		return known
	}
	const opsPerByte = 8 // the forced operations only take up room in n.linearized
	*s.budget -= budget(nodeCost + len(s.ops) - s.first + s.first/opsPerByte + len(n.value))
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

	// Even a complete order can be extended with pending operations, which may give more final values.
	for _, i := range s.candidates(n) {
		values := []string{s.ops[i].Value}
		if s.ops[i].writesUnknown {
			values = s.unknownValues
			*s.budget -= budget(len(values)) // values that hit the cache take time too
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

// visitAfter applies m to n and visits the resulting node. On success, it records the outcome of a "?".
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

// record appends an outcome to list, unless it's a duplicate.
func (s *search) record(list *[]string, o outcome) {
	if !s.recorded[o] {
		s.recorded[o] = true
		*list = append(*list, o.text)
	}
}

// isDeadEnd reports whether some remaining Get can no longer return its result. Once all its overwrites are placed,
// only Appends can help, so the value must already be a prefix of the result. Without this pruning, the search would
// try every order of concurrent Appends before reaching the Get.
func (s *search) isDeadEnd(n node) bool {
	for i := s.first; i < len(s.ops); i++ {
		o := &s.ops[i]
		remainingGet := !n.linearized.has(i) && o.Kind == Get && o.hasStatedResult()
		if remainingGet && !strings.HasPrefix(o.Result, n.value) && n.linearized.contains(s.overwrites[i]) {
			return true
		}
	}
	return false
}

// candidates returns the operations to try after n. Pending operations come last, so that the first linearization omits
// them if it can.
func (s *search) candidates(n node) []int {
	if s.isDeadEnd(n) {
		return nil
	}
	var replied, pending []int
	for i := s.first; i < len(s.ops); i++ {
		o := &s.ops[i]
		ready := !n.linearized.has(i) && n.linearized.contains(s.predecessors[i])
		irrelevant := o.Kind == Get && o.Pending() // it has neither an effect nor a result
		if !ready || irrelevant {
			continue
		}
		switch {
		case !o.matchesResult(n.state):
		case s.canPlaceGreedily(o) && !s.wantsOutcomeOf(i):
			return []int{i}
		case o.Pending():
			pending = append(pending, i)
		default:
			replied = append(replied, i)
		}
	}
	return append(replied, pending...)
}

// canPlaceGreedily reports whether a ready operation can go next without trying the alternatives. That's safe if it
// doesn't change the state, because moving it earlier keeps any linearization valid.
//
// For example, if x is 1 and both Rx1 and Wx2 are ready, the search tries only Rx1. To list the results of Rx?,
// however, it must try both.
func (s *search) canPlaceGreedily(o *Op) bool {
	if o.Kind == Get {
		listsResults := o.Asked && s.goal == allOutcomes
		return !listsResults
	}
	isFailedWrite := o.hasStatedResult() && o.Result != swapped && o.Result != written
	return isFailedWrite
}

// steps returns the order that the search has found, with the earliest possible points.
func (s *search) steps() (steps []Step) {
	current := s.history.initial[s.key]
	at := Time(0)
	for _, m := range s.order {
		o := s.ops[m.op].withValue(m.value)
		next, reply := o.apply(current)
		at = max(at, o.Start)
		step := Step{Op: o.index, Point: at, Value: abbreviated(next).text(s.versioned)}
		if !o.hasStatedResult() {
			step.Result = o.replyText(current, reply, s.versioned)
		}
		steps = append(steps, step)
		current = next
	}
	return steps
}

// maxStepValue is how many bytes of a value a [Step] shows. Otherwise the text of n Appends would grow with n squared.
const maxStepValue = 200

// abbreviated replaces the beginning of a long value with an ellipsis.
func abbreviated(s state) state {
	if cut := len(s.value) - maxStepValue; cut > 0 {
		s.value = "…" + strings.ToValidUTF8(s.value[cut:], "")
	}
	return s
}
