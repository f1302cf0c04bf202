package server

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
)

func TestAWindowKeepsExactlyTheAwaitedResults(t *testing.T) {
	for seed := range uint64(200) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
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
					t.Fatalf("after operation %d, the results kept from number %d to below %d:\n got %+v\nwant %+v", seq, s.lowest, s.last.seq, s.kept, want)
				}
			}
		})
	}
}

func TestEachOperationOfAWindowStartsOnce(t *testing.T) {
	pending := from(1, command(1, 2, get("x")))
	for name, other := range map[string]kv.Command{
		"an earlier operation":            from(1, command(1, 1, get("x"))),
		"a later operation":               from(2, command(1, 3, get("x"))),
		"another client's equal number":   from(1, command(2, 2, get("x"))),
		"another client's higher numbers": from(5, command(2, 5, get("x"))),
	} {
		for _, by := range []kv.Reads{kv.ReadsByLog, kv.ReadsByIndex} {
			t.Run(fmt.Sprintf("%s, reads by %v", name, by), func(t *testing.T) {
				r := readingRig(t, by)
				var started []int
				for _, c := range []kv.Command{pending, other, pending} {
					out := r.request(c)
					started = append(started, len(out.Proposals)+len(out.Reads))
				}
				expect.Equal(t, "proposals and reads for the first Get", started[0], 1)
				expect.Equal(t, "proposals and reads for the other Get", started[1], 1)
				expect.Equal(t, "proposals and reads for a retry of the first Get", started[2], 0)
			})
		}
	}
}
