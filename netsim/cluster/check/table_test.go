package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestClonesOfATableBehaveLikeCopies(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	tables, models := make([]table[int], 4), make([][]int, 4)
	for round := range 1000 {
		k, from := random.IntN(4), random.IntN(4)
		switch n := len(models[k]); random.IntN(6) {
		case 0:
			tables[k], models[k] = tableClone(&tables[from]), slices.Clone(models[from])
		case 1:
			n = random.IntN(n + 1)
			tableTruncate(&tables[k], n)
			models[k] = models[k][:n]
		case 2:
			if i := random.IntN(n + 1); i < n {
				tableSet(&tables[k], i, -round)
				models[k][i] = -round
			}
		default:
			for i := range random.IntN(4 * chunkLen) {
				tableAdd(&tables[k], round<<10+i)
				models[k] = append(models[k], round<<10+i)
			}
		}
		for i, want := range models[from] {
			if got := tableGet(&tables[from], i); got != want {
				t.Fatalf("round %d, table %d: element %d is %d, want %d as in a slice with the same edits", round, from, i, got, want)
			}
		}
	}
}

// TestASharedChunkIsCopiedBeforeItIsWritten shares chunks between two tables, and then
// changes one of them.
func TestASharedChunkIsCopiedBeforeItIsWritten(t *testing.T) {
	var a, b table[uint64]
	for i := range uint64(3 * chunkLen) {
		tableAdd(&a, i)
		tableAdd(&b, i)
	}
	tableSet(&b, chunkLen, 7)
	for k := range 3 {
		tableShareChunk(&b, k, &a, k)
	}
	for k, want := range []bool{true, false, true} {
		expect.Equal(t, fmt.Sprintf("chunk %d is shared between two tables that differ only in chunk 1", k), chunkArray(&b.chunks[k]) == chunkArray(&a.chunks[k]), want)
	}
	tableTruncate(&b, 10)
	for range 2 * chunkLen {
		tableAdd(&b, 1000)
	}
	for i := range a.n {
		if tableGet(&a, i) != uint64(i) {
			t.Fatalf("after rewriting one table, element %d of the other became %d, want %d", i, tableGet(&a, i), i)
		}
		want := uint64(1000)
		if i < 10 {
			want = uint64(i)
		}
		if i < b.n && tableGet(&b, i) != want {
			t.Fatalf("element %d of the rewritten table is %d, want %d", i, tableGet(&b, i), want)
		}
	}
}

// TestMemoryOfACloneIsNotReused: a table reuses a chunk that it replaced by another
// table's. It must not do so while a clone still reads the chunk.
func TestMemoryOfACloneIsNotReused(t *testing.T) {
	var a, b table[uint64]
	for i := range uint64(3 * chunkLen) {
		tableAdd(&a, i)
		tableAdd(&b, i)
	}
	c := tableClone(&b)
	for k := range 3 {
		tableShareChunk(&b, k, &a, k)
		for range chunkLen {
			tableAdd(&b, 999)
		}
	}
	for i := range c.n {
		if got := tableGet(&c, i); got != uint64(i) {
			t.Fatalf("after the original replaced its chunks and grew, element %d of the clone is %d, want %d", i, got, i)
		}
	}
}
