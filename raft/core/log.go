package core

import (
	"iter"
	"slices"
	"sort"

	"raftarium/raft"
)

// maxIndex is the highest index accepted in an InstallSnapshot. No real log reaches it.
const maxIndex raft.Index = 1 << 62

// entryLog holds the entries that follow the snapshot, which ends at index base.
//
// The log is stored in segments that never move, because regrowing a single slice would
// dominate the cost of a commit. A leader allocates segments for its new entries. A
// follower keeps the slices it receives, and extends its last segment when they're adjacent
// in memory.
//
// Messages, Saves, Applies and clones all alias this memory, so each element is written
// only once. Only the log that allocated a segment may write past its end. A clone doesn't
// inherit that right, and truncation revokes it.
type entryLog struct {
	base     raft.Index
	baseTerm raft.Term // term at base, or 0 if base is 0

	// compactedUpTo is the last index dropped from memory, and never exceeds base. A leader
	// keeps the entries between the two for slightly lagging followers, which would
	// otherwise need the whole snapshot.
	compactedUpTo raft.Index
	compactedTerm raft.Term // term at compactedUpTo

	older    []segment    // segments before tail, none of them empty
	tail     segment      // the last segment, empty only if the log is
	ownsTail bool         // this log may write to tail's spare capacity
	joined   []raft.Entry // cache for whole
}

// segment is a run of entries in contiguous memory.
type segment struct {
	prevIndex raft.Index // the index before entries[0]
	entries   []raft.Entry
}

// end returns the segment's last index.
func (s *segment) end() raft.Index { return s.prevIndex + raft.Index(len(s.entries)) }

// from returns the segment's entries from index i onwards.
func (s *segment) from(i raft.Index) []raft.Entry { return s.entries[i-s.prevIndex-1:] }

// Each segment that a leader allocates holds twice as many entries as the previous one,
// within these limits.
const (
	minSegment = 32
	maxSegment = 512
)

// newLog builds a log from the entries after base, stopping at the first gap. It copies
// them into several segments so that compaction can free them separately.
func newLog(base raft.Index, term raft.Term, entries []raft.Entry) entryLog {
	n := 0
	for n < len(entries) && entries[n].Index == base+raft.Index(n+1) {
		n++
	}
	l := entryLog{base: base, baseTerm: term, compactedUpTo: base, compactedTerm: term, tail: segment{prevIndex: base}}
	for part := range slices.Chunk(entries[:n], maxSegment) {
		l.beginSegment(slices.Clone(part))
	}
	return l
}

// last returns the index of the last entry, or base if there is none.
func (l *entryLog) last() raft.Index { return l.tail.end() }

// len returns the number of entries after base.
func (l *entryLog) len() int { return int(l.last() - l.base) }

// term returns the term of the entry at i, or 0 if it is unknown.
func (l *entryLog) term(i raft.Index) raft.Term {
	if k := i - l.tail.prevIndex - 1; k < raft.Index(len(l.tail.entries)) { // a smaller i wraps around to a large k
		return l.tail.entries[k].Term
	}
	return l.earlierTerm(i)
}

// earlierTerm is term's slow path, for indices outside the tail.
func (l *entryLog) earlierTerm(i raft.Index) raft.Term {
	switch {
	case i == l.base:
		return l.baseTerm
	case i == l.compactedUpTo:
		return l.compactedTerm
	case i < l.compactedUpTo || i > l.last():
		return 0
	}
	return l.segment(i).from(i)[0].Term
}

// segment returns the segment containing index i, which must be in memory.
func (l *entryLog) segment(i raft.Index) *segment {
	if i > l.tail.prevIndex {
		return &l.tail
	}
	return &l.older[sort.Search(len(l.older), func(k int) bool { return l.older[k].end() >= i })]
}

