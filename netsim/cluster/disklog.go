package cluster

import (
	"bytes"
	"slices"

	"raftarium/raft"
)

// chunkLength is the number of entries per chunk. It is small because every short run and every log conflict allocates
// a new chunk.
const chunkLength = 128

// diskLog is the log on a disk. It is stored in chunks, because copying a growing slice would dominate its cost.
//
// A cluster's logs are mostly identical, so they share chunks. The first disk to store an entry writes it into a chunk;
// the others find it there and just increase their length. A written entry never changes, so a log that needs a
// different entry in that slot copies the chunk; see fork.
//
// The methods number entries from 0. For example, after a snapshot at index 200, entry 0 has index 201 and sits in slot
// 72 of chunk number 1, which is chunks[0]. Entry 56 is in slot 0 of chunks[1].
type diskLog struct {
	base   raft.Index   // last index covered by the snapshot
	n      int          // number of entries
	chunks []*diskChunk // this log owns the slice, but may share the chunks
}

// diskChunk has slots for chunkLength consecutive entries. Chunk 0 covers indexes 1 to 128, chunk 1 covers 129 to 256,
// and so on. A log that starts after a snapshot may leave the first slots empty.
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
	chunks    [16]*diskChunk // indexed by chunk number modulo the length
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

// chunk returns the shared chunk with the given number if a log can continue at slot in it, or else a new chunk.
func (pool *chunkPool) chunk(number raft.Index, slot int) *diskChunk {
	c := pool.chunks[number%raft.Index(len(pool.chunks))]
	if c != nil && c.number == number && c.from <= slot && slot <= c.n {
		return c
	}
	return pool.add(&diskChunk{number: number, from: slot, n: slot})
}

// add allocates c's entries and makes it the shared chunk for its number.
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

// append copies entries to the end of the log. pool must belong to the log's world.
func (l *diskLog) append(pool *chunkPool, entries []raft.Entry) {
	for i := range entries {
		slot := l.slot(l.n)
		if slot == 0 || l.n == 0 {
			l.chunks = append(l.chunks, pool.chunk(l.chunkNumber(l.n), slot))
		}

		e := &entries[i]
		c := l.chunks[len(l.chunks)-1]
		switch {
		case c.pool == pool && slot == c.n: // the slot is free
			c.add(e)
		case c.pool == pool && slot < c.n && sameEntry(&c.entries[slot], e):
			// Another disk has stored this entry already.
		default: // the slot holds a different entry, or another world owns the chunk
			firstSlot := max(slot-l.n, 0) // where this log starts in the chunk
			own := pool.fork(c, firstSlot, slot)
			own.add(e)
			l.chunks[len(l.chunks)-1] = own
		}
		l.n++
	}
}

func sameEntry(a, b *raft.Entry) bool {
	return a.Term == b.Term && a.Index == b.Index && a.Kind == b.Kind && bytes.Equal(a.Data, b.Data)
}

// truncate keeps only the first n entries.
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

// chunkIndex returns the index in l.chunks of entry n's chunk.
func (l *diskLog) chunkIndex(n int) int { return int(l.chunkNumber(n) - l.chunkNumber(0)) }

// slot returns entry n's offset within its chunk.
func (l *diskLog) slot(n int) int { return int((l.base + raft.Index(n)) % chunkLength) }

// from returns the log without its first n entries. It releases only whole chunks.
func (l *diskLog) from(n int) diskLog {
	if n >= l.n {
		return diskLog{base: l.base + raft.Index(n)}
	}
	return diskLog{l.base + raft.Index(n), l.n - n, slices.Clone(l.chunks[l.chunkIndex(n):])}
}

// clone returns a copy for another world that shares the chunks.
func (l *diskLog) clone() diskLog { return diskLog{l.base, l.n, slices.Clone(l.chunks)} }

// at returns entry n, counted from 0.
func (l *diskLog) at(n int) *raft.Entry {
	return &l.chunks[l.chunkIndex(n)].entries[l.slot(n)]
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

// AppendLog implements segmentedLog, with one segment per chunk.
func (l *diskLog) AppendLog(segments [][]raft.Entry) [][]raft.Entry {
	for n := 0; n < l.n; {
		restOfChunk := l.chunks[l.chunkIndex(n)].entries[l.slot(n):]
		length := min(len(restOfChunk), l.n-n)
		segments = append(segments, restOfChunk[:length])
		n += length
	}
	return segments
}
