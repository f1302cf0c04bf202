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

// table is a list that can be cloned quickly: clones share its chunks until one of them
// writes to a chunk.
type table[T any] struct {
	// old has the first chunks, which are shared. Clones share this list too, and only append to
	// it. So the cost of a clone does not depend on the length of the table.
	old    []*[chunkLen]T
	chunks []tableChunk[T] // after old
	n      int
	last   []T           // the chunk that next may continue until it is full, or nil
	ahead  [][chunkLen]T // memory for the next chunks; no other table uses it
	spare  []T           // a free chunk, used before those in ahead
}

type tableChunk[T any] struct {
	// at has chunkLen elements. With a pointer to an array, each access would also read the first
	// element as a nil check. The first elements of all chunks compete for the same cache lines.
	at     []T
	shared bool // another table may read it: copy before writing
}

func (t *table[T]) get(i int) T { return *t.ref(i) }

func (t *table[T]) ref(i int) *T {
	k := i >> chunkBits
	if k < len(t.old) {
		return &t.old[k][i&(chunkLen-1)]
	}
	return &t.chunks[k-len(t.old)].at[i&(chunkLen-1)]
}

func (t *table[T]) set(i int, x T) { *t.writable(i) = x }

func (t *table[T]) add(x T) { *t.next() = x }

// next appends an element and returns a pointer to it. The element may have any content,
// so the caller must set it.
func (t *table[T]) next() *T {
	i := t.n & (chunkLen - 1)
	if i == 0 || t.last == nil {
		t.ensureRoom()
	}
	t.n++
	return &t.last[i]
}

// ensureRoom ensures that the next element has memory that no other table uses.
func (t *table[T]) ensureRoom() {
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
	t.writable(t.n)
	t.last = t.chunks[t.n>>chunkBits-len(t.old)].at
}

// writable returns a pointer to an element for writing. It copies the chunk if another table
// uses it.
func (t *table[T]) writable(i int) *T {
	if i>>chunkBits < len(t.old) {
		t.reopen(i >> chunkBits)
	}
	c := &t.chunks[i>>chunkBits-len(t.old)]
	if c.shared {
		c.copy()
	}
	return &c.at[i&(chunkLen-1)]
}

// reopen moves the old chunks from k on back among those that can be replaced.
func (t *table[T]) reopen(k int) {
	chunks := make([]tableChunk[T], 0, len(t.old)-k+len(t.chunks))
	for _, at := range t.old[k:] {
		chunks = append(chunks, tableChunk[T]{at[:], true})
	}
	t.old, t.chunks = t.old[:k:k], append(chunks, t.chunks...)
}

func (c *tableChunk[T]) array() *[chunkLen]T { return (*[chunkLen]T)(c.at) }

func (c *tableChunk[T]) copy() {
	c.at, c.shared = slices.Clone(c.at), false
}

// share lets chunk k of a table use the memory of chunk ofK of another one, if both are
// full and equal. It keeps the freed memory for a later chunk.
func share[T comparable](t *table[T], k int, of *table[T], ofK int) {
	if (k+1)*chunkLen > t.n || (ofK+1)*chunkLen > of.n || k < len(t.old) || ofK < len(of.old) {
		return
	}
	c, kept := &t.chunks[k-len(t.old)], &of.chunks[ofK-len(of.old)]
	if c.shared || c.array() == kept.array() || *c.array() != *kept.array() {
		return
	}
	t.spare = c.at
	kept.shared = true
	*c = *kept
}

// truncate truncates the table to n elements.
func (t *table[T]) truncate(n int) {
	if n < t.n {
		t.n, t.last = n, nil
	}
}

// clone returns a copy. It marks all chunks as shared in both tables.
func (t *table[T]) clone() table[T] {
	used := max((t.n+chunkLen-1)>>chunkBits-len(t.old), 0)
	for ; used > recentChunks; used-- {
		t.old, t.chunks = append(t.old, t.chunks[0].array()), t.chunks[1:]
	}
	for i := range t.chunks {
		t.chunks[i].shared = true
	}
	t.last = nil
	return table[T]{n: t.n, old: slices.Clip(t.old), chunks: slices.Clone(t.chunks[:used])}
}