// between returns the entries from lo to hi inclusive, or nil if hi < lo. It requires
// lo > compactedUpTo and hi <= last. The caller may keep the result but must not modify it.
func (l *entryLog) between(lo, hi raft.Index) []raft.Entry { return slices.Clip(l.toSend(lo, hi)) }

// toSend is like between, but leaves the slice its spare capacity, which lets a follower
// detect that later entries are adjacent in memory (see append). The follower must not
// write to that capacity.
func (l *entryLog) toSend(lo, hi raft.Index) []raft.Entry {
	if hi < lo {
		return nil
	}
	if lo > l.tail.prevIndex {
		return l.tail.entries[lo-l.tail.prevIndex-1 : hi-l.tail.prevIndex]
	}
	return l.join(lo, hi)
}

// join is toSend's slow path, for a range that starts before the tail. It copies only if
// the range spans several segments.
func (l *entryLog) join(lo, hi raft.Index) []raft.Entry {
	n := int(hi - lo + 1)
	if part := l.segment(lo).from(lo); n <= len(part) {
		return part[:n]
	}
	joined := make([]raft.Entry, 0, n)
	for len(joined) < n {
		part := l.segment(lo).from(lo)
		part = part[:min(len(part), n-len(joined))]
		joined = append(joined, part...)
		lo += raft.Index(len(part))
	}
	return joined
}

// after yields the entries after index i, one segment at a time. It requires
// i >= compactedUpTo.
func (l *entryLog) after(i raft.Index) iter.Seq[[]raft.Entry] {
	return func(yield func([]raft.Entry) bool) {
		for k := range l.older {
			if p := &l.older[k]; p.end() > i && !yield(p.from(max(i, p.prevIndex)+1)) {
				return
			}
		}
		if l.last() > i {
			yield(l.tail.from(max(i, l.tail.prevIndex) + 1))
		}
	}
}

// whole returns the entries after base as one read-only slice. It caches any copy it makes,
// so the next call copies only new entries.
func (l *entryLog) whole() []raft.Entry {
	if l.tail.prevIndex <= l.base {
		return slices.Clip(l.tail.from(l.base + 1))
	}
	copiedUpTo := l.base + raft.Index(len(l.joined))
	l.joined = slices.Grow(l.joined, int(l.last()-copiedUpTo))
	for part := range l.after(copiedUpTo) {
		l.joined = append(l.joined, part...)
	}
	return slices.Clip(l.joined)
}

// compact records that a snapshot covers the log through index i, which may be past its
// end. It drops the entries through upTo from memory, and requires
// compactedUpTo <= upTo <= i.
func (l *entryLog) compact(i, upTo raft.Index) {
	if upTo >= l.last() {
		*l = newLog(i, l.term(i), nil)
		return
	}
	baseTerm, compactedTerm := l.term(i), l.term(upTo)
	l.base, l.baseTerm = i, baseTerm
	l.compactedUpTo, l.compactedTerm = upTo, compactedTerm
	l.joined = nil
	gone := sort.Search(len(l.older), func(k int) bool { return l.older[k].end() > upTo })
	l.older = slices.Clone(l.older[gone:]) // clones still read the old slice
	if len(l.older) > 0 {
		l.older[0].dropUpTo(upTo)
	} else {
		l.tail.dropUpTo(upTo)
	}
}

// lowestWithinSize returns the smallest index k >= lowest such that entries k+1 through i
// hold at most size bytes of data.
func (l *entryLog) lowestWithinSize(lowest, i raft.Index, size int) raft.Index {
	for i > lowest {
		p := l.segment(i)
		for ; i > max(lowest, p.prevIndex); i-- {
			if size -= len(p.from(i)[0].Data); size < 0 {
				return i
			}
		}
	}
	return i
}

// dropUpTo removes the entries through index i. Their memory is freed only with the whole
// segment.
func (s *segment) dropUpTo(i raft.Index) {
	if i > s.prevIndex {
		*s = segment{i, s.from(i + 1)}
	}
}

