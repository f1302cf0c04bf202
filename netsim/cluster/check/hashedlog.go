package check

import "raftarium/raft"

// hashedLog mirrors a server's log, storing a chain hash instead of each entry. Two logs are equal up to an index if
// their hashes at that index match. Entries up to base are covered by the server's snapshot. They're committed, so
// their hashes come from the committed log.
//
// A table can't drop a prefix, so compacting within the log only raises base:
//
//	                     base  offset  indexes in tail
//	9 entries            0     0       1 to 9
//	after compact(6)     6     0       1 to 9, of which 7 to 9 are used
//	after compact(20)    20    20      none; the next one is 21
type hashedLog struct {
	// Invariant: offset <= base <= offset+tail.n.
	base   int
	tail   table[uint64] // log index i is at position i-offset-1
	offset int
}

// len returns the index of the last entry.
func (l *hashedLog) len() int { return l.offset + l.tail.n }

// reaches reports whether index n is in the log, or is the snapshot's last index.
func (l *hashedLog) reaches(n int) bool { return l.base <= n && n <= l.len() }

// add appends the chain hash of the next entry.
func (l *hashedLog) add(chain uint64) { tableAdd(&l.tail, chain) }

// compact replaces the entries up to index n with a snapshot, keeping any later entries. If n is past the end of the
// log or before the previous snapshot, the whole log is discarded.
func (l *hashedLog) compact(n int) {
	if !l.reaches(n) {
		*l = hashedLog{base: n, offset: n}
		return
	}
	l.base = n
}

// truncate drops the entries after index n.
func (l *hashedLog) truncate(n int) {
	if n < l.base {
		*l = hashedLog{base: n, offset: n}
		return
	}
	tableTruncate(&l.tail, n-l.offset)
}

// replaceChain sets the chain hash at index at. If that changes it, the later entries are dropped.
func (l *hashedLog) replaceChain(committed *committedLog, at int, chain uint64) {
	if at <= l.len() && committed.chainOf(l, at) == chain {
		return // avoid a needless copy-on-write
	}
	l.truncate(at - 1)
	l.add(chain)
}

// shareChunk reuses chunk k of the committed log if this log has an identical chunk at the same indexes.
func (l *hashedLog) shareChunk(committed *committedLog, k int) {
	chunksLineUp := l.offset%chunkLen == 0
	if own := k - l.offset/chunkLen; chunksLineUp && own >= 0 {
		tableShareChunk(&l.tail, own, &committed.chains, k)
	}
}

func (l *hashedLog) clone() hashedLog { return hashedLog{l.base, tableClone(&l.tail), l.offset} }

// maxIndex is larger than any index that a run can reach.
const maxIndex = 1 << 30

// clampIndex converts i to an int, clamped to maxIndex.
func clampIndex(i raft.Index) int { return int(min(i, maxIndex)) }
