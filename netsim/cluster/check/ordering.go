package check

import "raftarium/kv"

// ordering is a depth-first search for a linearization, after Wing and Gong. It builds an order one
// operation at a time. An operation can come next only if no remaining operation returned before it
// began. If none of these fits the present value, the search takes operations back and tries others.
//
// Unlike Porcupine, it can pause after each step, so the visualizer stays responsive. It tries the
// order of the log first, and so takes nothing back in a history that the witness accepts. The verdict
// of a run does not depend on it.
type ordering struct {
	calls []Call
	// next and prev link the calls that are not in path, the order so far.
	// The index len(calls) is the head.
	next, prev   []int32
	path         []move
	val          valueHash
	pathHash     uint64 // hash of the calls in path
	lastFailed   int    // the write that was last tried after path and taken back, or -1
	failedStates map[uint64]bool
	steps        int
	// blocked is the operation at which the most successful attempt has failed, or -1. No order so far
	// explains the history up to its return.
	blocked int
	proofs  int // attempts to explain blocked
	// resultPrefixes, if not nil, has all prefixes of the results of Gets. The search then tries a write
	// without a return only if it produces such a prefix. Otherwise no Get has seen the write, so the
	// order does not need it.
	resultPrefixes map[digest]bool
}

// move is an operation in a partial order, with the value before it.
type move struct {
	call   int
	before valueHash
}

// The limits of an ordering: the states that it remembers as failed, its steps, and its attempts to
// end early with a proof.
const (
	maxFailedStates  = 1 << 18
	maxOrderingSteps = 1 << 24
	maxProofs        = 8
)

// newOrdering starts a search. It leaves out the Gets without a result, which need no place in the order.
func newOrdering(calls []Call) *ordering {
	n := len(calls)
	s := &ordering{
		calls: calls, next: make([]int32, n+1), prev: make([]int32, n+1), path: make([]move, 0, n),
		failedStates: map[uint64]bool{}, lastFailed: -1, blocked: -1,
	}
	last := n
	for i := range n + 1 {
		if i == n || calls[i].r.kind != kv.Get || !calls[i].r.pending() {
			s.next[last], s.prev[i] = int32(i), int32(last)
			last = i
		}
	}
	return s
}

// priority returns a lower number for a write that the search tries earlier. Applied writes come first,
// in the order of the log. Other writes with a result follow, and those without one come last.
func (s *ordering) priority(i int) uint64 {
	r := s.calls[i].r
	switch {
	case r.applied():
		return r.appliedTick
	case r.pending():
		return 1<<63 + r.call
	}
	return 1<<62 + r.call
}

// step extends the order by an operation, or takes some back. The answer is "" until the search ends.
func (s *ordering) step() (answer Answer, cost int) {
	choice, firstToReturn, cost := s.choose()
	s.steps += cost
	state := mixHash(s.pathHash, s.val.digest().hash)
	switch {
	// All operations with a result are in the order, and the next choice is no applied write.
	case firstToReturn < 0 && (choice < 0 || !s.calls[choice].r.applied()):
		return Yes, cost
	case len(s.failedStates) >= maxFailedStates || s.steps >= maxOrderingSteps:
		return Unknown, cost
	case choice >= 0 && !s.failedStates[state]:
		s.push(choice)
		return "", cost
	// This attempt has come further than all earlier ones.
	case choice < 0 && (s.blocked < 0 || s.calls[firstToReturn].r.ret > s.calls[s.blocked].r.ret):
		s.blocked = firstToReturn
	}

	// Take operations back up to and including the last write. A read has no alternative: see choose.
	s.failedStates[state] = true
	for len(s.path) > 0 {
		if s.pop(); !s.calls[s.lastFailed].r.reads() {
			return "", cost
		}
	}
	return No, cost
}

// choose returns the operation to try next, and as due the remaining operation that returns first. Each
// is -1 if there is none. If a read fits the present value, choose takes it at once: it changes
// nothing, so a later place cannot be better. A CompareAndSwap without a result is tried only where it
// would succeed.
func (s *ordering) choose() (choice, due, cost int) {
	choice, due = -1, -1
	cost = 2
	head := len(s.calls)
	limit := uint64(noReturn) // the earliest return among the remaining operations
	now := s.val.digest()
	for i := int(s.next[head]); i != head && s.calls[i].r.call < limit; i, cost = int(s.next[i]), cost+1 {
		r := s.calls[i].r
		if r.ret < limit {
			due, limit = i, r.ret
		}
		switch {
		// A read that fits the present value.
		case r.kind == kv.Get && r.resultDigest == now, r.kind == kv.CompareAndSwap && r.reads() && !s.val.equals(r.old):
			return i, due, cost
		case r.reads(), r.kind == kv.CompareAndSwap && !s.val.equals(r.old): // it does not fit here
		case s.lastFailed >= 0 && s.priority(i) <= s.priority(s.lastFailed): // already tried here
		case s.resultPrefixes != nil && r.pending() && !s.resultPrefixes[s.valueAfter(r).digest()]: // no Get saw it
		case choice < 0 || s.priority(i) < s.priority(choice):
			choice = i
		}
	}
	return choice, due, cost
}

// push appends a call to the order, and unlinks it from the remaining calls.
func (s *ordering) push(i int) {
	s.path = append(s.path, move{i, s.val})
	s.pathHash ^= hashCall(i)
	s.lastFailed = -1
	s.next[s.prev[i]], s.prev[s.next[i]] = s.next[i], s.prev[i]
	s.val = s.valueAfter(s.calls[i].r)
}

// hashCall returns the part of pathHash for a call. The parts are combined by XOR, so their order does not matter.
func hashCall(i int) uint64 { return finishHash(mixHash(rootChain, uint64(i))) }

// valueAfter returns the value that an operation would leave.
func (s *ordering) valueAfter(r *historyOp) (v valueHash) {
	if !r.replaces() {
		v = s.val
	}
	if !r.reads() {
		v.writeString(r.value)
	}
	return v
}

// pop undoes the last push.
func (s *ordering) pop() {
	m := s.path[len(s.path)-1]
	s.path = s.path[:len(s.path)-1]
	s.pathHash ^= hashCall(m.call)
	s.lastFailed = m.call
	s.val = m.before
	s.next[s.prev[m.call]], s.prev[s.next[m.call]] = int32(m.call), int32(m.call)
}
