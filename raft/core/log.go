package core

import (
	"iter"
	"slices"
	"sort"

	"raftarium/raft"
)

// maxIndex is the limit of a snapshot's index. No log reaches it.
const maxIndex raft.Index = 1 << 62

// entryLog contains the entries after a snapshot, which covers all entries up to base.
//
// The log consists of pieces that never move in memory: copying a single growing slice
// would be the largest cost of a commit. A leader writes new entries into pieces that it
// allocates. A follower keeps received entries in the memory of the message. Entries that
// arrive in order from one leader extend the last piece.
//
// Messages, Saves, Applies and clones refer to the same memory. So each element is
// written only once. Only the log that allocated a piece may write after its end: a clone
// may not, and the log itself may not after a truncation.
type entryLog struct {
	base     raft.Index
	baseTerm raft.Term // of the entry at base; 0 if base is 0

	// compactedUpTo is the last index that has left the memory. It is at most base. The
	// snapshot covers the entries between the two, but a leader keeps them for followers
	// that lag a little. These would otherwise need the whole snapshot.
	compactedUpTo raft.Index
	compactedTerm raft.Term // of the entry at compactedUpTo

	older    []piece // pieces before tail, none of them empty
	tail     piece   // the last piece, empty only if the log is
	ownsTail bool    // this log may write to the spare capacity of tail
	joined   []raft.Entry
}

// piece is a part of the log in contiguous memory.
type piece struct {
	prevIndex raft.Index // the index before entries[0]
	entries   []raft.Entry
}

// end returns the last index of a piece.
func (p *piece) end() raft.Index { return p.prevIndex + raft.Index(len(p.entries)) }

// from returns the entries of a piece from index i on. The piece must contain i.
func (p *piece) from(i raft.Index) []raft.Entry { return p.entries[i-p.prevIndex-1:] }

// The capacity of a leader's pieces, in entries. Each new piece has twice the capacity of
// the previous one, within these limits.
const (
	minPiece = 32
	maxPiece = 512
)

