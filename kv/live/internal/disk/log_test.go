//go:build !js

package disk

import (
	"bytes"
	"math/rand/v2"
	"testing"
)

func TestTheSlicesOfAnArenaDoNotOverlap(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	a := arena{buffer: make([]byte, 100)}
	for round := range 100 {
		a.reset()
		var taken [][]byte
		for i := range byte(10) {
			size := r.IntN(30)
			excess := r.IntN(2)
			taken = append(taken, append(a.take(size), bytes.Repeat([]byte{i}, size+excess)...))
		}
		for i, b := range taken {
			if bytes.Count(b, []byte{byte(i)}) != len(b) {
				t.Fatalf("round %d: slice %d is %v, want only its own byte %d; another slice overwrote it", round, i, b, i)
			}
		}
	}
}
