package mitlab

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/internal/testutil/expect"
)

func TestResultsComeInOrderAndNoCallOutlastsTheLoop(t *testing.T) {
	for seed := range uint64(50) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 0))
				delays := random.Perm(100)
				jobs := 1 + random.IntN(4)
				wanted := 1 + random.IntN(len(delays))
				var running atomic.Int64
				work := func(_ context.Context, number int) int {
					if got := running.Add(1); got > int64(jobs) {
						t.Errorf("got %d calls at once, want at most one for each of %d jobs", got, jobs)
					}
					defer running.Add(-1)
					time.Sleep(time.Duration(delays[number]))
					return delays[number]
				}

				var got []int
				for number, result := range parallelInOrder(t.Context(), len(delays), jobs, work) {
					got = append(got, result)
					if number+1 == wanted {
						break
					}
				}
				expect.DeepEqual(t, fmt.Sprintf("the first %d results with %d jobs", wanted, jobs), got, delays[:wanted])
				expect.Equal(t, "calls still running after the loop", running.Load(), 0)
			})
		})
	}
}
