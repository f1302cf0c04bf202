package cluster

import (
	"bytes"
	"slices"

	"raftarium/raft"
)

// chunkLength is how many entries a chunk of a disk's log holds. It is small, because each short run and
// each conflict in a log needs a new chunk.
const chunkLength = 128

// diskLog is the log on a disk. It consists of chunks, because copying a growing slice would
// dominate its cost.
//
// The logs of a cluster are mostly equal, so they share their chunks. The first disk that stores an entry
// writes it into a chunk, and the others find it there and only increase their length. A written entry never
// changes. A log that needs another entry in its place continues in a copy of the chunk: see fork.
//
// The methods count the entries of a log from 0. Example: after a snapshot of index 200, entry 0 has the index 201. It
// is at place 72 of the chunk with the number 1, which is chunks[0]. Entry 56 is at place 0 of chunks[1].
type diskLog struct {
	base   raft.Index   // of the snapshot before it
	n      int          // number of entries
	chunks []*diskChunk // this log owns the slice, but may share the chunks
}

// diskChunk has the places for chunkLength consecutive entries. Chunk 0 is for the indexes 1 to 128, chunk 1
// for 129 to 256, and so on. A log that begins after a snapshot may leave the first places empty.
type diskChunk struct {
	pool    *chunkPool // identifies the world that may append to this chunk
	number  raft.Index
	from, n int // entries[from:n] are written
	entries []raft.Entry
}

func (c *diskChunk) add(e *raft.Entry) {
	c.entries[c.n] = *e
	c.n++
}

// chunkPool holds the newest chunks of a world, so that its disks can share them.
type chunkPool struct {
	chunks    [16]*diskChunk // by their numbers, modulo the length
	sharedLog sharedLog
}

// dropUpTo drops the chunks up to index i, after a snapshot. Disks that write there later get
// their own chunks.
func (pool *chunkPool) dropUpTo(i raft.Index) {
	for k, c := range pool.chunks {
		if c != nil && (c.number+1)*chunkLength <= i {
			pool.chunks[k] = nil
		}
	}
}

// chunk returns the shared chunk with a number if a log can continue at a place in it, and
// otherwise a new chunk.
func (pool *chunkPool) chunk(number raft.Index, place int) *diskChunk {
	c := pool.chunks[number%raft.Index(len(pool.chunks))]
	if c != nil && c.number == number && c.from <= place && place <= c.n {
		return c
	}
	return pool.add(&diskChunk{number: number, from: place, n: place})
}

// add gives a new chunk its memory, and makes it the shared one for its number.
func (pool *chunkPool) add(c *diskChunk) *diskChunk {
	c.pool = pool
	c.entries = make([]raft.Entry, chunkLength)
	pool.chunks[c.number%raft.Index(len(pool.chunks))] = c
	return c
}

// fork returns a new chunk with a copy of c.entries[start:end].
func (pool *chunkPool) fork(c *diskChunk, start, end int) *diskChunk {
	own := pool.add(&diskChunk{number: c.number, from: start, n: end})
	copy(own.entries[start:end], c.entries[start:end])
	return own
}

func (l *diskLog) len() int { return l.n }

// append adds copies of the entries at the end. pool is that of the log's world.
func (l *diskLog) append(pool *chunkPool, entries []raft.Entry) {
	for i := range entries {
		place := l.place(l.n)
		if place == 0 || l.n == 0 {
			l.chunks = append(l.chunks, pool.chunk(l.chunkNumber(l.n), place))
		}

		e := &entries[i]
		c := l.chunks[len(l.chunks)-1]
		switch {
		case c.pool == pool && place == c.n: // the place is free
			c.add(e)
		case c.pool == pool && place < c.n && sameEntry(&c.entries[place], e):
			// Another disk has stored this entry already.
		default: // the place has another entry, or the chunk belongs to another world
			firstPlace := max(place-l.n, 0) // of this log in the chunk
			own := pool.fork(c, firstPlace, place)
			own.add(e)
			l.chunks[len(l.chunks)-1] = own
		}
		l.n++
	}
}

// sameEntry reports whether two entries are equal.
func sameEntry(a, b *raft.Entry) bool {
	return a.Term == b.Term && a.Index == b.Index && a.Kind == b.Kind && bytes.Equal(a.Data, b.Data)
}

// truncate leaves the first n entries.
func (l *diskLog) truncate(n int) {
	if n >= l.n {
		return
	}
	l.n = n
	if n == 0 {
		l.chunks = nil
	} else {
		l.chunks = l.chunks[:l.chunkIndex(n-1)+1]
	}
}

// chunkNumber returns the number of the chunk for entry n.
func (l *diskLog) chunkNumber(n int) raft.Index { return (l.base + raft.Index(n)) / chunkLength }

// chunkIndex returns the position of that chunk in l.chunks.
func (l *diskLog) chunkIndex(n int) int { return int(l.chunkNumber(n) - l.chunkNumber(0)) }

// place returns the position of entry n in its chunk.
func (l *diskLog) place(n int) int { return int((l.base + raft.Index(n)) % chunkLength) }

// from returns the log without its first n entries. It releases only whole chunks.
func (l *diskLog) from(n int) diskLog {
	if n >= l.n {
		return diskLog{base: l.base + raft.Index(n)}
	}
	return diskLog{l.base + raft.Index(n), l.n - n, slices.Clone(l.chunks[l.chunkIndex(n):])}
}

// clone returns a log of the same entries, for another world.
func (l *diskLog) clone() diskLog { return diskLog{l.base, l.n, slices.Clone(l.chunks)} }

// at returns entry n, counted from 0.
func (l *diskLog) at(n int) *raft.Entry {
	return &l.chunks[l.chunkIndex(n)].entries[l.place(n)]
}

// all returns a copy of all entries without spare capacity, or nil if there are none.
func (l *diskLog) all() []raft.Entry {
	if l.n == 0 {
		return nil
	}
	all := make([]raft.Entry, l.n)
	for n := range all {
		all[n] = *l.at(n)
	}
	return all
}

// AppendLog implements piecewiseLog, with one piece for each chunk.
func (l *diskLog) AppendLog(pieces [][]raft.Entry) [][]raft.Entry {
	for n := 0; n < l.n; {
		restOfChunk := l.chunks[l.chunkIndex(n)].entries[l.place(n):]
		length := min(len(restOfChunk), l.n-n)
		pieces = append(pieces, restOfChunk[:length])
		n += length
	}
	return pieces
}
