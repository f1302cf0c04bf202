package cluster

import (
	"bytes"
	"iter"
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

// append adds copies of the entries at the end, which the pool keeps.
func (l *diskLog) append(pool *chunkPool, entries []raft.Entry) {
	for i := range entries {
		e := &entries[i]
		last := l.base + raft.Index(l.n) // the index before e
		place := int(last % chunkLength)
		if place == 0 || l.n == 0 {
			l.chunks = append(l.chunks, pool.chunk(last/chunkLength, place))
		}

		// Only the world that owns a chunk may write to it, and only at its first free place.
		c := l.chunks[len(l.chunks)-1]
		if c.pool != pool || place != c.n {
			storedByOtherDisk := c.pool == pool && place < c.n && sameEntry(&c.entries[place], e)
			if storedByOtherDisk {
				l.n++
				continue
			}
			firstPlace := int(max(last-raft.Index(place), l.base) % chunkLength) // of this log in the chunk
			c = pool.fork(c, firstPlace, place)
			l.chunks[len(l.chunks)-1] = c
		}

		c.entries[place] = *e
		c.n++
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
	l.chunks = l.chunks[:l.chunkIndex(n+chunkLength-1)]
	if n == 0 {
		l.chunks = nil
	}
}

// chunkIndex returns the position in l.chunks of entry n, counted from 0.
func (l *diskLog) chunkIndex(n int) int {
	return int((l.base+raft.Index(n))/chunkLength - l.base/chunkLength)
}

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
	return &l.chunks[l.chunkIndex(n)].entries[(l.base+raft.Index(n))%chunkLength]
}

// each yields the entries in order.
func (l *diskLog) each() iter.Seq[*raft.Entry] {
	return func(yield func(*raft.Entry) bool) {
		for n := range l.n {
			if !yield(l.at(n)) {
				return
			}
		}
	}
}

// all returns a copy of all entries without spare capacity, or nil if there are none.
func (l *diskLog) all() []raft.Entry {
	if l.n == 0 {
		return nil
	}
	all := make([]raft.Entry, 0, l.n)
	for e := range l.each() {
		all = append(all, *e)
	}
	return all
}