// append adds entries without copying them, so other servers may share them.
func (l *entryLog) append(e ...raft.Entry) {
	if len(e) == 0 {
		return
	}
	t := l.tail.entries
	if n := len(t); n > 0 && n+len(e) <= cap(t) && &t[:n+1][n] == &e[0] {
		l.tail.entries = t[:n+len(e)] // e is adjacent to the tail in memory
		return
	}
	l.beginSegment(e)
	l.ownsTail = false
}

// beginSegment makes entries the new tail.
func (l *entryLog) beginSegment(entries []raft.Entry) {
	before := l.last()
	if len(l.tail.entries) > 0 {
		l.older = append(l.older, l.tail)
	}
	l.tail = segment{before, entries}
}

// appendEmpty appends a zero entry, which the caller must fill in immediately.
func (l *entryLog) appendEmpty() *raft.Entry {
	n := len(l.tail.entries)
	if capacity := cap(l.tail.entries); !l.ownsTail || n == capacity {
		size := minSegment
		if l.ownsTail {
			size = min(max(2*capacity, minSegment), maxSegment)
		}
		l.beginSegment(make([]raft.Entry, 0, size))
		l.ownsTail, n = true, 0
	}
	l.tail.entries = l.tail.entries[:n+1]
	return &l.tail.entries[n]
}

// truncate removes the entries at from and above. from must be above base.
func (l *entryLog) truncate(from raft.Index) {
	l.ownsTail = false
	if from > l.last() {
		return
	}
	for from <= l.tail.prevIndex+1 && len(l.older) > 0 {
		k := len(l.older) - 1
		l.tail = l.older[k]
		l.older = l.older[:k:k] // clones still read the elements after k
	}
	l.tail.entries = l.tail.entries[:from-l.tail.prevIndex-1]
	if keep := int(from - l.base - 1); keep < len(l.joined) {
		l.joined = l.joined[:keep:keep]
	}
}

// hasEntry reports whether the entry at i has the given term. It returns false for indices
// before base.
func (l *entryLog) hasEntry(i raft.Index, term raft.Term) bool {
	return i >= l.base && i <= l.last() && l.term(i) == term
}

// firstOfTerm returns the first index after base whose term is at least t.
func (l *entryLog) firstOfTerm(t raft.Term) raft.Index {
	return l.search(func(term raft.Term) bool { return term >= t })
}

// lastOfTerm returns the last known index with term t, or 0 if there is none.
func (l *entryLog) lastOfTerm(t raft.Term) raft.Index {
	i := l.search(func(term raft.Term) bool { return term > t }) - 1
	if i == 0 || l.term(i) != t {
		return 0
	}
	return i
}

// search returns the first index after base whose term satisfies pred, or last+1. It's a
// binary search, so it assumes that terms never decrease along the log. Switching off a
// rule can break that, but even then the result depends only on the entries, not on how
// they're segmented.
func (l *entryLog) search(pred func(raft.Term) bool) raft.Index {
	first := l.base + 1
	return first + raft.Index(sort.Search(l.len(), func(k int) bool { return pred(l.term(first + raft.Index(k))) }))
}

// dataSize returns the total bytes of data in entries.
func dataSize(entries []raft.Entry) int {
	sum := 0
	for i := range entries {
		sum += len(entries[i].Data)
	}
	return sum
}

// clone returns a log that shares the existing entries, but allocates its own memory for
// new ones.
func (l *entryLog) clone() entryLog {
	c := *l
	c.older, c.joined = slices.Clip(l.older), nil // a long-lived clone must not pin the cache
	c.ownsTail = false
	return c
}

// bytesAfter returns the total bytes of data after index i.
func (l *entryLog) bytesAfter(i raft.Index) int {
	sum := 0
	for i < l.last() {
		part := l.segment(i + 1).from(i + 1)
		sum += dataSize(part)
		i += raft.Index(len(part))
	}
	return sum
}
