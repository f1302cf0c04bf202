package check

import "raftarium/kv"

// noCall stands for "none" among the indexes of calls.
const noCall = -1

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
	calls []Call // by invocation
	// resultPrefixes, if not nil, has all prefixes of the results of Gets. The search then tries a write
	// without a return only if it produces such a prefix. Otherwise no Get has seen the write, so the
	// order does not need it.
	resultPrefixes map[digest]bool

	// The present attempt, which only push and pop change. Each call that needs a place is in path or in remaining.
	path       []move
	remaining  callList
	val        valueHash // the value after path
	pathHash   uint64    // hash of the set of calls in path
	lastFailed int       // the write that was last tried after path and taken back, or noCall

	failedStates map[uint64]bool // hashes of pathHash and val from which no order can be completed
	steps        int             // the cost so far
	// blocked is the operation at which the most successful attempt has failed, or noCall. No order so far
	// explains the history up to its return.
	blocked int
}

// callList is a circular, doubly linked list of the indexes of calls, in increasing order. Its last element is the
// head, which stands for no call. A removed element keeps its own links, so restore can undo the latest removal.
type callList []struct{ prev, next int32 }

// newCallList returns the list of the indexes from 0 to n-1.
func newCallList(n int) callList {
	l := make(callList, n+1)
	for i := range l {
		next := (i + 1) % len(l)
		l[i].next = int32(next)
		l[next].prev = int32(i)
	}
	return l
}

func (l callList) head() int { return len(l) - 1 }

func (l callList) after(i int) int { return int(l[i].next) }

func (l callList) remove(i int) {
	l[l[i].prev].next = l[i].next
	l[l[i].next].prev = l[i].prev
}

func (l callList) restore(i int) {
	l[l[i].prev].next = int32(i)
	l[l[i].next].prev = int32(i)
}

// move is an operation in a partial order, with the value before it.
type move struct {
	call   int
	before valueHash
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
	return &ordering{
		calls: calls, remaining: remaining, path: make([]move, 0, len(calls)),
		failedStates: map[uint64]bool{}, lastFailed: noCall, blocked: noCall,
	}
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

	state := mixHash(s.pathHash, s.val.digest().hash)
	if choice != noCall && !s.failedStates[state] {
		s.push(choice)
		return "", cost
	}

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
// is No if there is no such write, and otherwise "".
func (s *ordering) backtrack() Answer {
	for len(s.path) > 0 {
		undone := s.pop()
		if undone.Writes() {
			return ""
		}
	}
	return No
}

// choose returns the operation to try next, and as due the one that returns first among those that it has looked at.
// Each is noCall if there is none. If a read fits the present value, choose takes it at once: it changes
// nothing, so a later place cannot be better.
func (s *ordering) choose() (choice, due, cost int) {
	choice, due = noCall, noCall
	cost = 2
	dueReturn := uint64(noReturn)
	value := s.val.digest()

	head := s.remaining.head()
	for i := s.remaining.after(head); i != head; i = s.remaining.after(i) {
		r := s.calls[i].r
		if r.call >= dueReturn {
			break // this call and all later ones must follow due
		}
		if r.ret < dueReturn {
			due, dueReturn = i, r.ret
		}

		if r.reads() && s.readFits(r, value) {
			return i, due, cost
		}
		isPreferred := choice == noCall || s.priority(i) < s.priority(choice)
		if !r.reads() && isPreferred && s.mayTryWrite(i) {
			choice = i
		}
		cost++
	}
	return choice, due, cost
}

// readFits reports whether the present value, with the given digest, explains a Get or a failed CompareAndSwap.
func (s *ordering) readFits(r *historyOp, value digest) bool {
	if r.kind == kv.Get {
		return r.resultDigest == value
	}
	return !s.val.equals(r.old)
}

// mayTryWrite reports whether a write is worth a try after the present path.
func (s *ordering) mayTryWrite(i int) bool {
	r := s.calls[i].r
	comparisonFails := r.kind == kv.CompareAndSwap && !s.val.equals(r.old)
	triedBefore := s.lastFailed != noCall && s.priority(i) <= s.priority(s.lastFailed)
	if comparisonFails || triedBefore {
		return false
	}
	unseen := s.resultPrefixes != nil && r.pending() && !s.resultPrefixes[s.valueAfter(r).digest()]
	return !unseen
}

// push appends a call to the order, and unlinks it from the remaining calls.
func (s *ordering) push(i int) {
	s.path = append(s.path, move{i, s.val})
	s.pathHash ^= hashCall(i)
	s.lastFailed = noCall
	s.remaining.remove(i)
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

// pop undoes the last push, and returns its call.
func (s *ordering) pop() *Call {
	m := s.path[len(s.path)-1]
	s.path = s.path[:len(s.path)-1]
	s.pathHash ^= hashCall(m.call)
	s.lastFailed = m.call
	s.val = m.before
	s.remaining.restore(m.call)
	return &s.calls[m.call]
}
