package core

import "raftarium/raft"

// CorruptProgress overwrites a leader's matchIndex and nextIndex for a follower, clamping
// both to the leader's log. It simulates memory corruption, which Raft doesn't tolerate, so
// use it only in simulations. It does nothing unless this server is the leader.
func (n *Node) CorruptProgress(follower raft.ID, match, next raft.Index) {
	at, member := n.slot(follower)
	if n.role != raft.Leader || !member || at == n.self {
		return
	}
	p := &n.peers[at]
	p.become(raft.PeerProbe)
	p.match, p.next = min(match, n.log.last()), min(max(next, 1), n.log.last()+1)
}
