package check

import "slices"

const (
	chunkBits = 7
	chunkLen  = 1 << chunkBits
	// recentChunks is the number of last chunks that a clone expects to be written.
	recentChunks = 3
)

// table is a list that can be cloned quickly, because a clone of the judge must not copy lists that
// grow with the run. The elements are in chunks of chunkLen. Clones share a chunk until one of them
// writes to it, and thereby gets its own copy (copy on write). So each write must get its chunk from
// writableChunk.
//
// It has functions in place of methods. Go compiles the methods of a generic type again in every
// package that can reach the type, and nearly all packages reach a [Judge].
//
// Example: a table has five full chunks. A star marks those in chunks that are shared.
//
//	                        frozen   chunks
//	at first                         A B C D E
//	after tableClone        A B      C* D* E*       the same in both tables
//	after a write to D      A B      C* D' E*       D' is a copy; the other table does not change
//	after a write to B      A        B' C* D' E*
type table[T any] struct {
	n int // number of elements; after a truncation, there may be chunks beyond them

	// Element i is in chunk number i/chunkLen. The chunks are those of frozen, followed by those of chunks.
	frozen []*[chunkLen]T  // all are shared, and so is this list: never overwrite one of its elements
	chunks []tableChunk[T] // this list belongs to one table

	// last saves tableNext a lookup. It means nothing if it is nil or n is a multiple of chunkLen. Otherwise it is
	// the chunk for element n, and that chunk is not shared.
	last []T

	// Unused memory for allocateChunk. A clone gets none.
	spare []T
	ahead [][chunkLen]T
}

type tableChunk[T any] struct {
	// at has chunkLen elements. With a pointer to an array, each access would also read the first
	// element as a nil check. The first elements of all chunks compete for the same cache lines.
	at     []T
	shared bool // another table may read it: copy before writing
}

func tableGet[T any](t *table[T], i int) T { return *tableRef(t, i) }

// tableRef returns a pointer to an element, only for reading, because clones may share its memory.
func tableRef[T any](t *table[T], i int) *T {
	k := i >> chunkBits
	if k < len(t.frozen) {
		return &t.frozen[k][i&(chunkLen-1)]
	}
	return &t.chunks[k-len(t.frozen)].at[i&(chunkLen-1)]
}

func tableSet[T any](t *table[T], i int, x T) { writableChunk(t, i>>chunkBits)[i&(chunkLen-1)] = x }

func tableAdd[T any](t *table[T], x T) { *tableNext(t) = x }

// tableNext appends an element and returns a pointer to it. The element may have any content,
// so the caller must set it.
func tableNext[T any](t *table[T]) *T {
	i := t.n & (chunkLen - 1)
	if i == 0 || t.last == nil {
		ensureRoom(t)
	}
	t.n++
	return &t.last[i]
}

// ensureRoom sets t.last to the chunk for the next element.
func ensureRoom[T any](t *table[T]) {
	k := t.n >> chunkBits
	if k == len(t.frozen)+len(t.chunks) {
		t.chunks = append(t.chunks, tableChunk[T]{at: allocateChunk(t)})
	}
	t.last = writableChunk(t, k)
}

// writableChunk returns chunk k for writing. It first copies a shared chunk.
func writableChunk[T any](t *table[T], k int) []T {
	if k < len(t.frozen) {
		thawFrom(t, k)
	}
	c := &t.chunks[k-len(t.frozen)]
	if c.shared {
		*c = tableChunk[T]{at: slices.Clone(c.at)}
	}
	return c.at
}

// thawFrom moves the frozen chunks from k on to t.chunks, where they can be replaced.
func thawFrom[T any](t *table[T], k int) {
	thawed := make([]tableChunk[T], 0, len(t.frozen)-k+len(t.chunks))
	for _, at := range t.frozen[k:] {
		thawed = append(thawed, tableChunk[T]{at: at[:], shared: true})
	}
	t.chunks = append(thawed, t.chunks...)
	t.frozen = slices.Clip(t.frozen[:k]) // the next append must not overwrite the list of a clone
}

func chunkArray[T any](c *tableChunk[T]) *[chunkLen]T { return (*[chunkLen]T)(c.at) }

// tableTruncate truncates the table to n elements.
func tableTruncate[T any](t *table[T], n int) {
	if n < t.n {
		t.n = n
		t.last = nil
	}
}

// tableClone returns a copy. It also changes t, because all chunks become shared in both tables.
func tableClone[T any](t *table[T]) table[T] {
	// Freeze all but the last chunks, so that the cost of a clone does not grow with the table.
	used := (t.n + chunkLen - 1) / chunkLen
	for len(t.frozen) < used-recentChunks {
		t.frozen = append(t.frozen, chunkArray(&t.chunks[0]))
		t.chunks = t.chunks[1:]
	}

	for i := range t.chunks {
		t.chunks[i].shared = true
	}
	t.last = nil // the next append must copy its chunk

	recent := t.chunks[:max(used-len(t.frozen), 0)]
	return table[T]{n: t.n, frozen: slices.Clip(t.frozen), chunks: slices.Clone(recent)}
}

// The remaining functions save allocations and memory, and never change the contents of a table. They own the fields
// spare and ahead, whose chunks no table reads.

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
