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
// dominate its cost. The disks of a world share equal chunks. A written entry never changes.
type diskLog struct {
	base   raft.Index // of the snapshot before it
	n      int
	chunks []*diskChunk // this log owns the slice, but may share the chunks
}

// diskChunk holds the entries of indexes that follow a multiple of chunkLength, one by one.
type diskChunk struct {
	pool    *chunkPool // identifies the world that may append to this chunk
	number  raft.Index
	from, n int // entries[from:n] are written
	entries []raft.Entry
}

// chunkPool holds the newest chunks of a world, so that its disks can share them.
type chunkPool struct {
	chunks    [16]*diskChunk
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

// chunk returns the shared chunk with a number if a log can continue at its position k, and
// otherwise a new chunk.
func (pool *chunkPool) chunk(number raft.Index, k int) *diskChunk {
	if c := pool.chunks[number%raft.Index(len(pool.chunks))]; c != nil && c.number == number && c.from <= k && k <= c.n {
		return c
	}
	return pool.add(&diskChunk{number: number, from: k, n: k})
}

func (pool *chunkPool) add(c *diskChunk) *diskChunk {
	c.pool, c.entries = pool, make([]raft.Entry, chunkLength)
	pool.chunks[c.number%raft.Index(len(pool.chunks))] = c
	return c
}

// fork returns a new chunk with a copy of c.entries[lo:k].
func (pool *chunkPool) fork(c *diskChunk, lo, k int) *diskChunk {
	own := pool.add(&diskChunk{number: c.number, from: lo, n: k})
	copy(own.entries[lo:k], c.entries[lo:k])
	return own
}

func (l *diskLog) len() int { return l.n }

// append adds copies of the entries at the end, which the pool keeps.
func (l *diskLog) append(pool *chunkPool, entries []raft.Entry) {
	for i := range entries {
		e := &entries[i]
		at := l.base + raft.Index(l.n)
		k := int(at % chunkLength)
		if k == 0 || l.n == 0 {
			l.chunks = append(l.chunks, pool.chunk(at/chunkLength, k))
		}
		c := l.chunks[len(l.chunks)-1]
		if c.pool != pool || k != c.n {
			if c.pool == pool && k < c.n && sameEntry(&c.entries[k], e) {
				l.n++
				continue
			}
			c = pool.fork(c, int((max(at-raft.Index(k), l.base))%chunkLength), k)
			l.chunks[len(l.chunks)-1] = c
		}
		c.entries[k] = *e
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
