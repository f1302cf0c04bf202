package check

import "raftarium/kv"

// orderSearch is a depth-first search for a linearization, following Wing and Gong. It builds an order one operation at
// a time. An operation is eligible to go next if no remaining operation returned before it began. If no eligible
// operation is consistent with the current value, the search backtracks.
//
// Unlike Porcupine, it can pause after each step. It tries the log order first, so it never backtracks on a history
// that the witness accepts. It also treats all unobserved values as one (see observed.go), so the cost of successive
// bursts of Appends adds up instead of multiplying.
//
// Example: A appends "a", B concurrently appends "b", and a later Get G returns "ba". The path after each step is:
//
//	A
//	A B
//	A        G doesn't match "ab", so G is blocked and B is undone
//	(empty)  no other write can follow A
//	B
//	B A
//	B A G    the next step answers Yes
type orderSearch struct {
	partialOrder // the current attempt

	failedStates map[uint64]bool // memoised dead ends; see partialOrder.state
	steps        int             // the cost so far
	// blocked is the operation that stopped the furthest attempt, or noCall. No order tried so far explains the history
	// up to its return.
	blocked int
}

// The search gives up with Unknown at either of these limits.
const (
	maxFailedStates  = 1 << 18
	maxOrderingSteps = 1 << 24
)

// newOrderSearch starts a search. It omits pending Gets, which needn't appear in the order. observed may be nil.
func newOrderSearch(calls []Call, observed observedValues) *orderSearch {
	remaining := newCallList(len(calls))
	hasFailedSwap := false
	for i, c := range calls {
		if c.r.kind == kv.Get && c.r.pending() {
			remaining.remove(i)
		}
		if c.r.kind == kv.CompareAndSwap && c.r.isRead() {
			hasFailedSwap = true
		}
	}
	empty := partialOrder{
		calls: calls, observed: observed, hasFailedSwap: hasFailedSwap,
		path: make([]move, 0, len(calls)), remaining: remaining, val: orderValue{texts: observed.all()}, lastFailed: noCall,
	}
	return &orderSearch{partialOrder: empty, failedStates: map[uint64]bool{}, blocked: noCall}
}

// run calls stepOrProve until there is an answer, or the cost has reached limit.
func (s *orderSearch) run(pr prover, limit int) (answer Answer, cost int) {
	for answer == undecided && cost < limit {
		var stepCost int
		answer, _, stepCost = s.stepOrProve(pr)
		cost += stepCost
	}
	return answer, cost
}

// stepOrProve is like step, but whenever the search gets stuck on a new operation, it tries to refute that operation
// directly, which saves trying every other order. If that succeeds, it returns No and the proof.
func (s *orderSearch) stepOrProve(pr prover) (answer Answer, p *proof, cost int) {
	blockedBefore := s.blocked
	answer, cost = s.step()
	if s.blocked == blockedBefore {
		return answer, nil, cost
	}
	if _, known := pr.wholeResult(s.blocked); !known {
		return answer, nil, cost
	}

	cost += len(s.calls)
	if p = pr.prove(s.blocked); p != nil {
		answer = No
	}
	return answer, p, cost
}

// step extends the order by one operation, or backtracks. It returns undecided until the search ends.
func (s *orderSearch) step() (answer Answer, cost int) {
	// choice is the next untried operation that fits. If there is none, due is the remaining one that returns first.
	// due is noCall only if no remaining operation has a result.
	choice, due, cost := s.choose()
	s.steps += cost

	// The order must include every completed operation. It also takes in pending writes that were applied.
	choseApplied := choice != noCall && s.calls[choice].r.applied()
	if due == noCall && !choseApplied {
		return Yes, cost
	}
	if len(s.failedStates) >= maxFailedStates || s.steps >= maxOrderingSteps {
		return Unknown, cost
	}

	state := s.state()
	if choice != noCall && !s.failedStates[state] {
		s.push(choice)
		return undecided, cost
	}

	// Dead end: nothing fits, or a different order has already failed from this state.
	s.failedStates[state] = true
	if choice == noCall && s.returnsAfterBlocked(due) {
		s.blocked = due
	}
	return s.backtrack(), cost
}

func (s *orderSearch) returnsAfterBlocked(i int) bool {
	return s.blocked == noCall || s.calls[i].r.ret > s.calls[s.blocked].r.ret
}

// backtrack undoes operations up to and including the last write that has alternatives. Reads have none. It returns No
// if there is no such write, and undecided otherwise.
func (s *orderSearch) backtrack() Answer {
	for len(s.path) > 0 {
		undone := s.pop()
		if !undone.Writes() {
			continue
		}
		if !s.isInevitablyUnobserved(undone.r) {
			return undecided
		}
		s.failedStates[s.state()] = true
	}
	return No
}
