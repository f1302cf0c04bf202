package netsim

// queue is a priority queue of future events. It orders them by time, and those with equal times in the order
// in which they were added. Every event of a run passes through it, so it is built for speed:
//
//   - The items stay in place in a slab, and only references of 16 bytes are sorted. Once the slab is large
//     enough, the queue allocates no more memory.
//   - Many events are added in the order of their times, such as messages over links with one latency. They
//     need no sorting, so they wait in first-in, first-out lanes. All others are in a 4-ary heap.
//
// The next event is the earliest of four references: the first of the heap, and the first of each lane.
//
// To add an event, call allocate, fill in the item, and call enter. To take one, call least and pop, read
// the item, and call release.
type queue struct {
	first [1 + lanes]ref // first reference of the heap and of each lane, or lastRef if empty
	from  int            // the position in first of the earliest reference: see least
	heap  []ref          // followed by heapPadding references equal to lastRef
	lanes [lanes]lane
	slab  []item
	free  []uint32 // the unused positions of slab
	seq   uint64   // the number of items that have entered
}

// The lanes. A message that is too early for the first of its lanes may still fit the second.
const (
	writeLane = iota
	firstMessageLane
	secondMessageLane
	lanes // their number; with the heap, they must be four for leastOf
)

// lane is a list of references in increasing order.
type lane struct {
	refs []ref
	head int  // position of the first reference in use
	last Time // time of the last reference, 0 if there is none
}

// heapPadding is the number of lastRef references at the end of the heap, so that popHeap
// always finds four children to compare.
const heapPadding = 4

// lastRef is a sentinel that sorts after all other references.
var lastRef = ref{never, 1<<64 - 1}

func newQueue() queue {
	return queue{first: [1 + lanes]ref{lastRef, lastRef, lastRef, lastRef}, heap: []ref{lastRef, lastRef, lastRef, lastRef}}
}

// len returns the number of items in the queue, including those that were removed early.
func (q *queue) len() int {
	n := len(q.heap) - heapPadding
	for i := range q.lanes {
		n += len(q.lanes[i].refs) - q.lanes[i].head
	}
	return n
}

// ref is a reference to an item. tail contains the sequence number, and in the lowest
// indexBits bits the item's position in the slab. Sequence numbers are unique, so
// comparing two tails compares these numbers.
type ref struct {
	at   Time
	tail uint64
}

// indexBits limits the pending items to about 16 million. It leaves 2^40 sequence
// numbers.
const indexBits = 24

// less reports whether a sorts before b.
func (a ref) less(b ref) bool {
	if a.at != b.at {
		return a.at < b.at
	}
	return a.tail < b.tail
}

// isEnd reports whether a is lastRef, which refers to no item.
func (a *ref) isEnd() bool { return a.tail == lastRef.tail }

// allocate returns a free item and its position. The item is zero except for the fields that
// [queue.release] does not clear. The pointer is valid until the next call.
func (q *queue) allocate() (uint32, *item) {
	if n := len(q.free); n > 0 {
		i := q.free[n-1]
		q.free = q.free[:n-1]
		return i, &q.slab[i]
	}
	q.slab = append(q.slab, item{})
	i := uint32(len(q.slab) - 1)
	return i, &q.slab[i]
}

// enter adds the item at position i to the order.
func (q *queue) enter(i uint32, it *item) {
	it.live = true
	q.seq++
	r := ref{it.at, q.seq<<indexBits | uint64(i)}
	switch {
	case it.kind == Delivery && r.at >= q.lanes[firstMessageLane].last:
		q.addToLane(firstMessageLane, r)
	case it.kind == Delivery && r.at >= q.lanes[secondMessageLane].last:
		q.addToLane(secondMessageLane, r)
	case it.kind == Written && r.at >= q.lanes[writeLane].last:
		q.addToLane(writeLane, r)
	default:
		q.addToHeap(r)
	}
}

// push adds a copy of an item.
func (q *queue) push(it item) {
	i, stored := q.allocate()
	*stored = it
	q.enter(i, stored)
}

// remove takes the item at a position out of the order, and returns it. Its reference stays in the
// queue, and leads to an item that is no longer live.
func (q *queue) remove(i uint32) item {
	it := q.slab[i]
	q.slab[i].live = false
	q.slab[i].payload = nil
	return it
}

// lose replaces the message at a position of the slab by its loss at a time.
func (q *queue) lose(position uint32, why Loss, at Time) {
	it := q.remove(position)
	it.loseAt(at, why)
	q.push(it)
}

// findMessage returns the position of the message with this number, if it can still arrive.
func (q *queue) findMessage(number EventID) (position uint32, found bool) {
	for i := range q.slab {
		if it := &q.slab[i]; it.willArrive() && it.number == number {
			return uint32(i), true
		}
	}
	return 0, false
}

