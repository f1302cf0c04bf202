package core_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/raft"
)

func TestClustersStaySafeAndRecoverUnderChaos(t *testing.T) {
	for _, size := range []int{1, 2, 3, 4, 5, 7} {
		t.Run(fmt.Sprint(size, " servers"), func(t *testing.T) {
			for seed := range uint64(slow.Count(8, 40)) {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
					b := newBenchWith(t, size, int(seed%3))
					r := rand.New(rand.NewPCG(seed, uint64(size)))
					for round := 0; round < 4; round++ {
						b.chaos(r, 800)
						if b.violation == nil && !b.heal() {
							b.fail("progress: no new command commits on all servers after healing")
						}
					}
					checkAnswers(b)
					if b.violation == nil && len(b.applied) < 4 {
						t.Fatalf("%d entries were applied, want at least one for each of the 4 healings", len(b.applied))
					}
				})
			}
		})
	}
}

// checkAnswers checks that each proposal has one immediate answer, and after an
// acceptance at most one Lost.
func checkAnswers(b *bench) {
	for h := raft.Handle(1); h <= b.handle; h++ {
		a := b.answers[h]
		ok := len(a) == 1 && a[0].Outcome != raft.Lost ||
			len(a) == 2 && a[0].Outcome == raft.Accepted && a[1].Outcome == raft.Lost
		if !ok {
			b.fail("proposal %d has the outcomes %v, want one that isn't lost, or accepted and then lost", h, b.outcomes(h))
		}
	}
	for h := otherHandles + 1; h <= b.requests; h++ {
		a := b.answers[h]
		if len(a) > 2 || len(a) == 2 && (a[0].Outcome != raft.Accepted || a[1].Outcome != raft.Done && a[1].Outcome != raft.Lost) {
			b.fail("read, change or transfer %d has the outcomes %v, want at most one, or accepted and then done or lost", h-otherHandles, b.outcomes(h))
		}
	}
}
