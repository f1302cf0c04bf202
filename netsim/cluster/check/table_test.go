package check

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestClonesOfATableBehaveLikeCopies(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	tables, models := make([]table[int], 4), make([][]int, 4)
	for round := range 1000 {
		k, from := random.IntN(4), random.IntN(4)
		switch n := len(models[k]); random.IntN(6) {
		case 0:
			tables[k], models[k] = tables[from].clone(), slices.Clone(models[from])
		case 1:
			n = random.IntN(n + 1)
			tables[k].truncate(n)
			models[k] = models[k][:n]
		case 2:
			if i := random.IntN(n + 1); i < n {
				tables[k].set(i, -round)
				models[k][i] = -round
			}
		default:
			for i := range random.IntN(4 * chunkLen) {
				tables[k].add(round<<10 + i)
				models[k] = append(models[k], round<<10+i)
			}
		}
		for i, want := range models[from] {
			if got := tables[from].get(i); got != want {
				t.Fatalf("round %d: element %d is %d, want %d", round, i, got, want)
			}
		}
	}
}

// TestASharedChunkIsCopiedBeforeItIsWritten shares chunks between two tables, and then
// changes one of them.
func TestASharedChunkIsCopiedBeforeItIsWritten(t *testing.T) {
	var a, b table[uint64]
	for i := range uint64(3 * chunkLen) {
		a.add(i)
		b.add(i)
	}
	b.set(chunkLen, 7)
	for k := range 3 {
		share(&b, k, &a, k)
	}
	if b.chunks[0].array() != a.chunks[0].array() || b.chunks[1].array() == a.chunks[1].array() || b.chunks[2].array() != a.chunks[2].array() {
		t.Error("chunks that are equal are to be one, and others not")
	}
	b.truncate(10)
	for range 2 * chunkLen {
		b.add(1000)
	}
	for i := range a.n {
		if a.get(i) != uint64(i) {
			t.Fatalf("element %d of the other table became %d", i, a.get(i))
		}
		want := uint64(1000)
		if i < 10 {
			want = uint64(i)
		}
		if i < b.n && b.get(i) != want {
			t.Fatalf("element %d is %d, want %d", i, b.get(i), want)
		}
	}
}

// TestMemoryOfACloneIsNotReused: a table reuses a chunk that it replaced by another
// table's. It must not do so while a clone still reads the chunk.
func TestMemoryOfACloneIsNotReused(t *testing.T) {
	var a, b table[uint64]
	for i := range uint64(3 * chunkLen) {
		a.add(i)
		b.add(i)
	}
	c := b.clone()
	for k := range 3 {
		share(&b, k, &a, k)
		for range chunkLen {
			b.add(999)
		}
	}
	for i := range c.n {
		if got := c.get(i); got != uint64(i) {
			t.Fatalf("element %d of the clone is %d", i, got)
		}
	}
}
