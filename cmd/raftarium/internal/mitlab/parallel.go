package mitlab

import (
	"context"
	"iter"
	"sync"
)

// lookAhead limits the results that wait for an earlier, slower call, for each job.
const lookAhead = 16

// inOrder calls work for the numbers 0 to count-1, with at most jobs calls at once, and yields each number with its
// result in ascending order. If call 1 finishes before call 0, call 2 starts at once, but result 1 waits for result 0.
//
// The sequence ends early if ctx is canceled. When the caller leaves its loop, inOrder cancels the context of the
// running calls, and waits for them.
func inOrder[T any](ctx context.Context, count, jobs int, work func(context.Context, int) T) iter.Seq2[int, T] {
	return func(yield func(int, T) bool) {
		ctx, cancel := context.WithCancel(ctx)
		var goroutines sync.WaitGroup
		defer goroutines.Wait()
		defer cancel()

		running := make(chan struct{}, jobs)         // has an element for each running call
		results := make(chan chan T, lookAhead*jobs) // has a channel for each call, which gets its one result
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
