package check

import "raftarium/kv"

// noCall stands for "none" among the indexes of calls.
const noCall = -1

// partialOrder is the beginning of a linearization. It knows which operation a search should try next.
//
// After each path, the search tries the writes by increasing priority. So lastFailed is enough to know which of them
// it has tried: after push(A) and pop, choose offers only the writes that follow A.
type partialOrder struct {
	calls []Call // by invocation
	// resultPrefixes, if not nil, has all prefixes of the results of Gets. A write without a return is then tried
	// only if it produces such a prefix. Otherwise no Get has seen the write, so the order does not need it.
	resultPrefixes map[digest]bool

	// Only push and pop change these. Each call that needs a place is in path or in remaining.
	path       []move
	remaining  callList
	val        valueHash // the value after path
	pathHash   uint64    // hash of the set of calls in path
	lastFailed int       // the call that was last tried after path and taken back, or noCall
}

// move is an operation in a partial order, with the value before it.
type move struct {
	call   int
	before valueHash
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

// hashCall returns the part of pathHash for a call. The parts are combined by XOR, so their order does not matter.
func hashCall(i int) uint64 { return finishHash(mixHash(rootChain, uint64(i))) }

// state returns a hash of the set of calls in path, and of the value. Equal states have the same continuations.
func (s *partialOrder) state() uint64 { return mixHash(s.pathHash, s.val.digest().hash) }

// valueAfter returns the value that an operation would leave.
func (s *partialOrder) valueAfter(r *historyOp) (v valueHash) {
	if !r.replaces() {
		v = s.val
	}
	if !r.reads() {
		v.writeString(r.value)
	}
	return v
}

// choose returns the operation to try next, and as due the one that returns first among those that it has looked at.
// Each is noCall if there is none. If a read fits the present value, choose takes it at once: it changes
// nothing, so a later place cannot be better.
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

// priority returns a lower number for a write that the search tries earlier. Applied writes come first,
// in the order of the log. Other writes with a result follow, and those without one come last.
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

// readFits reports whether the present value, with the given digest, explains a Get or a failed CompareAndSwap.
func (s *partialOrder) readFits(r *historyOp, value digest) bool {
	if r.kind == kv.Get {
		return r.resultDigest == value
	}
	return !s.val.equals(r.old)
}

// mayTryWrite reports whether a write is worth a try after the present path.
func (s *partialOrder) mayTryWrite(i int) bool {
	r := s.calls[i].r
	comparisonFails := r.kind == kv.CompareAndSwap && !s.val.equals(r.old)
	triedBefore := s.lastFailed != noCall && s.priority(i) <= s.priority(s.lastFailed)
	if comparisonFails || triedBefore {
		return false
	}
	unseen := s.resultPrefixes != nil && r.pending() && !s.resultPrefixes[s.valueAfter(r).digest()]
	return !unseen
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
