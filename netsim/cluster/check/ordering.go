package check

import "raftarium/kv"

// ordering is a depth-first search for a linearization, after Wing and Gong. It builds an order one
// operation at a time. An operation can come next only if no remaining operation returned before it
// began. If none of these fits the present value, the search takes operations back and tries others.
//
// Unlike Porcupine, it can pause after each step. It tries the order of the log first, and so takes nothing back in
// a history that the witness accepts.
//
// Example: the Appends A of "a" and B of "b" overlap, and a later Get G returns "ba". The path after each step is:
//
//	A
//	A B
//	A        G does not fit "ab", so G is blocked, and B is taken back
//	(empty)  no other write can follow A
//	B
//	B A
//	B A G    the next step answers Yes
type ordering struct {
	partialOrder // the present attempt

	failedStates map[uint64]bool // the states of partial orders that cannot be completed
	steps        int             // the cost so far
	// blocked is the operation at which the most successful attempt has failed, or noCall. No order so far
	// explains the history up to its return.
	blocked int
}

// At either of these limits, the search ends with Unknown.
const (
	maxFailedStates  = 1 << 18
	maxOrderingSteps = 1 << 24
)

// newOrdering starts a search. It leaves out the Gets without a result, which need no place in the order.
func newOrdering(calls []Call) *ordering {
	remaining := newCallList(len(calls))
	for i, c := range calls {
		if c.r.kind == kv.Get && c.r.pending() {
			remaining.remove(i)
		}
	}
	empty := partialOrder{calls: calls, remaining: remaining, path: make([]move, 0, len(calls)), lastFailed: noCall}
	return &ordering{partialOrder: empty, failedStates: map[uint64]bool{}, blocked: noCall}
}

// step extends the order by an operation, or takes some back. The answer is undecided until the search ends.
func (s *ordering) step() (answer Answer, cost int) {
	// choice is the next untried operation that fits. If there is none, due is the remaining one that returns first.
	// due is noCall only if no remaining operation has a result.
	choice, due, cost := s.choose()
	s.steps += cost

	// The order needs all operations with a result, and takes the applied writes without one too.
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

	// This is a dead end: nothing fits, or the same operations in another order have led here before.
	s.failedStates[state] = true
	if choice == noCall && s.returnsAfterBlocked(due) {
		s.blocked = due
	}
	return s.backtrack(), cost
}

func (s *ordering) returnsAfterBlocked(i int) bool {
	return s.blocked == noCall || s.calls[i].r.ret > s.calls[s.blocked].r.ret
}

// backtrack takes operations back up to and including the last write, because a read has no alternative. The answer
// is No if there is no such write, and otherwise undecided.
func (s *ordering) backtrack() Answer {
	for len(s.path) > 0 {
		undone := s.pop()
		if undone.Writes() {
			return undecided
		}
	}
	return No
}
