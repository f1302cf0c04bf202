package cli

import (
	"sync"

	"raftarium/netsim/cluster/hunt"
)

// Several workers try the seeds of a hunt at once. Their results are handled in the order of the seeds, so
// that the output does not depend on the number of workers. A position counts the seeds of the shard from 0.

// seedQueue hands out the positions from next up to end.
type seedQueue struct {
	mu        sync.Mutex
	next, end uint64
}

// take returns the next position, or false if none is left.
func (q *seedQueue) take() (position uint64, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.next >= q.end {
		return 0, false
	}
	q.next++
	return q.next - 1, true
}

// endBefore withdraws a position and all later ones.
func (q *seedQueue) endBefore(position uint64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.end = min(q.end, position)
}

// seedOutcome is a worker's result for one seed.
type seedOutcome struct {
	position uint64
	trial    hunt.Trial
	err      error
}

// outcomeOrder holds outcomes back until those of all earlier seeds are handled.
type outcomeOrder struct {
	next    uint64                 // the position whose outcome is handled next
	early   map[uint64]seedOutcome // by position
	stopped bool                   // a failure or an error has ended the hunt
}
