package check

import "raftarium/kv"

// noCall is the call index that means "none".
const noCall = -1

// partialOrder is a prefix of a linearization, and chooses which operation to try next.
//
// Writes are always tried in priority order, so lastFailed is enough to know which have been tried: after push(A) and
// pop, choose offers only writes that rank after A.
type partialOrder struct {
	calls         []Call // in invocation order
	observed      observedValues
	hasFailedSwap bool // calls includes a CompareAndSwap that returned without swapping

	// Only push and pop change these. Each call that needs a place is in path or in remaining.
	path       []move
	remaining  callList
	val        orderValue // the value after path
	pathHash   uint64     // hash of the set of calls in path
	lastFailed int        // the call most recently popped from the end of path, or noCall
}

// orderValue is the key's value at some point in an order.
type orderValue struct {
	valueHash
	texts textRange // see observedValues
}

// move is an operation in a partial order, with the value before it.
type move struct {
	call   int
	before orderValue
}

// push appends a call to the order, and unlinks it from the remaining calls.
func (s *partialOrder) push(i int) {
	s.path = append(s.path, move{i, s.val})
	s.pathHash ^= hashCall(i)
	s.lastFailed = noCall
	s.remaining.remove(i)
	s.val = s.valueAfter(s.calls[i].r)
}

// pop undoes the last push, and returns its call.
func (s *partialOrder) pop() *Call {
	m := s.path[len(s.path)-1]
	s.path = s.path[:len(s.path)-1]
	s.pathHash ^= hashCall(m.call)
	s.lastFailed = m.call
	s.val = m.before
	s.remaining.restore(m.call)
	return &s.calls[m.call]
}

// hashCall returns a call's contribution to pathHash. Contributions are XORed, so order doesn't matter.
func hashCall(i int) uint64 { return finishHash(mixHash(rootChain, uint64(i))) }

// state returns a hash of the set of calls in path, and of the value if it's observed. Equal states have the same
// continuations.
func (s *partialOrder) state() uint64 {
	if s.isUnobserved(s.val) {
		return mixHash(s.pathHash, rootChain)
	}
	return mixHash(s.pathHash, s.val.digest().hash)
}

func (s *partialOrder) isUnobserved(v orderValue) bool { return s.observed.isUnobserved(v.texts) }

// valueAfter returns what the value would be if r came next.
func (s *partialOrder) valueAfter(r *historyOp) orderValue {
	v := s.val
	if r.isRead() {
		return v
	}
	if r.overwrites() {
		v = orderValue{texts: s.observed.all()}
	}
	v.texts = s.observed.narrow(v.texts, v.n, r.value)
	v.writeString(r.value)
	return v
}

// isInevitablyUnobserved reports whether the value stays unobserved until write w has taken effect, in every
// continuation of the order. That is so if it's unobserved now, and w returned before any remaining Put of an observed
// value began. No other write can make the value observed again.
//
// Any valid continuation then stays valid if w is moved to its front, because only unobserved values change. So if the
// search fails with w next, it needn't try other writes. This spares it the 2^n subsets of n concurrent Appends.
func (s *partialOrder) isInevitablyUnobserved(w *historyOp) bool {
	if !s.isUnobserved(s.val) || w.pending() {
		return false
	}
	head := s.remaining.head()
	for i := s.remaining.after(head); i != head && s.calls[i].r.call < w.ret; i = s.remaining.after(i) {
		if r := s.calls[i].r; r.kind == kv.Put && !s.isUnobserved(s.valueAfter(r)) {
			return false
		}
	}
	return true
}

// choose returns the operation to try next, and the earliest-returning operation that it examined (due). Either may be
// noCall. It greedily takes any read that matches the current value: reads change nothing, so postponing one can't
// help.
func (s *partialOrder) choose() (choice, due, cost int) {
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

		if r.isRead() && s.readFits(r, value) {
			return i, due, cost
		}
		isPreferred := choice == noCall || s.priority(i) < s.priority(choice)
		if !r.isRead() && isPreferred && s.mayTryWrite(i) {
			choice = i
		}
		cost++
	}
	return choice, due, cost
}

// priority ranks writes, lowest first: applied writes in log order, then other completed writes, then pending ones.
func (s *partialOrder) priority(i int) uint64 {
	r := s.calls[i].r
	switch {
	case r.applied():
		return r.appliedTick
	case r.pending():
		return 1<<63 + r.call
	}
	return 1<<62 + r.call
}

// readFits reports whether the current value, with the given digest, explains a Get or a failed CompareAndSwap.
func (s *partialOrder) readFits(r *historyOp, value digest) bool {
	if r.kind == kv.Get {
		return r.resultDigest == value
	}
	return !s.val.equals(r.old)
}

// mayTryWrite reports whether write i is worth trying next.
func (s *partialOrder) mayTryWrite(i int) bool {
	r := s.calls[i].r
	comparisonFails := r.kind == kv.CompareAndSwap && !s.val.equals(r.old)
	triedBefore := s.lastFailed != noCall && s.priority(i) <= s.priority(s.lastFailed)
	if comparisonFails || triedBefore {
		return false
	}

	// A pending write need never take effect. If it leaves an unobserved value, no Get or successful CompareAndSwap can
	// follow before the next Put, so the order is just as valid without it. Only a failed CompareAndSwap could need it.
	isNeedless := r.pending() && !s.hasFailedSwap && s.isUnobserved(s.valueAfter(r))
	return !isNeedless
}

// callList is a circular, doubly linked list of call indexes in increasing order. The last element is a sentinel head.
// Removed elements keep their links, so restore can undo the latest removal.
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
