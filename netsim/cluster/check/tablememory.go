package check

// This file saves allocations and memory for tables, and never changes their contents. It owns the fields spare and
// ahead, whose chunks no table reads.

// maxChunksAhead is the maximum number of chunks in one allocation.
const maxChunksAhead = 16

// allocateChunk returns the memory for a new chunk. A long table allocates several at once.
func allocateChunk[T any](t *table[T]) []T {
	if chunk := t.spare; chunk != nil {
		t.spare = nil
		return chunk
	}
	if len(t.ahead) == 0 {
		t.ahead = make([][chunkLen]T, max(1, min(len(t.chunks)/4, maxChunksAhead)))
	}
	chunk := t.ahead[0][:]
	t.ahead = t.ahead[1:]
	return chunk
}

// share lets chunk k of a table use the memory of chunk ofK of another one, if both are
// full and equal. It keeps the freed memory for a later chunk. It leaves a shared chunk alone, because a
// clone may still read that memory. No table appends to a full chunk, so table.last stays valid.
func share[T comparable](t *table[T], k int, of *table[T], ofK int) {
	own, kept := fullChunk(t, k), fullChunk(of, ofK)
	if own == nil || kept == nil || own.shared {
		return
	}
	isEqualCopy := chunkArray(own) != chunkArray(kept) && *chunkArray(own) == *chunkArray(kept)
	if isEqualCopy {
		t.spare = own.at
		kept.shared = true
		*own = *kept
	}
}

// fullChunk returns chunk k if it is full and not frozen, and otherwise nil.
func fullChunk[T any](t *table[T], k int) *tableChunk[T] {
	if k < len(t.frozen) || (k+1)*chunkLen > t.n {
		return nil
	}
	return &t.chunks[k-len(t.frozen)]
}
