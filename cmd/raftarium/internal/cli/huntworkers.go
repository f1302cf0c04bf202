package cli

import (
	"context"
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

// startWorkers starts trying the seeds of a queue. The channel is closed when all workers have ended.
func (t *tracker) startWorkers(ctx context.Context, p Program, queue *seedQueue) <-chan seedOutcome {
	outcomes := make(chan seedOutcome)
	var workers sync.WaitGroup
	for range min(uint64(t.o.jobs), t.size()) { // more workers would be idle
		workers.Go(func() { t.work(ctx, p, queue, outcomes) })
	}
	go func() {
		workers.Wait()
		close(outcomes)
	}()
	return outcomes
}

// work tries seeds until the queue is empty or ctx ends.
func (t *tracker) work(ctx context.Context, p Program, queue *seedQueue, outcomes chan<- seedOutcome) {
	for ctx.Err() == nil {
		position, ok := queue.take()
		if !ok {
			return
		}
		trial, err := await(ctx, func() (hunt.Trial, error) { return hunt.Try(p.Code, t.h, t.seed(position)) })
		if err == errInterrupted {
			return
		}

		failed := err != nil || trial.Failed()
		if failed && !t.o.keepGoing {
			queue.endBefore(position + 1) // earlier seeds are still needed, because one of them may fail too
		}
		outcomes <- seedOutcome{position, trial, err}
	}
}

// outcomeOrder holds outcomes back until those of all earlier seeds are handled.
type outcomeOrder struct {
	next    uint64                 // the position whose outcome is handled next
	early   map[uint64]seedOutcome // by position
	stopped bool                   // a failure or an error has ended the hunt
}

// takeInOrder accepts an outcome, and handles all outcomes whose turn has come.
func (t *tracker) takeInOrder(arrived seedOutcome, order *outcomeOrder, queue *seedQueue) (err error) {
	order.early[arrived.position] = arrived
	for !order.stopped {
		out, ok := order.early[order.next]
		if !ok {
			return nil
		}
		delete(order.early, order.next)
		order.next++

		err = out.err
		if err == nil {
			err = t.take(&out.trial)
		}
		endsHunt := out.trial.Failed() && !t.o.keepGoing
		if err != nil || endsHunt {
			order.stopped = true
			queue.endBefore(order.next)
		}
	}
	return err
}
