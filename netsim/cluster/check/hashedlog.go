package check

import "raftarium/raft"

// The judge keeps its own copy of each server's log, in order to compare logs. It stores no entries, only
// the chain hash at each index, which covers all entries up to there. So two logs are equal up to index 7
// if their hashes at index 7 are equal.

// hashedLog is the judge's copy of a server's log, with a chain hash in place of each entry. The
// server's snapshot covers the entries up to index base. These are committed, so their hashes are those
// of the committed log.
//
// A snapshot within the log only raises base, because a table cannot drop its first elements:
//
//	                     base  offset  tail has the indexes
//	9 entries            0     0       1 to 9
//	after compact(6)     6     0       1 to 9, of which 7 to 9 are used
//	after compact(20)    20    20      none; the next one is 21
type hashedLog struct {
	// offset <= base <= offset+tail.n
	base   int
	tail   table[uint64] // the hash at index i has the position i-offset-1
	offset int
}

// len returns the index of the last entry.
func (m *hashedLog) len() int { return m.offset + m.tail.n }

// reaches reports whether index n is that of an entry, or the last one of the snapshot.
func (m *hashedLog) reaches(n int) bool { return m.base <= n && n <= m.len() }

// add appends the chain hash of the next entry.
func (m *hashedLog) add(chain uint64) { tableAdd(&m.tail, chain) }

// compact replaces the entries up to index n by a snapshot. If the log reaches index n, the later
// entries stay. Otherwise, or if the snapshot is older than the previous one, only the snapshot
// remains.
func (m *hashedLog) compact(n int) {
	if !m.reaches(n) {
		*m = hashedLog{base: n, offset: n}
		return
	}
	m.base = n
}

// truncate truncates the log after index n.
func (m *hashedLog) truncate(n int) {
	if n < m.base {
		*m = hashedLog{base: n, offset: n}
		return
	}
	tableTruncate(&m.tail, n-m.offset)
}

// replaceChain sets the chain hash of a log at index at. If it differs, the later entries are dropped.
func (m *hashedLog) replaceChain(committed *committedLog, at int, chain uint64) {
	if at <= m.len() && committed.chainOf(m, at) == chain {
		return // a write would copy a chunk that clones share
	}
	m.truncate(at - 1)
	m.add(chain)
}

// shareChunk uses chunk k of the committed log, if this log has an equal chunk for the same indexes.
func (m *hashedLog) shareChunk(committed *committedLog, k int) {
	chunksLineUp := m.offset%chunkLen == 0
	if own := k - m.offset/chunkLen; chunksLineUp && own >= 0 {
		share(&m.tail, own, &committed.chains, k)
	}
}

func (m *hashedLog) clone() hashedLog { return hashedLog{m.base, tableClone(&m.tail), m.offset} }

// maxIndex is larger than the indices of any run.
const maxIndex = 1 << 30

// clampIndex limits the index in a snapshot to maxIndex.
func clampIndex(i raft.Index) int { return int(min(i, maxIndex)) }
