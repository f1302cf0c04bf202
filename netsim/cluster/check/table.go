package check

import "slices"

const (
	chunkBits = 7
	chunkLen  = 1 << chunkBits
	// maxChunksAhead is the maximum number of chunks in one allocation.
	maxChunksAhead = 16
	// recentChunks is the number of last chunks that a clone expects to be written.
	recentChunks = 3
)

// table is a list that can be cloned quickly, because a clone of the judge must not copy lists that
// grow with the run. The elements are in chunks of chunkLen. Clones share a chunk until one of them
// writes to it, and thereby gets its own copy (copy on write).
//
// It has functions in place of methods. Go compiles the methods of a generic type again in every
// package that can reach the type, and nearly all packages reach a [Judge].
type table[T any] struct {
	// old has the first chunks, which are shared. Clones share this list too, and only append to
	// it. So the cost of a clone does not depend on the length of the table.
	old    []*[chunkLen]T
	chunks []tableChunk[T] // after old
	n      int
	last   []T           // the chunk that tableNext may continue until it is full, or nil
	ahead  [][chunkLen]T // memory for the next chunks; no other table uses it
	spare  []T           // a free chunk, used before those in ahead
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
	if k < len(t.old) {
		return &t.old[k][i&(chunkLen-1)]
	}
	return &t.chunks[k-len(t.old)].at[i&(chunkLen-1)]
}

func tableSet[T any](t *table[T], i int, x T) { *writableRef(t, i) = x }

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

// ensureRoom ensures that the next element has memory that no other table uses.
func ensureRoom[T any](t *table[T]) {
	full := t.n>>chunkBits == len(t.old)+len(t.chunks)
	if full && t.spare != nil {
		t.chunks = append(t.chunks, tableChunk[T]{at: t.spare})
		t.spare = nil
	} else if full {
		if len(t.ahead) == 0 {
			t.ahead = make([][chunkLen]T, max(1, min(len(t.chunks)/4, maxChunksAhead)))
		}
		t.chunks = append(t.chunks, tableChunk[T]{at: t.ahead[0][:]})
		t.ahead = t.ahead[1:]
	}
	writableRef(t, t.n)
	t.last = t.chunks[t.n>>chunkBits-len(t.old)].at
}

// writableRef returns a pointer to an element for writing. It copies the chunk if another table
// uses it.
func writableRef[T any](t *table[T], i int) *T {
	if i>>chunkBits < len(t.old) {
		reopenChunks(t, i>>chunkBits)
	}
	c := &t.chunks[i>>chunkBits-len(t.old)]
	if c.shared {
		c.at, c.shared = slices.Clone(c.at), false
	}
	return &c.at[i&(chunkLen-1)]
}

// reopenChunks moves the old chunks from k on back among those that can be replaced.
func reopenChunks[T any](t *table[T], k int) {
	chunks := make([]tableChunk[T], 0, len(t.old)-k+len(t.chunks))
	for _, at := range t.old[k:] {
		chunks = append(chunks, tableChunk[T]{at[:], true})
	}
	t.old, t.chunks = t.old[:k:k], append(chunks, t.chunks...)
}

func chunkArray[T any](c *tableChunk[T]) *[chunkLen]T { return (*[chunkLen]T)(c.at) }

// share lets chunk k of a table use the memory of chunk ofK of another one, if both are
// full and equal. It keeps the freed memory for a later chunk.
func share[T comparable](t *table[T], k int, of *table[T], ofK int) {
	if (k+1)*chunkLen > t.n || (ofK+1)*chunkLen > of.n || k < len(t.old) || ofK < len(of.old) {
		return
	}
	c, kept := &t.chunks[k-len(t.old)], &of.chunks[ofK-len(of.old)]
	if c.shared || chunkArray(c) == chunkArray(kept) || *chunkArray(c) != *chunkArray(kept) {
		return
	}
	t.spare = c.at
	kept.shared = true
	*c = *kept
}

// tableTruncate truncates the table to n elements.
func tableTruncate[T any](t *table[T], n int) {
	if n < t.n {
		t.n, t.last = n, nil
	}
}

// tableClone returns a copy. It marks all chunks as shared in both tables.
func tableClone[T any](t *table[T]) table[T] {
	used := max((t.n+chunkLen-1)>>chunkBits-len(t.old), 0)
	for ; used > recentChunks; used-- {
		t.old, t.chunks = append(t.old, chunkArray(&t.chunks[0])), t.chunks[1:]
	}
	for i := range t.chunks {
		t.chunks[i].shared = true
	}
	t.last = nil
	return table[T]{n: t.n, old: slices.Clip(t.old), chunks: slices.Clone(t.chunks[:used])}
}
