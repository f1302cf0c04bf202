package netsim

// queue is a priority queue of pending events, ordered by time and then by insertion order. Every event passes through
// it, so it's built for speed:
//
//   - Items stay put in a slab, and only 16-byte references are sorted. Once the slab is large enough, the queue stops
//     allocating.
//   - Many events are added in time order, such as messages on fixed-latency links. These need no sorting and go into
//     FIFO lanes. The rest go into a 4-ary heap.
//
// The next event is the earliest of four candidates: the top of the heap and the head of each lane.
//
// To add an event, call allocate, fill in the item, and call schedule. To take one, call peek and pop, read the item,
// and call release.
type queue struct {
	heads  [1 + numLanes]ref // the front of the heap and of each lane, or sentinel if empty
	peeked int               // index in heads of the last result of peek
	heap   []ref             // ends with heapPadding sentinels
	lanes  [numLanes]lane
	slab   []item
	free   []uint32 // unused slab indexes
	seq    uint64   // number of items ever scheduled
}

// The FIFO lanes. A message that would be out of order in the first message lane may still fit the second.
const (
	writeLane = iota
	firstMessageLane
	secondMessageLane
	numLanes // must be 3, because indexOfEarliest compares four heads
)

// lane is a FIFO queue of references that were added in sorted order.
type lane struct {
	refs []ref
	head int  // index of the first unpopped reference
	last Time // time of the last reference, 0 if there is none
}

// heapPadding is the number of sentinels at the end of the heap. They ensure that popHeap always has four children to
// compare.
const heapPadding = 4

// sentinel sorts after all real references.
var sentinel = ref{never, 1<<64 - 1}

func newQueue() queue {
	return queue{heads: [1 + numLanes]ref{sentinel, sentinel, sentinel, sentinel}, heap: []ref{sentinel, sentinel, sentinel, sentinel}}
}

// len returns the number of queued items, including tombstones left by remove.
func (q *queue) len() int {
	n := len(q.heap) - heapPadding
	for i := range q.lanes {
		n += len(q.lanes[i].refs) - q.lanes[i].head
	}
	return n
}

// ref is a sortable reference to an item. tail packs the sequence number into its high bits and the slab index into its
// low indexBits bits. Sequence numbers are unique, so comparing tails gives insertion order.
type ref struct {
	at   Time
	tail uint64
}

// indexBits allows about 16 million pending items, and leaves 40 bits for sequence numbers.
const indexBits = 24

func (a ref) less(b ref) bool {
	if a.at != b.at {
		return a.at < b.at
	}
	return a.tail < b.tail
}

func (a *ref) isSentinel() bool { return a.tail == sentinel.tail }

// allocate returns a free item and its slab index. Fields that [queue.release] doesn't clear may hold stale values. The
// pointer is valid until the next call.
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

// schedule enqueues the allocated item at slab index i.
func (q *queue) schedule(i uint32, it *item) {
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

// push enqueues a copy of the item.
func (q *queue) push(it item) {
	i, stored := q.allocate()
	*stored = it
	q.schedule(i, stored)
}

// remove cancels the item at slab index i, and returns a copy. The original stays in the queue as a tombstone.
func (q *queue) remove(i uint32) item {
	it := q.slab[i]
	q.slab[i].live = false
	q.slab[i].payload = nil
	return it
}

// lose replaces a queued message with a Lost event at the given time.
func (q *queue) lose(slabIndex uint32, why Loss, at Time) {
	it := q.remove(slabIndex)
	it.loseAt(at, why)
	q.push(it)
}

// findMessage returns the slab index of the message with this number, if it can still arrive.
func (q *queue) findMessage(number EventID) (slabIndex uint32, found bool) {
	for i := range q.slab {
		if it := &q.slab[i]; it.willArrive() && it.number == number {
			return uint32(i), true
		}
	}
	return 0, false
}

// addToLane appends r to lane k. It must not sort before the lane's last reference.
func (q *queue) addToLane(k int, r ref) {
	l := &q.lanes[k]
	if len(l.refs) == 0 {
		q.heads[1+k] = r
	} else if len(l.refs) == cap(l.refs) && l.head > len(l.refs)/2 {
		// The slice is full but mostly popped, so compact it instead of growing.
		l.refs = l.refs[:copy(l.refs, l.refs[l.head:])]
		l.head = 0
	}
	l.refs = append(l.refs, r)
	l.last = r.at
}

// addToHeap appends r to the heap and sifts it up.
func (q *queue) addToHeap(r ref) {
	q.heap = append(q.heap, sentinel)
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
	q.heads[0] = h[0]
}

// peek returns the earliest reference, or sentinel if the queue is empty, and remembers it for pop.
func (q *queue) peek() *ref {
	q.peeked = indexOfEarliest(&q.heads)
	return &q.heads[q.peeked]
}

func (a *ref) slabIndex() uint32 { return uint32(a.tail & (1<<indexBits - 1)) }

// pop removes the reference that peek last returned. Its item stays readable until release.
func (q *queue) pop() {
	if q.peeked == 0 {
		q.popHeap()
		return
	}
	l := &q.lanes[q.peeked-1]
	l.head++
	if l.head < len(l.refs) {
		q.heads[q.peeked] = l.refs[l.head]
		return
	}
	l.refs = l.refs[:0]
	l.head = 0
	l.last = 0
	q.heads[q.peeked] = sentinel
}

// takeUntil removes the items that are due by t, and returns the live ones in order.
func (q *queue) takeUntil(t Time) []item {
	var items []item
	for r := q.peek(); r.at <= t && *r != sentinel; r = q.peek() {
		i := r.slabIndex()
		if q.slab[i].live {
			items = append(items, q.slab[i])
		}
		q.pop()
		q.release(i)
	}
	return items
}

// popHeap replaces the heap's root with its last element, and sifts that down. The children of index i are at 4*i+1 to
// 4*i+4.
func (q *queue) popHeap() {
	h := q.heap
	remaining := len(h) - heapPadding - 1
	last := h[remaining]
	h[remaining] = sentinel
	q.heap = h[:remaining+heapPadding]

	i := 0
	for firstChild := 1; firstChild < remaining; firstChild = 4*i + 1 {
		children := (*[4]ref)(h[firstChild:])
		earliest := indexOfEarliest(children)
		if children[earliest].before(&last) == 0 {
			break
		}
		h[i] = children[earliest]
		i = firstChild + earliest
	}
	if remaining > 0 {
		h[i] = last
	}
	q.heads[0] = h[0]
}

// indexOfEarliest returns the index of the earliest of four references. It's branchless, because the branches would be
// unpredictable, and Go's WebAssembly output goes through a jump table for each one.
func indexOfEarliest(four *[4]ref) int {
	left := four[1].before(&four[0])      // the earlier of 0 and 1
	right := 2 | four[3].before(&four[2]) // the earlier of 2 and 3

	// mask is all ones if right is earlier, and zero otherwise. "&3" eliminates the bounds checks.
	mask := -four[right&3].before(&four[left&3])
	return int(left ^ (left^right)&mask)
}

// before is a branchless version of less: it returns 1 if a sorts before b, and 0 otherwise. If a has the lower tail,
// adding 1 to b's time turns "<" into "<=". Times are never negative, so the unsigned sum can't overflow.
func (a *ref) before(b *ref) uint64 {
	return oneIf(uint64(a.at) < uint64(b.at)+oneIf(a.tail < b.tail))
}

func oneIf(v bool) uint64 {
	if v {
		return 1
	}
	return 0
}

// release returns an item to the free list. It clears just the message fields that timers and writes would otherwise
// inherit. Each new event sets the other fields that it uses.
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
