package check

import "slices"

const (
	chunkBits = 7
	chunkLen  = 1 << chunkBits
	// recentChunks is how many trailing chunks tableClone leaves unfrozen, because they're likely to be written.
	recentChunks = 3
)

// table is a chunked, copy-on-write list, which lets a Judge be cloned without copying data that grows with the run.
// Clones share each chunk until one of them writes to it, so every write must get its chunk from writableChunk.
//
// Its operations are functions rather than methods, because Go recompiles a generic type's methods in every package
// that can reach the type, and nearly all packages can reach a [Judge].
//
// In this example with five full chunks, a star marks the shared flag:
//
//	                        frozen   chunks
//	initially                        A B C D E
//	after tableClone        A B      C* D* E*       the same in both tables
//	after a write to D      A B      C* D' E*       D' is a copy; the other table is unaffected
//	after a write to B      A        B' C* D' E*
type table[T any] struct {
	n int // number of elements; truncation may leave unused chunks at the end

	// Element i is in chunk i/chunkLen, counting through frozen and then chunks.
	frozen []*[chunkLen]T  // both the chunks and the slice are shared, so never overwrite an element
	chunks []tableChunk[T] // the slice is private to this table

	// last caches the writable chunk for element n, for tableNext. It's invalid if it's nil or n is a multiple of
	// chunkLen.
	last []T

	// Free memory for allocateChunk. Clones don't inherit it.
	spare        []T
	preallocated [][chunkLen]T
}

type tableChunk[T any] struct {
	// elems has length chunkLen. It isn't an array pointer, because each access would then load the first element as a
	// nil check, and all chunks' first elements compete for the same cache lines.
	elems  []T
	shared bool // another table may read it: copy before writing
}

func tableGet[T any](t *table[T], i int) T { return *tableRef(t, i) }

// tableRef returns a pointer to element i. It's read-only, because clones may share the memory.
func tableRef[T any](t *table[T], i int) *T {
	k := i >> chunkBits
	if k < len(t.frozen) {
		return &t.frozen[k][i&(chunkLen-1)]
	}
	return &t.chunks[k-len(t.frozen)].elems[i&(chunkLen-1)]
}

func tableSet[T any](t *table[T], i int, x T) { writableChunk(t, i>>chunkBits)[i&(chunkLen-1)] = x }

func tableAdd[T any](t *table[T], x T) { *tableNext(t) = x }

// tableNext appends an element and returns a pointer to it. The element may hold stale data, so the caller must set it.
func tableNext[T any](t *table[T]) *T {
	i := t.n & (chunkLen - 1)
	if i == 0 || t.last == nil {
		prepareAppend(t)
	}
	t.n++
	return &t.last[i]
}

// prepareAppend points t.last at a writable chunk for the next element.
func prepareAppend[T any](t *table[T]) {
	k := t.n >> chunkBits
	if k == len(t.frozen)+len(t.chunks) {
		t.chunks = append(t.chunks, tableChunk[T]{elems: allocateChunk(t)})
	}
	t.last = writableChunk(t, k)
}

// writableChunk returns chunk k, copying it first if it's shared.
func writableChunk[T any](t *table[T], k int) []T {
	if k < len(t.frozen) {
		thawFrom(t, k)
	}
	c := &t.chunks[k-len(t.frozen)]
	if c.shared {
		*c = tableChunk[T]{elems: slices.Clone(c.elems)}
	}
	return c.elems
}

// thawFrom moves the frozen chunks from k on to t.chunks, where they can be replaced.
func thawFrom[T any](t *table[T], k int) {
	thawed := make([]tableChunk[T], 0, len(t.frozen)-k+len(t.chunks))
	for _, at := range t.frozen[k:] {
		thawed = append(thawed, tableChunk[T]{elems: at[:], shared: true})
	}
	t.chunks = append(thawed, t.chunks...)
	t.frozen = slices.Clip(t.frozen[:k]) // so that appending can't overwrite a clone's slice
}

func chunkArray[T any](c *tableChunk[T]) *[chunkLen]T { return (*[chunkLen]T)(c.elems) }

// tableTruncate keeps at most the first n elements.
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

// The remaining functions are memory optimisations that never change a table's contents. They own the spare and
// preallocated fields, whose chunks no table reads.

// maxChunksAhead is the maximum number of chunks in one allocation.
const maxChunksAhead = 16

// allocateChunk returns the memory for a new chunk. A long table allocates several at once.
func allocateChunk[T any](t *table[T]) []T {
	if chunk := t.spare; chunk != nil {
		t.spare = nil
		return chunk
	}
	if len(t.preallocated) == 0 {
		t.preallocated = make([][chunkLen]T, max(1, min(len(t.chunks)/4, maxChunksAhead)))
	}
	chunk := t.preallocated[0][:]
	t.preallocated = t.preallocated[1:]
	return chunk
}

// tableShareChunk makes chunk k of t alias chunk otherK of other, if both are full and equal, and recycles the freed
// memory. It leaves an already shared chunk alone, because a clone may still be reading it. Full chunks are never
// appended to, so table.last stays valid.
func tableShareChunk[T comparable](t *table[T], k int, other *table[T], otherK int) {
	own, kept := fullChunk(t, k), fullChunk(other, otherK)
	if own == nil || kept == nil || own.shared {
		return
	}
	isEqualCopy := chunkArray(own) != chunkArray(kept) && *chunkArray(own) == *chunkArray(kept)
	if isEqualCopy {
		t.spare = own.elems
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