// addToLane appends a reference to a lane. It must not sort before the last one.
func (q *queue) addToLane(k int, r ref) {
	l := &q.lanes[k]
	if len(l.refs) == 0 {
		q.first[1+k] = r
	} else if len(l.refs) == cap(l.refs) && l.head > len(l.refs)/2 {
		// More than half of the full lane is popped, so reuse that memory instead of growing.
		l.refs = l.refs[:copy(l.refs, l.refs[l.head:])]
		l.head = 0
	}
	l.refs = append(l.refs, r)
	l.last = r.at
}

// addToHeap adds a reference to the heap. It starts at the end, and moves up past all later parents.
func (q *queue) addToHeap(r ref) {
	q.heap = append(q.heap, lastRef)
	h := q.heap
	i := len(h) - heapPadding - 1
	for i > 0 {
		parent := (i - 1) / 4
		if !r.less(h[parent]) {
			break
		}
		h[i] = h[parent]
		i = parent
	}
	h[i] = r
	q.first[0] = h[0]
}

// least returns the earliest reference, or lastRef if the queue is empty. It remembers its place for pop.
func (q *queue) least() *ref {
	q.from = leastOf(&q.first)
	return &q.first[q.from]
}

// position returns the item's position in the slab.
func (a *ref) position() uint32 { return uint32(a.tail & (1<<indexBits - 1)) }

// pop removes the reference that least returned last. Its item stays readable until
// release.
func (q *queue) pop() {
	if q.from == 0 {
		q.popHeap()
		return
	}
	l := &q.lanes[q.from-1]
	l.head++
	if l.head < len(l.refs) {
		q.first[q.from] = l.refs[l.head]
		return
	}
	l.refs = l.refs[:0]
	l.head = 0
	l.last = 0
	q.first[q.from] = lastRef
}

// takeUntil removes the items that are due by t, and returns the live ones in order.
func (q *queue) takeUntil(t Time) []item {
	var items []item
	for r := q.least(); r.at <= t && *r != lastRef; r = q.least() {
		i := r.position()
		if q.slab[i].live {
			items = append(items, q.slab[i])
		}
		q.pop()
		q.release(i)
	}
	return items
}

// popHeap removes the first reference of the heap. The last one takes its place, and moves down past all
// earlier children. The children of position i are at 4*i+1 to 4*i+4.
func (q *queue) popHeap() {
	h := q.heap
	remaining := len(h) - heapPadding - 1
	last := h[remaining]
	h[remaining] = lastRef
	q.heap = h[:remaining+heapPadding]

	i := 0
	for firstChild := 1; firstChild < remaining; firstChild = 4*i + 1 {
		children := (*[4]ref)(h[firstChild:])
		earliest := leastOf(children)
		if children[earliest].before(&last) == 0 {
			break
		}
		h[i] = children[earliest]
		i = firstChild + earliest
	}
	if remaining > 0 {
		h[i] = last
	}
	q.first[0] = h[0]
}

// leastOf returns the position of the earliest of four references. It has no branches. A
// processor could not predict them, and WebAssembly code from the Go compiler uses a jump
// table for each.
func leastOf(four *[4]ref) int {
	left := four[1].before(&four[0])      // the earlier one of 0 and 1
	right := 2 | four[3].before(&four[2]) // the earlier one of 2 and 3

	// The mask has all bits if right is earlier, and otherwise none. "&3" spares the bounds checks.
	mask := -four[right&3].before(&four[left&3])
	return int(left ^ (left^right)&mask)
}

// before is less without a branch: it returns 1 if a sorts before b, and 0 otherwise. Adding 1 to the time
// of b turns "<" into "<=", which is right if a has the lower tail. Times are never negative, so the
// unsigned sum cannot overflow.
func (a *ref) before(b *ref) uint64 {
	return oneIf(uint64(a.at) < uint64(b.at)+oneIf(a.tail < b.tail))
}

// oneIf returns 1 for true, and 0 for false.
func oneIf(v bool) uint64 {
	if v {
		return 1
	}
	return 0
}

// release frees an item. It clears only the fields that no event but a message sets. All
// other fields are set by each new event that uses them.
func (q *queue) release(i uint32) {
	it := &q.slab[i]
	it.live = false
	it.peer = 0
	it.digest = 0
	it.payload = nil
	q.free = append(q.free, i)
}

func (q *queue) clone() queue {
	c := *q
	c.heap = append([]ref(nil), q.heap...)
	c.slab = append([]item(nil), q.slab...)
	c.free = append([]uint32(nil), q.free...)
	for i := range c.lanes {
		l := &c.lanes[i]
		l.refs = append([]ref(nil), l.refs[l.head:]...)
		l.head = 0
	}
	return c
}
