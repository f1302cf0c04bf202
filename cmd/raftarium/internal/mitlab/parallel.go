package mitlab

import (
	"context"
	"iter"
	"sync"
)

// lookAhead is how many results per job may queue up behind an earlier, slower call.
const lookAhead = 16

// parallelInOrder calls work for 0 to count-1, running up to jobs calls at once, and yields the results in order. If
// call 1 finishes before call 0, call 2 starts immediately, but result 1 waits for result 0.
//
// The sequence ends early if ctx is cancelled. When the caller leaves its loop, the running calls are cancelled and
// waited for.
func parallelInOrder[T any](ctx context.Context, count, jobs int, work func(context.Context, int) T) iter.Seq2[int, T] {
	return func(yield func(int, T) bool) {
		ctx, cancel := context.WithCancel(ctx)
		var goroutines sync.WaitGroup
		defer goroutines.Wait()
		defer cancel()

		running := make(chan struct{}, jobs)         // semaphore
		results := make(chan chan T, lookAhead*jobs) // one result channel per call, in order
		goroutines.Go(func() {
			defer close(results)
			for number := 0; number < count && ctx.Err() == nil; number++ {
				running <- struct{}{}
				result := make(chan T, 1)
				goroutines.Go(func() {
					result <- work(ctx, number)
					<-running
				})
				select {
				case results <- result:
				case <-ctx.Done():
				}
			}
		})

		number := 0
		for result := range results {
			if !yield(number, <-result) {
				return
			}
			number++
		}
	}
}