// newLog returns a log of the entries after base. It copies them into several pieces, so
// that compaction can free some of them. It omits all entries after a gap.
func newLog(base raft.Index, term raft.Term, entries []raft.Entry) entryLog {
	n := 0
	for n < len(entries) && entries[n].Index == base+raft.Index(n+1) {
		n++
	}
	l := entryLog{base: base, baseTerm: term, compactedUpTo: base, compactedTerm: term, tail: piece{prevIndex: base}}
	for part := range slices.Chunk(entries[:n], maxPiece) {
		l.beginPiece(slices.Clone(part))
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

// earlierTerm implements term for entries before the last piece.
func (l *entryLog) earlierTerm(i raft.Index) raft.Term {
	switch {
	case i == l.base:
		return l.baseTerm
	case i == l.compactedUpTo:
		return l.compactedTerm
	case i < l.compactedUpTo || i > l.last():
		return 0
	}
	return l.piece(i).from(i)[0].Term
}

// piece returns the piece that contains the entry at i. The log must have this entry.
func (l *entryLog) piece(i raft.Index) *piece {
	if i > l.tail.prevIndex {
		return &l.tail
	}
	return &l.older[sort.Search(len(l.older), func(k int) bool { return l.older[k].end() >= i })]
}

// between returns the entries from lo to hi, both inclusive, and none if hi < lo. lo must
// be above compactedUpTo, and hi at most last. The caller may keep the result, but not write to
// it.
func (l *entryLog) between(lo, hi raft.Index) []raft.Entry { return slices.Clip(l.toSend(lo, hi)) }

// toSend is like between, for a message to a follower. The slice keeps its spare
// capacity, so that the follower can detect that later entries follow in the same memory
// (see append). Only the log that allocated this memory writes to it.
func (l *entryLog) toSend(lo, hi raft.Index) []raft.Entry {
	if hi < lo {
		return nil
	}
	if lo > l.tail.prevIndex {
		return l.tail.entries[lo-l.tail.prevIndex-1 : hi-l.tail.prevIndex]
	}
	return l.join(lo, hi)
}

// join implements toSend for a range that begins before the last piece. It copies the
// entries only if the range spans several pieces.
func (l *entryLog) join(lo, hi raft.Index) []raft.Entry {
	n := int(hi - lo + 1)
	if part := l.piece(lo).from(lo); n <= len(part) {
		return part[:n]
	}
	joined := make([]raft.Entry, 0, n)
	for len(joined) < n {
		part := l.piece(lo).from(lo)
		part = part[:min(len(part), n-len(joined))]
		joined = append(joined, part...)
		lo += raft.Index(len(part))
	}
	return joined
}

// after yields the entries after index i in order, one piece at a time. i is at least
// compactedUpTo.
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

// whole returns all entries in one read-only slice. It keeps a joined copy, so that the
// next call copies only the new entries.
func (l *entryLog) whole() []raft.Entry {
	if l.tail.prevIndex <= l.base {
		return slices.Clip(l.tail.from(l.base + 1))
	}
	if next := l.base + 1 + raft.Index(len(l.joined)); next <= l.last() {
		l.joined = append(l.joined, l.between(next, l.last())...)
	}
	return slices.Clip(l.joined)
}

// compact records that a snapshot covers the entries up to i, and removes those up to
// upTo from memory. upTo lies between l.compactedUpTo and i. i may be after the end of
// the log.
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

// lowestWithinSize returns the lowest index, but at least lowest, for which the entries after it up to
// i take at most size bytes.
func (l *entryLog) lowestWithinSize(lowest, i raft.Index, size int) raft.Index {
	for i > lowest {
		p := l.piece(i)
		for ; i > max(lowest, p.prevIndex); i-- {
			if size -= len(p.from(i)[0].Data); size < 0 {
				return i
			}
		}
	}
	return i
}

// dropUpTo removes the entries up to i from a piece. Their memory is freed with the whole
// piece.
func (p *piece) dropUpTo(i raft.Index) {
	if i > p.prevIndex {
		*p = piece{i, p.from(i + 1)}
	}
}

// append adds entries at the end. It does not copy them, so other servers may share them.
func (l *entryLog) append(e ...raft.Entry) {
	if len(e) == 0 {
		return
	}
	t := l.tail.entries
	if n := len(t); n > 0 && n+len(e) <= cap(t) && &t[:n+1][n] == &e[0] {
		l.tail.entries = t[:n+len(e)] // they follow the last entry in the same memory
		return
	}
	l.beginPiece(e)
	l.ownsTail = false
}

// beginPiece starts a new last piece with these entries.
func (l *entryLog) beginPiece(entries []raft.Entry) {
	before := l.last()
	if len(l.tail.entries) > 0 {
		l.older = append(l.older, l.tail)
	}
	l.tail = piece{before, entries}
}

// appendEmpty appends an empty entry and returns a pointer to it. The caller fills it in
// immediately.
func (l *entryLog) appendEmpty() *raft.Entry {
	n := len(l.tail.entries)
	if room := cap(l.tail.entries); !l.ownsTail || n == room {
		size := minPiece
		if l.ownsTail {
			size = min(max(2*room, minPiece), maxPiece)
		}
		l.beginPiece(make([]raft.Entry, 0, size))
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

// hasEntry reports whether the entry at i has this term. It also knows the last entry that
// the snapshot covers.
func (l *entryLog) hasEntry(i raft.Index, term raft.Term) bool {
	return i >= l.base && i <= l.last() && l.term(i) == term
}

// firstOfTerm returns the first index whose term is at least t.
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

// search returns the first index for whose term late is true, or the index after the log.
// The binary search relies on terms that never decrease along a log. This can fail if a
// rule is switched off. Even then the result depends only on the entries, not on the
// pieces.
func (l *entryLog) search(late func(raft.Term) bool) raft.Index {
	first := l.base + 1
	return first + raft.Index(sort.Search(l.len(), func(k int) bool { return late(l.term(first + raft.Index(k))) }))
}

// bytesOf returns the size of the commands in these entries.
func bytesOf(entries []raft.Entry) int {
	sum := 0
	for i := range entries {
		sum += len(entries[i].Data)
	}
	return sum
}

// clone returns a log with the same entries. It writes new ones to memory of its own.
func (l *entryLog) clone() entryLog {
	c := *l
	c.older, c.joined = slices.Clip(l.older), nil // a kept clone must not keep the joined copy alive
	c.ownsTail = false
	return c
}

// bytesAfter returns the size of the commands after index i.
func (l *entryLog) bytesAfter(i raft.Index) int {
	sum := 0
	for i < l.last() {
		part := l.piece(i + 1).from(i + 1)
		sum += bytesOf(part)
		i += raft.Index(len(part))
	}
	return sum
}
