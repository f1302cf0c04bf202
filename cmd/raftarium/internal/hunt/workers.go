package hunt

import (
	"sync"

	"raftarium/netsim/cluster/hunt"
)

// A hunt's workers try seeds concurrently, but their results are processed in seed order, so the output doesn't depend
// on the number of workers. Seeds are identified by their 0-based index within the shard.

// seedQueue hands out the seed indexes in [next, end). It is safe for concurrent use.
type seedQueue struct {
	mu        sync.Mutex
	next, end uint64
}

// take returns the next index, or false if none is left.
func (q *seedQueue) take() (index uint64, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.next >= q.end {
		return 0, false
	}
	q.next++
	return q.next - 1, true
}

// truncate removes the given index and all later ones from the queue.
func (q *seedQueue) truncate(index uint64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.end = min(q.end, index)
}

// seedOutcome is a worker's result for one seed.
type seedOutcome struct {
	index uint64
	trial hunt.Trial
	err   error
}

// reorderBuffer holds each outcome back until all earlier seeds have been processed.
type reorderBuffer struct {
	next    uint64                 // the next seed index to process
	pending map[uint64]seedOutcome // keyed by seed index
	stopped bool                   // a failure or an error has ended the hunt
}
