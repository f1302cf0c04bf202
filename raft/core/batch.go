package core

import "raftarium/raft"

// Batching and pipelining (dissertation, 10.2.2) improve throughput. Safety doesn't depend
// on them.

// waitsForBatch reports whether to hold back a follower's unsent entries while an append is
// in flight, so that they can share a message and a write with later ones. Once there are
// minBatch of them, or too many bytes for one append, the leader stops waiting for the
// reply (pipelining).
func (n *Node) waitsForBatch(p *progress) bool {
	last := n.log.last()
	if p.state != raft.PeerReplicate || p.next <= n.log.compactedUpTo || last-p.next >= minBatch-1 {
		return false
	}
	fits := n.fitsOneAppend(p.next) || n.batchEnd(p.next, last) == last
	return fits && n.on(gatherSmallAppends)
}

// allWaitForBatch reports whether new entries are being held back for every follower. If
// so, the leader also defers its own write until it sends them. That delays no commit,
// because committing needs a follower anyway. A leader that is a majority by itself never
// defers.
func (n *Node) allWaitForBatch() bool {
	var checked raft.Index // followers with the same next index wait for the same entries
	for i := range n.peers {
		if i == n.self {
			continue
		}
		p := &n.peers[i]
		if p.inFlight == 0 || p.state != raft.PeerReplicate {
			return false
		}
		if p.next != checked && !n.waitsForBatch(p) {
			return false
		}
		checked = p.next
	}
	return !n.isQuorum(setOf(n.self))
}

// fitsOneAppend is a quick check that the entries from lo onwards are within an append's
// byte limit. It may return false even though they are.
func (n *Node) fitsOneAppend(lo raft.Index) bool {
	return lo > n.commit && n.uncommitted <= n.limits.Batch
}

// batchEnd returns the last index of an append that starts at lo. The first entry is
// included whatever its size.
func (n *Node) batchEnd(lo, last raft.Index) raft.Index {
	hi, bytes := min(last, lo+maxBatch-1), 0
	if n.fitsOneAppend(lo) {
		return hi
	}
	for i := lo; i <= hi; {
		part := n.log.segment(i).from(i)
		for k := range part[:min(len(part), int(hi-i+1))] {
			bytes += len(part[k].Data)
			if i > lo && bytes > n.limits.Batch && n.on(boundBatches) {
				return i - 1
			}
			i++
		}
	}
	return hi
}
