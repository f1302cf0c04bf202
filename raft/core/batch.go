package core

import "raftarium/raft"

// Batching and pipelining (dissertation, 10.2.2) save messages and writes. Safety does not
// depend on them.

// waitsForBatch reports whether the waiting entries for a follower should wait longer, because
// an append is in flight and they are few. They then share a message, a write and a reply
// with later entries. If they fill an append, the leader sends them before the reply
// arrives (pipelining, dissertation, 10.2.2).
func (n *Node) waitsForBatch(p *progress) bool {
	last := n.log.last()
	if p.state != raft.PeerReplicate || p.next <= n.log.compactedUpTo || last-p.next >= minBatch-1 {
		return false
	}
	fits := n.fitsOneAppend(p.next) || n.batchEnd(p.next, last) == last
	return fits && n.on(gatherSmallAppends)
}

// allWaitForBatch reports whether new entries wait for every follower. Then they also wait for
// the leader's disk, and share one write when the next append leaves. This delays no
// commit, because a commit needs a follower, unless this server alone is a majority.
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

// fitsOneAppend reports whether the bytes of all entries from lo on certainly fit into one
// append. In most cases all uncommitted entries do.
func (n *Node) fitsOneAppend(lo raft.Index) bool {
	return lo > n.commit && n.uncommitted <= n.limits.Batch
}

// batchEnd returns the index of the last entry that fits into one append from lo on.
func (n *Node) batchEnd(lo, last raft.Index) raft.Index {
	hi, bytes := min(last, lo+maxBatch-1), 0
	if n.fitsOneAppend(lo) {
		return hi
	}
	for i := lo; i <= hi; {
		part := n.log.piece(i).from(i)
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
