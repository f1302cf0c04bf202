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
		synctest.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			delays := random.Perm(100)
			jobs := 1 + random.IntN(4)
			wanted := 1 + random.IntN(len(delays))
			var running atomic.Int64
			work := func(_ context.Context, number int) int {
				if got := running.Add(1); got > int64(jobs) {
					t.Errorf("seed %d: got %d calls at once, want at most %d", seed, got, jobs)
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
			expect.DeepEqual(t, fmt.Sprintf("seed %v: results", seed), got, delays[:wanted])
			expect.Equal(t, fmt.Sprintf("seed %v: calls that run after the loop", seed), running.Load(), 0)
		})
	}
}
