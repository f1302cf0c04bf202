package server

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestAWindowKeepsExactlyTheAwaitedResults(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 0))
		var s session
		executed := map[uint64]bool{}
		for range 20 {
			seq := 1 + r.Uint64N(30)
			s.recordInWindow(table.Without(nil), &decodedCommand{seq: seq, lowest: r.Uint64N(seq)}, savedResult{seq: seq})
			executed[seq] = true

			var want []savedResult
			for n := s.lowest; n < s.last.seq; n++ {
				if executed[n] {
					want = append(want, savedResult{seq: n})
				}
			}
			if !slices.Equal(s.kept, want) {
				t.Fatalf("seed %d: the window keeps %v, want %v", seed, s.kept, want)
			}
		}
	}
}
